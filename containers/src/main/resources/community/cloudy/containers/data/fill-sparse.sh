#!/bin/sh
# fill-sparse.sh FOLDER LIST DUMP...: gives each listed empty file in FOLDER the content that
# "DUMP... PATH" prints, with holes for zeros. It keeps its time.
# shellcheck disable=SC2016 # The inner shell expands these.
set -eu
folder=$1 list=$2
shift 2
xargs --null --no-run-if-empty -n 1 --arg-file="$list" bash -euo pipefail -c '
  file=$0${!#}
  touch --reference="$file" "$0.time"
  "$@" | dd of="$file" bs=4096 iflag=fullblock conv=sparse,nocreat status=none
  touch --reference="$0.time" "$file"' "$folder" "$@"
