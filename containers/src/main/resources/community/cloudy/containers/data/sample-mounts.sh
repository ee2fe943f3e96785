#!/bin/sh
# For each file system that is mounted below a folder, prints its mount point, and then an entry in
# it that has not changed for so many seconds, or else the mount point again. Each ends with NUL.
set -eu
below=$1 since=$(date --date="$2 seconds ago" +@%s.%N) unfinished=$3
mounts=$(cut --delimiter=' ' --fields=5 /proc/self/mountinfo | sed 's/\\/\\0/g' | grep "^$below/")
printf '%s\n' "$mounts" | while read -r escaped; do
  mount=$(printf %b "$escaped")
  # Otherwise it is a socket or a device, or another mount hides it.
  [ -d "$mount" ] || [ -f "$mount" ] || continue
  # An ASCII name reads the same in every backup's listing.
  entry=$(LC_ALL=C find "$mount" -ignore_readdir_race -mindepth 1 -maxdepth 1 -type f,d,l \
    ! -name '*[! -~]*' ! -name "$unfinished" ! -newerct "$since" -print -quit)
  printf '%s\0' "$mount" "${entry:-$mount}"
done
