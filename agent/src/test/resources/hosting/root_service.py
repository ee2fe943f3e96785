"""Runs the real root service for a test's own Docker, without systemd: root_service.py ROOT DOCKER_SOCKET"""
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
with socket.create_server(str(root / "run/cloudy-box.sock"), family=socket.AF_UNIX) as server:
    while True:
        threading.Thread(target=service.serve, args=[server.accept()[0]]).start()
