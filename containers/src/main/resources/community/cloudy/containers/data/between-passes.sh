#!/bin/sh
# A file that was written through a mapping while the first pass read it may have the time that pass
# saw: so all that changed since the mark gets a new time of its entry, which restic minds.
# shellcheck disable=SC2086,SC2154 # See skip_excluded in common.sh.
set -eu
mark=$1
shift
skip_excluded '-path\n%s\n-prune\n-o\n'
find "$@" $skip -type f -newer "$mark" -exec touch -a --no-create -- {} + &
skip_excluded '--exclude=%s\n'
# One at a time: du counts a folder only once, also if two places have it.
for place; do
  despite_vanished du $skip --summarize --block-size=1 "$place"
done
wait
