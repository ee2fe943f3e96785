"""Runs the real root service for a test's own Docker, without systemd:

root_service.py ROOT DOCKER_SOCKET [--no-box-care]
"""
import importlib
import socket
import sys
import threading
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[5] / "packaging/deb/root/usr/lib/cloudy"))
service = importlib.import_module("cloudy_box.service")
root = Path(sys.argv[1])
(root / "run").mkdir(exist_ok=True)
vars(service).update(STATE=root / "run")
vars(sys.modules["cloudy_box.system"]).update(STATE=root / "var/lib/cloudy-box")
vars(service.tenants).update(HOME=root / "var/lib/cloudy-tenants", DOCKER=Path(sys.argv[2]))


def listen(name: str, only: str) -> None:
    with socket.create_server(str(root / "run" / name), family=socket.AF_UNIX) as server:
        while True:
            threading.Thread(target=service.serve, args=[server.accept()[0], only]).start()


(root / "usr/bin").mkdir(parents=True, exist_ok=True)
(root / "usr/bin/python3").touch()
(root / "run/cloudy-firewall.sock").unlink(missing_ok=True)
if "--no-box-care" not in sys.argv:
    threading.Thread(target=listen, args=["cloudy-box.sock", ""]).start()
listen("cloudy-firewall.sock", "private-networks")
