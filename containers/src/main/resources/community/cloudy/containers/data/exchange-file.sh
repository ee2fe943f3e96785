#!/bin/sh
# exchange-file.sh STEP FILE WORK [ROOT]: the steps of exchange.sh for a single file. It is written
# in place, because a container that mounts it would go on seeing a file that was renamed.
set -eu
step=$1 file=$2 work=$3
case $step in
  prepare)
    rm --recursive --force --one-file-system "$work"
    mkdir --mode=700 "$work" "$work/.cloudy-restore" "$work/.cloudy-restore/after"
    ;;
  change)
    new=$(find "$work/.cloudy-restore/after/$4" -mindepth 1 -maxdepth 1 -type f -print -quit)
    # Otherwise it is damaged in the backup, which the restore reports.
    [ -n "$new" ] || exit 0
    [ ! -L "$file" ] || { echo "${file##*/} is a link" >&2; exit 1; }
    # Docker makes a folder of a file that it is to mount and does not find.
    [ ! -d "$file" ] || rmdir "$file"
    if [ -e "$file" ]; then
      cp --archive "$file" "$work/copy"
      sync "$work/copy"
      mv "$work/copy" "$work/before"
    else
      touch "$work/absent"
    fi
    sync "$work"
    cp --archive --no-target-directory "$new" "$file"
    sync --file-system "$work"
    ;;
  undo)
    [ -d "$work" ] || exit 0
    [ ! -e "$work/before" ] || cp --archive --no-target-directory "$work/before" "$file"
    [ ! -e "$work/absent" ] || rm --force "$file"
    sync --file-system "$work"
    ;;
  confirm)
    rm --recursive --force --one-file-system "$work"
    ;;
esac
