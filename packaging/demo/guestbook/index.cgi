#!/bin/busybox sh
# shellcheck shell=dash
# The whole app: a form, and the lines that it has sent.
set -eu
if [ "$REQUEST_METHOD" = POST ]; then
  form=$(busybox head -c "${CONTENT_LENGTH:-0}" | busybox head -c 2000)
  busybox httpd -d "x${form#text=}" | busybox cut -c 2- | busybox tr '\r\n' '  ' | busybox sed 's/ *$/\n/' >>/data/entries
  printf 'Status: 303 See Other\r\nLocation: /\r\n\r\n'
  exit
fi
printf 'Content-Type: text/html; charset=utf-8\r\n\r\n'
echo '<!doctype html><meta name=viewport content="width=device-width"><title>Guestbook</title><h1>Guestbook</h1>
<form method=post><label>Your words <input name=text maxlength=200 required></label> <button>Write</button></form><ul>'
[ ! -e /data/entries ] || busybox sed 's/&/\&amp;/g; s/</\&lt;/g; s/^/<li>/' /data/entries
