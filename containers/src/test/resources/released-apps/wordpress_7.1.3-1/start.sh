#!/bin/sh
# Installs or upgrades WordPress before Apache lets anybody in. With an argument, runs that task alone.
set -eu
cd /var/www/html
as_site() { setpriv --reuid=www-data --regid=www-data --clear-groups "$@"; }
version() { sed -n "s/^.wp_version = '\(.*\)';/\1/p" "$1/wp-includes/version.php"; }
setup() { as_site php /cloudy/setup.php "$1" </run/secrets/admin_password; }

case ${1:-} in
  version) version .; exit ;;
  reset-admin) setup reset-admin; exit ;;
esac

# The program is in the volume, which the image fills only once. The version is written last.
if ! printf '%s\n' "$(version /usr/src/wordpress)" "$(version .)" | sort -VC; then
  tar -C /usr/src/wordpress --exclude=./wp-content --exclude=./.htaccess --exclude=./wp-includes/version.php -c . |
    as_site tar --no-overwrite-dir -x
  as_site cp /usr/src/wordpress/wp-includes/version.php wp-includes/
fi

printf '%s\n' upload_max_filesize=128M post_max_size=128M >"$PHP_INI_DIR/conf.d/cloudy.ini"
bundle=/etc/ssl/certs/ca-certificates.crt
[ -e $bundle.image ] || cp $bundle $bundle.image
cat $bundle.image /run/secrets/cloudy_ca >$bundle
setup start

# Scheduled posts appear without visitors, and behind a login too.
while sleep 60; do curl -s -m 600 -o /dev/null http://127.0.0.1/wp-cron.php || true; done &
exec apache2-foreground
