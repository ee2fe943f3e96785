#!/bin/sh
# The image sets trusted domains only at installation. Entries below 100 are the owner's.
set -euf
occ() { php /var/www/html/occ "$@"; }
index=100
for name in $(echo "$CLOUDY_URLS" | tr , '\n' | sed 's|.*//||') $OTHER_NAMES; do
  [ "$name" != '*' ] || continue
  occ config:system:set trusted_domains $index --value="$name"
  index=$((index + 1))
done
while [ $index -lt 200 ] && occ config:system:get trusted_domains $index >/dev/null; do
  occ config:system:delete trusted_domains $index
  index=$((index + 1))
done
[ ! -s /run/secrets/cloudy_ca ] || occ security:certificates:import /run/secrets/cloudy_ca || true
# The next major version expects the background migrations of this one to have run.
if ! cmp -s /var/www/html/version.php /var/www/html/config/migrated-version; then
  occ db:add-missing-indices && php /var/www/html/cron.php && php /var/www/html/cron.php &&
    cp /var/www/html/version.php /var/www/html/config/migrated-version
fi || echo "Background migrations have not finished." >&2
