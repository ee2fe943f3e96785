#!/bin/sh
# Lists files with time and size. What was written through a mapping moves its file's time only once
# the disk has taken it.
set -eu
sync --file-system "$@"
despite_vanished find "$@" ! -type d -printf '%T@ %s %p\0'
