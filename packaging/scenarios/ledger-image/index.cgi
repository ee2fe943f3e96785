#!/bin/sh
# POST commits an entry. GET prints the release, who the reverse proxy says asks, and all entries.
sql() { psql -XqAt -h /tmp -U ledger -v ON_ERROR_STOP=1 -v "entry=${entry:-}" postgres 2>&1; }

if [ "$REQUEST_METHOD" = POST ]; then
  entry=$(head -c "$CONTENT_LENGTH")
  answer=$(echo "insert into entries values (:'entry')" | sql && echo "committed $entry")
else
  answer=$(echo "ledger release=$RELEASE user=${HTTP_X_LEDGER_USER:-}" && echo 'table entries' | sql)
fi || printf 'Status: 500 Database error\r\n'
printf 'Content-Type: text/plain\r\n\r\n%s\n' "$answer"
