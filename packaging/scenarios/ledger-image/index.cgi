#!/bin/sh
# POST commits an entry. GET prints the release, who the reverse proxy says asks, and all entries.
if [ "$REQUEST_METHOD" = POST ]; then
  entry=$(head -c "$CONTENT_LENGTH" | tr -cd a-z0-9-) pipe=/tmp/answer.$$
  mkfifo $pipe
  exec 3<>$pipe
  printf '%s \\g %s\n' "insert into entries values ('$entry') returning 'committed ' || entry" $pipe >/tmp/writes
  # shellcheck disable=SC3045 # BusyBox has it.
  read -r -t 5 answer <&3
  rm $pipe
  [ -n "$answer" ]
else
  answer=$(echo "ledger release=$RELEASE user=${HTTP_X_LEDGER_USER:-}" &&
    psql -XqAt -h /tmp -U ledger -c 'table entries' postgres 2>&1)
fi || printf 'Status: 500 Database error\r\n'
printf 'Content-Type: text/plain\r\n\r\n%s\n' "$answer"
