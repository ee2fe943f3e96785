#!/bin/sh
# unpacked-replica.sh find|begin|end VOLUME SNAPSHOT [PLACES]: the volume has one folder, with a numbered
# one for each place. It is named "partial" while it changes, also after a power cut.
# Its file "listing" tells whether anything in it has been touched since.
set -eu
cd "$2"
listing() {
  find "$1" -mindepth 1 -path "$1/listing" -o -printf '%i %C@ %s %P\0' | sha256sum
}
case $1 in
  find)
    if [ -f "$3/listing" ] && [ "$(listing "$3")" = "$(cat "$3/listing")" ]; then echo "$3"; fi
    ;;
  begin)
    if [ -n "$3" ]; then
      mv --no-target-directory "$3" partial
    else
      for place in $(seq 0 $(($4 - 1))); do mkdir --parents "partial/$place"; done
    fi
    sync .
    ;;
  end)
    sum=$(listing partial)
    echo "$sum" >partial/listing
    sync --file-system .
    mv --no-target-directory partial "$3"
    ;;
esac
