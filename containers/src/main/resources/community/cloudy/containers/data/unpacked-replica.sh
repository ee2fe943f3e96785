#!/bin/sh
# unpacked-replica.sh find|begin|end VOLUME SNAPSHOT PLACES: the volume has one folder, with a numbered
# one for each place. It is named "partial" while it changes, also after a power cut.
set -eu
cd "$2"
places=$(seq 0 $(($4 - 1)))
case $1 in
  find)
    for place in $places; do [ -d "$3/$place" ] || exit 0; done
    echo "$3"
    ;;
  begin)
    if [ -n "$3" ]; then
      mv --no-target-directory "$3" partial
    else
      for place in $places; do mkdir --parents "partial/$place"; done
    fi
    sync .
    ;;
  end)
    sync --file-system .
    mv --no-target-directory partial "$3"
    ;;
esac
