#!/bin/sh
# A file that was written through a mapping while the first pass read it may have the time that pass
# saw: so all that changed since the mark gets a new time of its entry, which restic minds.
set -eu
mark=$1
shift
find "$@" -type f -newer "$mark" -exec touch -a --no-create -- {} + &
despite_vanished du --summarize --block-size=1 "$@"
wait
