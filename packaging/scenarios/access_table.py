"""Who may open what, and where. It is taken from the manual, and must not be derived from the product."""
from __future__ import annotations

# "yes": by its HTTPS name from every network, and at each of the box's hosts from the home networks.
# "home": only from the home networks, and not by its HTTPS name.
TABLE = """
               owner  family  friend  tenant  locked  signed-out  stranger
diary          yes    no      no      no      no      no          no        # only me
files          yes    yes     no      no      no      no          no        # the family
albums         yes    no      yes     no      no      no          no        # some people
films          yes    yes     home    home    home    home        home      # the family; own login at home
maria-blog     yes    yes     no      yes     no      no          no        # a tenant's private app
notices        yes    yes     yes     yes     yes     yes         yes       # everybody
albums-second  no     no      no      no      no      no          no        # its second published port
albums-third   yes    yes     yes     yes     yes     yes         yes       # a port that the owner opened
"""
PEOPLE, *_ROWS = (line.partition("#")[0].split() for line in TABLE.strip().splitlines())
ANSWERS = {app: dict(zip(PEOPLE, answers, strict=True)) for app, *answers in _ROWS}
PUBLIC = {"notices", "albums-third"}
# The others are only ports, without a name or a tile.
SITES = [app for app in ANSWERS if not app.startswith("albums-")]


def may(person: str, app: str, is_at_home: bool, is_encrypted: bool, is_at_container: bool) -> bool:
    if app in PUBLIC:
        return True
    if is_at_container or not (is_at_home or is_encrypted):
        return False
    return ANSWERS[app][person] == "yes" or (ANSWERS[app][person] == "home" and not is_encrypted)


# On a box that was set up by invitation. The singer and the member are in the directory and have no role; the
# former member was an admin and a singer. Each "yes" holds for every credential that fits.
_DEFAULTS = """
           family  friend  singer  member  former  stranger
photos     yes     no      no      no      no      no        # the family
scores     no      no      yes     no      no      no        # an LDAP group
albums     no      yes     no      no      no      no        # one friend
api        no      no      no      no      no      no        # viewers and above
internet   yes     no      yes     yes     yes     no        # through the web proxy
router     no      no      no      no      no      no        # the home's, through the web proxy
"""
_NAMES, *_LINES = (line.partition("#")[0].split() for line in _DEFAULTS.strip().splitlines())
DEFAULTS = {what: dict(zip(_NAMES, answers, strict=True)) for what, *answers in _LINES}
OPEN_TCP = {53, 80, 443, 3128, 5481, 7945, 7946, 8096, 22000}
OPEN_UDP = {53, 123, 5353, 7946, 21027}
