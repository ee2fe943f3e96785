#!/bin/sh
# The app of the boot test: it keeps notes, and tells what confines it.
printf 'Content-Type: text/plain\r\n\r\n'
reaches() { nc -w 3 "$1" "$2" -e /bin/true 2>/dev/null && echo "reaches $1"; }
case $QUERY_STRING in
  add=*) echo "${QUERY_STRING#add=}" >>/data/notes && sync /data/notes /data && echo saved ;;
  limits=*)
    cat /proc/self/attr/current /sys/fs/cgroup/memory.max
    fallocate -l 300M /large 2>&1
    rm -f /large
    reaches "${QUERY_STRING#limits=}" 7000
    ;;
  *) cat /data/notes ;;
esac
