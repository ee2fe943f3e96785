#!/bin/sh
# As a mirror, the registry does not start while the one that it mirrors gives no answer. Until that
# answers, it runs as a plain registry over what it has, and takes no pushes.
set -u
answers() {
  timeout 8 wget -S -O /dev/null "$REGISTRY_PROXY_REMOTEURL/v2/" 2>&1 | grep -q ' HTTP/'
}
trap 'kill $server $!; wait $server; exit' TERM
while :; do
  registry serve "$@" &
  server=$!
  wait $server
  status=$?
  if answers; then exit $status; fi

  echo "$REGISTRY_PROXY_REMOTEURL does not answer. Until it does, only cached images are served."
  env -u REGISTRY_PROXY_REMOTEURL REGISTRY_STORAGE_MAINTENANCE='{readonly: {enabled: true}}' registry serve "$@" &
  server=$!
  until answers; do
    sleep 30 &
    wait $!
    kill -0 $server || exit
  done
  kill $server
  wait $server
done
