"""Runs shell commands that depend on each other, and goes on where an earlier run has failed."""
from __future__ import annotations

import subprocess
import time
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Stage:
    name: str
    command: str
    after: tuple[str, ...] = ()
    is_remembered: bool = True  # False for one whose result can change although the commit has not.


@dataclass(frozen=True)
class Run:
    """`folder` is where the commands run, and keeps each one's log and seconds."""

    stages: list[Stage]
    folder: Path
    environment: dict[str, str]

    def log(self, stage: Stage) -> Path:
        return self.folder / f"{stage.name}.log"

    def seconds(self, name: str) -> Path:
        """Only a stage that has passed has this file."""
        return self.folder / f"{name}.seconds"

    def has_passed(self, name: str) -> bool:
        return self.seconds(name).exists()

    def execute(self, stage: Stage) -> None:
        begun = time.monotonic()
        with open(self.log(stage), "w") as log:
            code = subprocess.call(["sh", "-euc", stage.command], cwd=self.folder, env=self.environment,
                                   stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        took = round(time.monotonic() - begun)
        if code == 0:
            self.seconds(stage.name).write_text(str(took))
        result = f"FAILED with exit code {code}, see {self.log(stage)}" if code else "passed"
        print(f"{stage.name}: {result} ({took} s)", flush=True)

    def needed_for(self, names: set[str]) -> list[Stage]:
        for stage in reversed(self.stages):
            names = names | set(stage.after if stage.name in names else ())
        return [it for it in self.stages if it.name in names]

    def resume(self, names: set[str], jobs: int) -> bool:
        """Runs these and what they need, in their order. A failure stops only what comes after it."""
        wanted = self.needed_for(names)
        for stage in wanted:
            if not stage.is_remembered:
                self.seconds(stage.name).unlink(missing_ok=True)
        waiting = [it for it in wanted if not self.has_passed(it.name)]
        running: set[Future[None]] = set()
        with ThreadPoolExecutor(jobs) as pool:
            while True:
                ready = [it for it in waiting if all(map(self.has_passed, it.after))]
                for stage in ready[:jobs - len(running)]:
                    waiting.remove(stage)
                    running.add(pool.submit(self.execute, stage))
                if not running:
                    return all(self.has_passed(it.name) for it in wanted)
                ended, running = wait(running, return_when=FIRST_COMPLETED)
                for it in ended:
                    it.result()

    def table(self) -> str:
        def result(stage: Stage) -> str:
            if self.has_passed(stage.name):
                return f"{self.seconds(stage.name).read_text():>5} s"
            return "FAILED" if self.log(stage).exists() else "not run"

        return "\n".join(f"{it.name:<20}{result(it)}" for it in self.stages)
