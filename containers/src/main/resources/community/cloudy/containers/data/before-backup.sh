#!/bin/sh
# Looks for what no backup brings back, notes which files have holes and which links may not be
# UTF-8, and then has the disk take what programs wrote through a mapping: only what they write
# after that moves the file's time. The mark is older than that, for clocks of files are coarse.
# shellcheck disable=SC2086,SC2154 # See skip_excluded in common.sh.
set -eu
mark=$1 holes=$2
shift 2
skip_excluded '-path\n%s\n-prune\n-o\n'
# One walk, since the app may be down meanwhile.
despite_vanished find "$@" $skip \( -type b -o -type c \) -print -quit \
  -o -type f -size +64k -fprintf "$holes.all" '%S %p\0' \
  -o -type l -lname '*[! -~]*' -fprintf "$holes.links" '%p\0%l\0'
{ grep --text --null-data --invert-match '^[1-9][0-9.]* ' "$holes.all" || :; } |
  cut --zero-terminated --delimiter=' ' --fields=2- >"$holes"
rm "$holes.all"
touch --date='2 seconds ago' "$mark"
sync --file-system "$@"
