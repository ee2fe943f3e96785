"""Starts the example community and keeps it running until Ctrl-C. ./run builds Cloudy and calls this."""
from __future__ import annotations

import argparse
import base64
import contextlib
import os
import secrets
import shlex
import shutil
import signal
import subprocess
import sys
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

from .directory import Directory
from .discovery import Discovery
from .docker import App, Engine
from .modules import Dns, Graphs, Proxy, Sync, Video
from .node import Node
from .part import Part
from .programs import STOPPING, Failed, Unavailable, until
from .state import HERE, TREE, State, write_private

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def say(name: str, text: str) -> None:
    print(f"  {name:<13} {text}", flush=True)


def start_nodes(state: State, engine: Engine) -> list[Part]:
    """Returns the parts once all three agents answer."""
    nodes = [Node(state, number) for number in (1, 2, 3)]
    directory, app = Directory(state, nodes), App(state, nodes)
    key_file = state.folder / "gossip.key"
    if not key_file.exists():
        write_private(key_file, base64.b64encode(secrets.token_bytes(32)).decode() + "\n")
    directory.prepare()
    nodes[2].open_to_other_users()
    for node in nodes[1:]:
        node.start(nodes, key_file, None)
    try:
        engine.start()
    except Unavailable as error:
        app.no_engine = error
    nodes[0].start(nodes, key_file, None if app.no_engine else engine.socket)
    for node in nodes:
        node.agent.await_ready(node.name, lambda: node.call("members"))
        # A password that lies in a file fails the doctor's check; the link signs in without one.
        if (node.data / "auth/first-admin-password").exists():
            node.call("users/admin/password", "PUT", {"password": secrets.token_urlsafe()})
    return [Discovery(state, nodes), app, directory, Dns(state, nodes), Proxy(state, nodes),
            Graphs(state, nodes), Sync(state, nodes), Video(state, nodes)]


def greet(node: Node, others: list[Node]) -> None:
    link = node.call("login-links", "POST", {"login": "admin"})["url"]
    java = Path(shutil.which("java") or "/usr/bin/java").parent  # Another terminal may not have this one.
    path = f"{TREE}/bin" if java == Path("/usr/bin") else f"{TREE}/bin:{java}"
    print(f"""
Dashboard: {link}
That link signs you in once. The other nodes are at {' and '.join(it.url + '/' for it in others)}.

For the commands below, in another terminal:
  export PATH={shlex.quote(path)}:$PATH CLOUDY_API={shlex.quote(f'unix:{node.socket}')}
  cloudy doctor            # checks node1
  cloudy user link admin   # prints another link
""", flush=True)


def each(parts: list[Part], step: Callable[[Part], str]) -> dict[Part, Failed]:
    """Takes a step with all parts at once, prints a line for each, and returns the errors."""
    errors = {}
    with ThreadPoolExecutor(len(parts) or 1) as pool:
        try:
            steps = {pool.submit(step, part): part for part in parts}
            for done in as_completed(steps):
                try:
                    say(steps[done].name, done.result())
                except (Failed, OSError) as error:
                    errors[steps[done]] = error if isinstance(error, Failed) else Failed(error)
                    outcome = "skipped" if isinstance(error, Unavailable) else "FAILED"
                    say(steps[done].name, f"{outcome}: {error}")
        except BaseException:
            STOPPING.set()
            raise
    return errors


def start(part: Part) -> str:
    part.require_programs()
    return part.start()


def check_doctors(nodes: list[Node]) -> bool:
    def none_fails() -> bool:
        for node in nodes:
            for found in node.call("doctor")["checks"]:
                if found["state"] == "failing":
                    raise Failed(f"{node.name}, {found['name']}: {found['evidence']}")
        return True

    try:
        until("a check fails", none_fails)
    except Failed as error:
        say("doctor", f"FAILED: {error}")
        return False
    say("doctor", "ok: no check fails on any node")
    return True


def run(state: State, engine: Engine, check: bool) -> int:
    parts = start_nodes(state, engine)
    nodes = parts[0].nodes
    greet(nodes[0], nodes[1:])
    if missing := sorted({package for part in parts for package in part.missing().values()}):
        subprocess.run([HERE.parent / "setup/install-needs", *missing], check=False)
    errors = each(parts, start)
    if not check:
        print(f"\nSettings and logs are in {state.folder}. Stop everything with Ctrl-C.", flush=True)
        threading.Event().wait()
    print("\nTrying each part:", flush=True)
    errors |= each([part for part in parts if part not in errors], lambda part: f"ok: {part.check()}")
    all_work = all(isinstance(error, Unavailable) for error in errors.values())
    return 0 if all_work and check_doctors(nodes) else 1


def clean_up(state: State, engine: Engine) -> None:
    state.end_programs()
    engine.stop()
    state.close()


def main() -> int:
    parser = argparse.ArgumentParser(prog="./run", description=__doc__)
    parser.add_argument("--check", action="store_true", help="tries each part, and stops")
    check = parser.parse_args().check
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    for number in STOP_SIGNALS:
        signal.signal(number, signal.default_int_handler)
    try:
        state = State(Path(os.environ.get("CLOUDY_RUN_STATE") or HERE.parents[1] / ".cloudy-run"))
    except (Failed, OSError) as error:
        sys.exit(f"Could not start: {error}. CLOUDY_RUN_STATE names another folder for the state.")
    engine = Engine(state)
    try:
        clean_up(state, engine)
        state.open()
        return run(state, engine, check)
    except (KeyboardInterrupt, BrokenPipeError):
        return 130 if check else 0
    except (Failed, OSError) as error:
        print(f"Could not start: {error}", file=sys.stderr)
        return 1
    finally:
        for number in STOP_SIGNALS:
            signal.signal(number, signal.SIG_IGN)
        clean_up(state, engine)
        with contextlib.suppress(OSError):  # The terminal or the pipe may be gone.
            print(f"\nStopped. To start afresh, delete {state.folder} as root.", flush=True)
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


if __name__ == "__main__":
    sys.exit(main())
