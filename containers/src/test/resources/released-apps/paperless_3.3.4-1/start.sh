#!/bin/sh
set -eu
if [ "${1:-}" = reset-admin ]; then
  PAPERLESS_SECRET_KEY=$(cat /run/secrets/secret_key) PASSWORD=$(cat /run/secrets/admin_password)
  export PAPERLESS_SECRET_KEY PASSWORD
  exec runuser -u paperless -- python3 /usr/src/paperless/src/manage.py shell -c 'import os
from django.contrib.auth.models import User
admin = User.objects.get(username=os.environ["PAPERLESS_ADMIN_USER"])
admin.set_password(os.environ["PASSWORD"])
admin.save()'
fi
cat /etc/ssl/certs/ca-certificates.crt /run/secrets/cloudy_ca >/tmp/trusted.crt
export REQUESTS_CA_BUNDLE=/tmp/trusted.crt
[ -z "$CLOUDY_SMTP_HOST" ] || export PAPERLESS_EMAIL_HOST="$CLOUDY_SMTP_HOST" \
  PAPERLESS_EMAIL_PORT="${CLOUDY_SMTP_PORT:?}" PAPERLESS_EMAIL_FROM="$CLOUDY_MAIL_FROM"
if [ -n "$CLOUDY_OIDC_ISSUER" ]; then
  PAPERLESS_SOCIALACCOUNT_PROVIDERS=$(
    printf '{"openid_connect": {"APPS": [{"provider_id": "cloudy", "name": "Cloudy", '
    printf '"client_id": "%s", "secret": "%s", ' "$CLOUDY_OIDC_CLIENT" "$CLOUDY_OIDC_SECRET"
    printf '"settings": {"server_url": "%s/.well-known/openid-configuration", ' "$CLOUDY_OIDC_ISSUER"
    printf '"token_auth_method": "client_secret_basic"}}]}}'
  )
  export PAPERLESS_SOCIALACCOUNT_PROVIDERS PAPERLESS_SOCIAL_AUTO_SIGNUP=true \
    PAPERLESS_APPS=allauth.socialaccount.providers.openid_connect PAPERLESS_ACCOUNT_EMAIL_VERIFICATION=none
fi
exec /init
