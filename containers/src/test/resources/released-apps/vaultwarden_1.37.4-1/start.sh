#!/bin/sh
# Vaultwarden refuses empty settings, so only those that the node has are set.
set -eu
cat /etc/ssl/certs/ca-certificates.crt /run/secrets/cloudy_ca >/tmp/trusted.crt
export SSL_CERT_FILE=/tmp/trusted.crt
[ -z "$CLOUDY_SMTP_HOST" ] ||
  export SMTP_HOST="$CLOUDY_SMTP_HOST" SMTP_PORT="${CLOUDY_SMTP_PORT:?}" SMTP_FROM="$CLOUDY_MAIL_FROM" SMTP_SECURITY=off
[ -z "$CLOUDY_OIDC_ISSUER" ] || export SSO_ENABLED=true SSO_AUTH_ONLY_NOT_SESSION=true \
  SSO_AUTHORITY="$CLOUDY_OIDC_ISSUER" SSO_CLIENT_ID="$CLOUDY_OIDC_CLIENT" SSO_CLIENT_SECRET="$CLOUDY_OIDC_SECRET"
exec /start.sh
