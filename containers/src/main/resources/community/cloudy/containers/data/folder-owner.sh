#!/bin/sh
# folder-owner.sh STEP FOLDER ...: makes a restored stack's folder usable for the agent.
set -eu
step=$1
cd "$2"
shift 2
case $step in
  hand-over)
    # Gives those of the paths that the user $1 owns to $2.
    from=$1 to=$2
    shift 2
    for path; do
      [ ! -e "./$path" ] || chown --no-dereference --from="$from" "$to" "./$path"
    done
    ;;
  allow)
    # Gives the user $1 the rights $2 to the paths. Without ACLs, only an owner has them.
    user=$1 rights=$2
    shift 2
    for path; do
      [ ! -e "./$path" ] || setfacl --physical --modify="user:$user:$rights" "./$path" ||
        chown --no-dereference "$user" "./$path"
    done
    ;;
esac
