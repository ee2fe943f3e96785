#!/bin/sh
# Vaultwarden refuses empty settings, so only those that the node has are set.
set -eu
cat /etc/ssl/certs/ca-certificates.crt /run/secrets/cloudy_ca >/tmp/trusted.crt
export SSL_CERT_FILE=/tmp/trusted.crt
[ -z "$CLOUDY_SMTP_HOST" ] ||
  export SMTP_HOST="$CLOUDY_SMTP_HOST" SMTP_PORT="${CLOUDY_SMTP_PORT:?}" SMTP_FROM="$CLOUDY_MAIL_FROM" SMTP_SECURITY=off
[ -z "$CLOUDY_OIDC_ISSUER" ] || export SSO_ENABLED=true SSO_AUTH_ONLY_NOT_SESSION=true \
  SSO_AUTHORITY="$CLOUDY_OIDC_ISSUER" SSO_CLIENT_ID="$CLOUDY_OIDC_CLIENT" SSO_CLIENT_SECRET="$CLOUDY_OIDC_SECRET"

# Save on the admin page copies all settings to this file, which then overrides what the node supplies.
saved=/data/config.json
forget() {
  [ ! -f $saved ] || sed -Ei 's/("('"$1"')": *)("([^"\\]|\\.)*"|[a-z0-9]+)/\1null/g' $saved
}
# follow KEY VALUE OTHER_KEYS: forgets them, unless KEY names a server that the owner chose.
follow() {
  case $(sed -n 's/.*"'"$1"'": *"\([^"]*\)".*/\1/p' $saved 2>/dev/null) in
    '' | "$2" | "$(cat "/data/cloudy-$1" 2>/dev/null)") forget "$1|$3" ;;
  esac
  echo "$2" >"/data/cloudy-$1"
}
forget domain
follow smtp_host "$CLOUDY_SMTP_HOST" 'smtp_port|smtp_from|smtp_security'
follow sso_authority "$CLOUDY_OIDC_ISSUER" 'sso_enabled|sso_client_id|sso_client_secret|sso_auth_only_not_session'
exec /start.sh
