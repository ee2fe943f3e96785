"""Lives in a village of Cloudy's nodes, with real programs, people who use them, and troubles.

  pytest-3 -s packaging/scenarios/village --days 30 --seed 7

Three boxes, each with a network, a disk and a clock of its own, keep notes, photos, backups and copies for
each other. A seed decides who does what and what goes wrong. Each night, once the trouble is over, all must
be well again by itself within some minutes. The first "no" ends it, and says where the logs are.
Needs root, a C compiler, docker.io, docker-compose, busybox-static, restic, syncthing, caddy, bind9, squid,
dnsutils, curl, iptables and the built tree.
"""
from __future__ import annotations

import random
import shlex
import shutil
import tempfile
from contextlib import closing
from itertools import chain
from pathlib import Path

import pytest

from .first_day import settle
from .life import Life
from .standby import fail_over
from .village import Complaint, Made, Village


def test_village(tree: Path, pytestconfig: pytest.Config) -> None:
    chosen = pytestconfig.option
    folder = Path(tempfile.mkdtemp(prefix="village-", dir="/var/tmp"))
    folder.chmod(0o755)  # Some programs of the boxes have users of their own.
    print(f"seed {chosen.seed}, logs in {folder}", flush=True)
    made = Made(tree, [chosen.older] if chosen.older else [], [Path("/"), *chosen.debian])
    chance = random.Random(chosen.seed)
    with closing(Village.build(folder, made, chance)) as village:
        try:
            settle(village)
            life = Life(village, chance, chosen.patience, chosen.troubles)
            wrong = life.live(chosen.days)
            if chosen.failover and not wrong:
                for said in chain(life.trouble or (), fail_over(village, chance)):
                    life.say(said)
                wrong = life.well()
        except Complaint as e:
            wrong = [str(e)]
    if wrong:
        replay = shlex.join(["pytest-3", *pytestconfig.invocation_params.args])
        pytest.fail("\n".join([*wrong, f"Logs: {folder}", f"Replay: {replay}"]), pytrace=False)
    shutil.rmtree(folder)
