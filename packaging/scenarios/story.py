"""The steps of a home's life. A fault is noted and the story goes on, so that one run finds several."""
from __future__ import annotations

import re
import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from lab import Failure, disk, until
from lab.box import Box
from lab.engine import docker
from lab.rest import Refusal

from . import alerts, checks
from .app import App
from .expect import sees, soon
from .home import SECOND_DISK, Home, Json, finish, has_ended
from .plans import APPS_IN_A_HOME

STANDBY = "/v1/modules/standin/apps"
NODE_KEYS = "cd /var/lib/cloudy/identity; sha256sum node.key node.pub"


def update(app: App) -> None:
    release = app.publish(app.release.schema + 1)
    app.answers.append(finish(app.home.attic, app.begin_update(release)))
    app.accept(release)


def begin_broken_update(app: App, health_seconds: int) -> Json:
    """Returns its job once the new release has migrated the data, and each writer has tried to reach it."""
    attic = app.home.attic
    release = app.publish(app.release.schema + 1, True, health_seconds)
    job = app.begin_update(release)

    def is_over() -> bool:
        job.update(attic.api(f"/v1/jobs/{job['id']}"))
        return has_ended(job)

    def serves() -> bool:
        return b"ready to accept connections" in docker(attic, f"{app.container(release)}/logs?stderr=1")

    until(f"{release.name} runs", lambda: is_over() or serves())
    if has_ended(job):
        raise Failure(f"the update ended before the new release was seen to run: {job}")
    before = {writer: writer.attempts for writer in app.writers}
    until("people try to write to it", lambda: all(it.attempts > count + 2 for it, count in before.items()))
    return job


def fail_update(app: App) -> None:
    if app.await_answer(begin_broken_update(app, 20))["state"] == "done":
        raise Failure("an update to an unhealthy release is reported as done")


def cancel_update(app: App) -> None:
    job = begin_broken_update(app, 240)
    app.call(f"/v1/jobs/{job['id']}", method="DELETE")
    app.await_answer(job)


def kill_update(app: App) -> None:
    job = begin_broken_update(app, 40)
    if has_ended(app.call(f"/v1/jobs/{job['id']}")):
        raise Failure("the update was over before the agent could be killed")
    app.home.attic.sh("systemctl kill --signal KILL --kill-who main cloudy")


def back_up(app: App) -> None:
    finish(app.home.attic, app.call("/v1/backups", {"stack": app.name}))


def standby_status(box: Box, app: App, *states: str) -> Json:
    """Waits for one of the states."""
    status: Json = {}

    def is_reached() -> bool:
        status.update(next((it for it in box.api(STANDBY)["apps"] if it["app"] == app.name), {}))
        if status.get("state") not in states:
            raise Failure(str(status))
        return True

    until(f"{box.name} says that {app.name} is {' or '.join(states)}", is_reached, 600)
    return status


