#!/bin/sh
# Starts PostgreSQL 17. /old is the volume of version 14, which is marked once its data are copied.
set -eu
if [ "${1:-}" = delete-old ]; then
  [ ! -e /old/copied ] || [ -n "${COPY_FROM:-}" ] || find /old -mindepth 1 ! -name copied -delete
  exit
fi
if [ -e /old/PG_VERSION ] && [ ! -e /old/copied ]; then
  : "${COPY_FROM:?the data are still in PostgreSQL 14; move them with cloudy app update}"
  # What is here is left from an attempt that was taken back.
  find "$PGDATA" -mindepth 1 -delete
fi

# Immich keeps its settings in a table that it makes at its first start.
(
  PGPASSWORD=$(cat /run/secrets/db_password)
  export PGPASSWORD
  for _ in $(seq 900); do
    if psql -q -h 127.0.0.1 -U postgres -v ON_ERROR_STOP=1 -f /cloudy/settings.sql immich 2>/dev/null; then break; fi
    sleep 2
  done
) &
exec /usr/local/bin/immich-docker-entrypoint.sh postgres -c config_file=/etc/postgresql/postgresql.conf
