#!/bin/sh
# After a restore into $1, digs the holes again that restic filled; their files keep their time.
# Restic 0.14 garbles link targets that are not UTF-8; those are set again.
# shellcheck disable=SC2016 # The inner shells expand these.
set -eu
folder=$1 holes=$2
[ ! -s "$folder$holes.links" ] || xargs --null -n 2 --arg-file="$folder$holes.links" sh -euc '
  link=$0$1
  [ "$(realpath -m "${link%/*}")" = "${link%/*}" ] || exit 0
  if readlink "$link" | grep -qF "$(printf "\357\277\275")"; then
    ln --symbolic --no-target-directory -- "$2" "$0.link"
    chown --no-dereference "$(stat --format=%u:%g "$link")" "$0.link"
    touch --no-dereference --reference="$link" "$0.link"
    touch --reference="${link%/*}" "$0.time"
    mv --no-target-directory "$0.link" "$link"
    touch --reference="$0.time" "${link%/*}"
  fi' "$folder"
[ ! -s "$folder$holes" ] || xargs --null --arg-file="$folder$holes" sh -uc '
  for path; do
    file=$0$path
    if [ -f "$file" ] && [ ! -L "$file" ]; then
      touch --reference="$file" "$0.time"
      fallocate --dig-holes "$file" || :
      touch --reference="$0.time" "$file"
    fi
  done' "$folder"
