"""Replaces the published address and password of Mealie's first account."""
import json
from pathlib import Path
from urllib.request import Request, urlopen

API = "http://127.0.0.1:9000/api/"
token = json.load(urlopen(API + "auth/token", b"username=changeme%40example.com&password=MyPassword"))
headers = {"Content-Type": "application/json", "Authorization": "Bearer " + token["access_token"]}

# While the published address exists, Mealie's login page and wizard use the published password.
admin = json.load(urlopen(Request(API + "users/self", headers=headers)))
admin["email"] = "admin@mealie.invalid"
urlopen(Request(API + "users/" + admin["id"], json.dumps(admin).encode(), headers, method="PUT"))

password = Path("/run/secrets/admin_password").read_text().rstrip("\r\n")
change = json.dumps({"currentPassword": "MyPassword", "newPassword": password}).encode()
urlopen(Request(API + "users/password", change, headers, method="PUT"))
