#!/bin/sh
# Makes the first admin and sets up single sign-on before the forge answers anybody.
set -eu
forge() { gitea --config "$GITEA_APP_INI" "$@"; }
create_admin() {
  forge admin user create --admin --username "$ADMIN_USER" --password "$ADMIN_PASSWORD" \
    --email "$ADMIN_USER@forge.invalid" --must-change-password=false
}

single_sign_on() {
  discovery=$CLOUDY_OIDC_ISSUER/.well-known/openid-configuration
  # The node answers an app a moment after its container has started.
  for _ in $(seq 30); do
    if curl -fs -m 3 --cacert /tmp/trusted.crt "$discovery" | grep -q issuer; then break; fi
    sleep 1
  done
  id=$(forge admin auth list | awk '$2 == "cloudy" {print $1}')
  if [ -n "$id" ]; then set -- update-oauth --id "$id"; else set -- add-oauth; fi
  forge admin auth "$@" --name cloudy --provider openidConnect --auto-discover-url "$discovery" \
    --key "$CLOUDY_OIDC_CLIENT" --secret "$CLOUDY_OIDC_SECRET" --scopes profile --scopes email
}

case ${1:-} in
  reset-admin)
    forge admin user change-password --username "$ADMIN_USER" --password "$ADMIN_PASSWORD" \
      --must-change-password=false || create_admin
    ;;
  configured)
    forge migrate
    forge admin user list --admin | grep -Eq '^[0-9]+[[:space:]]' || create_admin
    [ -z "$CLOUDY_OIDC_ISSUER" ] || single_sign_on || echo "Single sign-on is not set up." >&2
    # Whoever has an account at another provider must not get one here.
    others=$(forge admin auth list | awk '/OAuth2/ && $2 != "cloudy"')
    [ -n "$others" ] || export FORGEJO__oauth2_client__ENABLE_AUTO_REGISTRATION=true
    exec /usr/local/bin/docker-entrypoint.sh
    ;;
  *)
    cat /etc/ssl/certs/ca-certificates.crt /run/secrets/cloudy_ca >/tmp/trusted.crt
    # The image uses the key only when it writes a new app.ini.
    SECRET_KEY=$(head -c 32 /dev/urandom | sha256sum | cut -c -64)
    export SECRET_KEY SSL_CERT_FILE=/tmp/trusted.crt FORGEJO__oauth2_client__ENABLE_AUTO_REGISTRATION=false
    [ -z "$CLOUDY_SMTP_HOST" ] || export FORGEJO__mailer__ENABLED=true FORGEJO__mailer__PROTOCOL=smtp \
      FORGEJO__mailer__SMTP_ADDR="$CLOUDY_SMTP_HOST" FORGEJO__mailer__SMTP_PORT="${CLOUDY_SMTP_PORT:?}" \
      FORGEJO__mailer__FROM="$CLOUDY_MAIL_FROM" FORGEJO__mailer__USER=
    exec /usr/local/bin/docker-entrypoint.sh "$0" configured
    ;;
esac
