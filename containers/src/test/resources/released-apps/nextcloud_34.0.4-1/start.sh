#!/bin/sh
set -eu
if [ "${1:-}" = reset-admin ]; then
  OC_PASS=$(cat /run/secrets/admin_password)
  export OC_PASS NC_PASS="$OC_PASS"
  exec runuser -u www-data -- php /var/www/html/occ user:resetpassword --password-from-env "$NEXTCLOUD_ADMIN_USER"
fi
TRUSTED_PROXIES=$(echo "$CLOUDY_TRUSTED_PROXIES" | tr , ' ')
export TRUSTED_PROXIES
[ -z "$CLOUDY_SMTP_HOST" ] || export SMTP_HOST="$CLOUDY_SMTP_HOST" SMTP_PORT="${CLOUDY_SMTP_PORT:?}" \
  MAIL_FROM_ADDRESS="${CLOUDY_MAIL_FROM%@*}" MAIL_DOMAIN="${CLOUDY_MAIL_FROM#*@}"
/cron.sh &
exec /entrypoint.sh apache2-foreground