class Story:
    def __init__(self, home: Home) -> None:
        self.home, self.step = home, ""
        self.apps = [App(home, number, values) for number, values in enumerate(home.plan.apps, 1)]
        self.faults: list[str] = []

    def tell(self, *steps: str) -> None:
        """Runs these of STEPS, and the general checks after each."""
        for self.step in steps:
            if self.apps:
                print(f"# {self.step}", flush=True)
                STEPS[self.step](self)
                # A release's own faults cannot be mended; what it lost still shows after the upgrade.
                if not self.home.runs_release:
                    self.check()

    def note(self, app: App, fault: object) -> None:
        self.faults.append(f"{self.step}: {app}: {fault}")
        print(f"FAULT    {self.faults[-1]}", flush=True)

    def attempt(self, app: App, action: Callable[[App], object]) -> bool:
        try:
            action(app)
        except Failure as failure:
            self.note(app, failure)
            return False
        return True

    def drop(self, app: App) -> None:
        app.close()
        self.apps.remove(app)

    def each(self, action: Callable[[App], None], at_once: int = APPS_IN_A_HOME) -> None:
        """At once, so that apps' operations meet, and the boxes do not idle through each one's waits."""
        def act(app: App) -> None:
            with app.busy():
                self.attempt(app, action)
                self.require_open(app)

        with ThreadPoolExecutor(at_once) as threads:
            list(threads.map(act, list(self.apps)))

    def require_open(self, app: App) -> bool:
        """An app that stays away leaves the story."""
        if self.attempt(app, checks.opens):
            return True
        self.drop(app)
        stack = self.home.attic.api(app.stack)
        print(f"         its state is {stack['state']}: {stack.get('problem')}")
        if stack["state"] == "ok":
            self.note(app, "its state is ok, but visitors do not get it")
        return False

    def check(self) -> None:
        for app in filter(self.require_open, list(self.apps)):
            for check in checks.OF_AN_OPEN_APP:
                self.attempt(app, check)

    def install(self) -> None:
        for app in list(self.apps):
            if not self.attempt(app, App.install):
                self.drop(app)
        if "70-full" in self.home.plan.home:
            self.fill_disks()

    def fill_disks(self) -> None:
        for app in self.apps:
            if size := disk.bytes_until(app.data_path(), 0.7):
                # A second copy must not fit. A larger one would only take longer to back up.
                share = 1 if "tenant" in app.values else 0.31  # Nobody else writes to a tenant's disk.
                film = min(size, int(shutil.disk_usage(app.data_path()).total * share))
                app.add_files(f"fallocate -l {film} files/film.mkv")
                others = SECOND_DISK if "second-disk" in app.values else "/root"
                if size > film:
                    self.home.attic.sh(f"fallocate -l {size - film} {others}/others")

    def upgrade(self) -> None:
        if self.home.runs_release:
            self.home.attic.install(self.home.software.package)
            self.home.runs_release = False

    def reboot(self) -> None:
        self.home.attic.shut_down()
        self.home.attic.power_on()

    def reboot_without_alerts(self) -> None:
        if self.home.runs_release:
            self.reboot()
            return
        expected = alerts.subscribe(self.home)
        self.reboot()
        if not self.home.attic.log("cloudy").rpartition(" shutdown=")[2].startswith("true"):
            self.faults.append(f"{self.step}: the agent took the shutdown for its own restart")
        for app in list(self.apps):
            self.require_open(app)
        for subject, text in alerts.collect(self.home).items():
            if subject not in expected:
                self.faults.append(f"{self.step}: a false alert about {subject}: {text}")

    def cut_power(self) -> None:
        self.home.attic.cut_power()
        self.home.attic.power_on()

    def fail_over(self) -> None:
        attic, cellar = self.home.attic, self.home.cellar
        until("cellar can be a standby node", lambda: "cellar" in attic.api(STANDBY)["neighbours"])
        passwords: dict[App, str] = {}

        def protect(app: App) -> None:
            is_offered = {"tenant", "host-folder"}.isdisjoint(app.values)
            try:
                asked = attic.api(STANDBY, {"app": app.name, "neighbour": "cellar"})
            except Refusal:
                if is_offered:
                    raise
                return
            until("cellar agrees", lambda: cellar.api(f"{STANDBY}/attic/{app.name}/allow", {}))
            standby_status(attic, app, "ready")
            passwords[app] = asked["password"]

        def take_over(app: App) -> None:
            as_of = standby_status(cellar, app, "ready", "shown")["as_of"]
            path, password = f"{STANDBY}/attic/{app.name}/open", {"password": passwords[app]}
            until(f"cellar takes {app.name} over", lambda: cellar.api(path, password))
            checks.opens(app)
            checks.takes_writes(app, ("name",))
            checks.only_the_allowed_get_in(app)
            checks.data_are_as_of(app, as_of)  # What came later must be back or named after the failback.

        def fail_back(app: App) -> None:
            if standby_status(attic, app, "ready", "torn")["state"] == "torn":
                attic.sh(f"cloudy standin choose {app.name} cellar")
                app.answers.append(standby_status(attic, app, "ready"))

        self.each(protect)
        attic.cut_power()
        for app in passwords:
            self.attempt(app, take_over)
        attic.power_on()
        for app in passwords:
            self.attempt(app, fail_back)

    def secure_off_site(self) -> str:
        """Does all that the backup status asks of an owner, and returns the recovery sheet."""
        attic, cellar = self.home.attic, self.home.cellar
        self.each(back_up)
        until(f"{cellar.name} has the backups", lambda: "has copies of all" in attic.sh("cloudy copies now"))
        attic.sh("cloudy backup check")
        sheet = attic.api("/v1/backup-sheet", method="POST")
        attic.api("/v1/backup-sheet/saved", {"code": sheet["code"]})
        for app in self.apps:
            self.attempt(app, lambda it: attic.sh(f"cloudy copies trial {it.name}"))
        return str(sheet["text"])

    def lose_box(self) -> None:
        """The box is gone with all its disks. Each app's backup status must equal what a new one gets."""
        home, sheet = self.home, self.secure_off_site()
        verdicts = {it["stack"]: it for it in home.attic.api("/v1/backup-verdicts")["stacks"]}
        keys = home.attic.sh(NODE_KEYS)
        home.attic.cut_power()
        home.attic = home.new_box("spare")
        soon(sees, home.cellar, "attic", "failed")
        # As its owner types them: the key, where the copies are, and that the old box is off.
        answers = [*re.findall("^(?:Key: *|Copies: *cellar at )(.*)", sheet, re.MULTILINE), "yes\n"]
        print(home.attic.sh("cloudy restore --from cellar 2>&1 || echo exit code $?", "\n".join(answers)))
        home.members.append(home.attic)
        for app in list(self.apps):
            verdict = verdicts.get(app.name, {})
            is_back = self.require_open(app)
            if is_back != verdict.get("comes_back"):
                said = verdict.get("check", {}).get("evidence")
                self.note(app, f"it {'came' if is_back else 'did not come'} back, and its status was: {said}")
            if is_back and "as_of" in verdict:
                self.attempt(app, lambda it: checks.data_are_as_of(it, verdict["as_of"]))
                app.lost |= checks.missing_entries(app)
        self.require_same_node(keys)

    def require_same_node(self, keys: str) -> None:
        attic, cellar = self.home.attic, self.home.cellar
        if attic.sh(NODE_KEYS) != keys:
            raise Failure("the new box has other keys than the lost one")
        soon(sees, cellar, "attic")
        until("its copies go on", lambda: "cellar: has copies of all" in attic.sh("cloudy copies now"))
        until("the doctor agrees", lambda: attic.sh("cloudy doctor | grep -E 'copies +ok'"))

    def close(self) -> None:
        for app in self.apps:
            app.close()


STEPS: dict[str, Callable[[Story], None]] = {
    "install": Story.install,
    "back-up": lambda story: story.each(back_up),
    "upgrade": Story.upgrade,
    "update": lambda story: story.each(update),
    "fail-update": lambda story: story.each(fail_update),
    "cancel-update": lambda story: story.each(cancel_update),
    "kill-update": lambda story: story.each(kill_update, at_once=1),
    "reboot": Story.reboot_without_alerts,
    "cut-power": Story.cut_power,
    "fail-over": Story.fail_over,
    "lose-box": Story.lose_box,
}
