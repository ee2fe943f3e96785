#!/bin/sh
set -eu
api=http://127.0.0.1:8096
case ${1:-} in
  version) curl -fsS $api/System/Info/Public | grep -io '"Version":"[0-9.]*'; exit ;;
  first-admin)
    # Asking for the first user creates it.
    curl -fsS $api/Startup/User
    printf '{"Name": "%s", "Password": "%s"}' "$ADMIN_USER" "$(sed 's/[\\"]/\\&/g' /run/secrets/admin_password)" |
      curl -fsS -H 'Content-Type: application/json' -d @- $api/Startup/User
    exec curl -fsS -d '' $api/Startup/Complete
    ;;
esac

# Without known proxies, everybody who comes by name counts as local. The owner's entries stay.
mkdir -p "$JELLYFIN_CONFIG_DIR"
cd "$JELLYFIN_CONFIG_DIR"
[ -s network.xml ] || echo '<NetworkConfiguration><KnownProxies /></NetworkConfiguration>' >network.xml
touch cloudy-proxies
old=$(tr , '|' <cloudy-proxies)
new="<string>$(echo "$CLOUDY_TRUSTED_PROXIES" | sed 's|,|</string><string>|g')</string>"
sed -Ei "s#<KnownProxies */>#<KnownProxies></KnownProxies>#; s#<string>(${old:-none})</string>##g; s#<KnownProxies>#&$new#" network.xml
echo "$CLOUDY_TRUSTED_PROXIES" >cloudy-proxies
cd /
exec /jellyfin/jellyfin
