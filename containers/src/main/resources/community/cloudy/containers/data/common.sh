#!/bin/sh
# Functions that each of the other scripts gets.

# Runs a program that walks folders. While an app runs, its files come and go, which is no error.
despite_vanished() {
  { errors=$(LC_ALL=C "$@" 2>&1 >&3) && return; } 3>&1
  ! printf '%s\n' "$errors" | grep --invert-match 'No such file or directory$' >&2
}
