#!/bin/sh
# Functions that each of the other scripts gets.

# Runs a program that walks folders. While an app runs, its files come and go, which is no error.
despite_vanished() {
  { errors=$(LC_ALL=C "$@" 2>&1 >&3) && return; } 3>&1
  ! printf '%s\n' "$errors" | grep --invert-match 'No such file or directory$' >&2
}

# Sets $skip to the words of the format $1, one on a line, for the contents of each excluded folder.
# From then on, words are split only at line ends and are no patterns.
# shellcheck disable=SC2034,SC2059 # The caller reads it, and gives a format.
skip_excluded() {
  set -f
  IFS='
'
  skip=$(for excluded in ${EXCLUDED-}; do printf -- "$1" "$excluded/*"; done)
}
