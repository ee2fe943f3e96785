#!/bin/sh
# Prints the entries named $2 below the folder $1.
set -eu
despite_vanished find "$1" -name "$2" -printf '%P\0' -prune
