"""Replaces the published password of Mealie's first account."""
import json
from pathlib import Path
from urllib.request import Request, urlopen

API = "http://127.0.0.1:9000/api/"
token = json.load(urlopen(API + "auth/token", b"username=changeme%40example.com&password=MyPassword"))
password = Path("/run/secrets/admin_password").read_text().rstrip("\r\n")
change = json.dumps({"currentPassword": "MyPassword", "newPassword": password}).encode()
headers = {"Content-Type": "application/json", "Authorization": "Bearer " + token["access_token"]}
urlopen(Request(API + "users/password", change, headers, method="PUT"))
