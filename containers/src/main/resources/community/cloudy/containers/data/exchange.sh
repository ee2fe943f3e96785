#!/bin/sh
# exchange.sh STEP PLACE [ROOT] [LISTS]: one step of exchanging the data in a place. Steps are scripts,
# since Docker takes longer to start a program than any of them to end.
set -eu
step=$1
shift
place=$1 folder=$1/.cloudy-restore
before=$folder/before after=$folder/after switched=$folder/switched
replaced=$folder/replaced merged=$folder/merged
likeness() {
  chown --reference="$1" "$2"
  chmod --reference="$1" "$2"
  tar --create --no-recursion --format=posix --xattrs --acls --directory="$1" . |
    tar --extract --numeric-owner --xattrs --xattrs-include='*' --acls --directory="$2"
}
move() {
  find "$1" -mindepth 1 -maxdepth 1 ! -name .cloudy-restore -exec mv --target-directory="$2" -- {} +
}

# Renames each listed path that exists from $1 to $2. A folder that ends in "#" has them by number.
# Every Debian has Perl, and mv would be started once for each path.
move_listed() {
  perl -0 -ne '
    BEGIN { @ends = splice @ARGV, 0, 2 }
    chomp($path = $_);
    ($from, $to) = map { /#$/ ? "$_$." : "$_/$path" } @ends;
    rename $from, $to or $!{ENOENT} or $!{ENOTDIR} or die "$path: $!\n"' "$1" "$2" "$folder/paths"
}
save_folders() {
  tar --create --no-recursion --format=posix --numeric-owner --xattrs --acls --file="$3" \
    --directory="$1" --null --files-from="$2"
}
set_folders() {
  tar --extract --numeric-owner --xattrs --xattrs-include='*' --acls --directory="$place" --file="$1"
}

# Moves the path $2, in hex, from the folder $1 into the current one by a single rename, with those
# folders on its way that are missing. It replaces nothing and follows no link. Prints its name in hex,
# which is another if its own is taken, or nothing if a link or a file is where a folder was.
add() {
  perl -MFcntl -e '
    ($from, $hex, $unwanted) = @ARGV;
    @way = split m{/}, pack "H*", $hex;
    $name = $way[-1];
    while (@way > 1 and lstat $way[0]) {
      sysopen $folder, $way[0], O_RDONLY | O_DIRECTORY | O_NOFOLLOW
        or ($!{ELOOP} || $!{ENOTDIR} ? exit : die "$way[0]: $!\n");
      chdir $folder or die "$way[0]: $!\n";
      $from .= "/" . shift @way;
    }
    $to = shift @way;
    $at = $from .= "/$to";
    # More may have been unpacked than was asked for.
    for $next (@way) {
      lstat $at and -d _ and opendir $list, $at or die "$at is no folder\n";
      @times = (lstat $at)[8, 9];
      @others = grep { !/^\.\.?\z/ and $_ ne $next } readdir $list;
      rename "$at/$_", $unwanted . ++$count or die "$_: $!\n" for @others;
      utime @times, $at if @others;
      $at .= "/$next";
    }
    lstat $at or die "$name: $!\n";
    ($stem, $ending) = -d _ ? ($to, "") : $to =~ /^(.+?)((?:\.\w{1,8})?)\z/s;
    $stem =~ s/^(.{1,220})(?![\x80-\xbf]).*/$1/s;
    for ($number = 1; !@way and lstat $to; $number++) {
      $name = $to = "$stem-restored" . ($number > 1 ? "-$number" : "") . $ending;
    }
    # Others may write here too. A link replaces nothing, and a folder only an empty one.
    link $from, $to or !$!{EEXIST} and rename $from, $to or die "$to: $!\n";
    print unpack "H*", $name' "$1" "$2" "$folder/unwanted-"
}

case $step in
  prepare)
    rm --recursive --force --one-file-system "$folder"
    mkdir "$folder"
    # Otherwise all that is restored would inherit the place's default ACL. /usr has none.
    tar --create --no-recursion --format=posix --acls --directory=/usr . |
      tar --extract --no-same-owner --acls --directory="$folder"
    mkdir "$after"
    ;;
  change)
    # Here $2 is the folder of what was prepared that is to be the place's. The disk has all of
    # it before anybody is told so, and before the old data go.
    mkdir "$before"
    likeness "$place" "$before"
    move "$place" "$before"
    mkdir "$switched"
    move "$after/$2" "$place"
    likeness "$after/$2" "$place"
    sync --file-system "$place"
    ;;
  space)
    # Prints the disk, its free blocks, their size, and the bytes that "discard" would free.
    cd "$place"
    stat --printf='%d ' .
    stat --file-system --printf='%a %S ' .
    du --summarize --total --block-size=1 --files0-from="$2" 2>/dev/null | tail --lines=1 | cut --fields=1
    ;;
  discard)
    cd "$place"
    xargs --null --arg-file="$2/paths" rm --recursive --force --one-file-system --
    sync --file-system .
    ;;
  merge)
    # Like "change", for only the paths that are listed in $3.
    cp "$3/paths" "$folder/paths"
    save_folders "$place" "$3/folders" "$folder/before.tar"
    save_folders "$after/$2" "$3/folders" "$folder/after.tar"
    sync "$folder/paths" "$folder/before.tar"
    # Files lie here without the folders that kept others out.
    mkdir --mode=700 "$replaced"
    move_listed "$place" "$replaced/#"
    mkdir "$merged"
    move_listed "$after/$2" "$place"
    set_folders "$folder/after.tar"
    sync --file-system "$place"
    ;;
  add)
    sync --file-system "$place"
    cd "$place"
    add "$after/$2" "$3"
    sync --file-system "$place"
    ;;
  undo)
    if [ -e "$merged" ]; then
      move_listed "$place" "$after/#"
      rmdir "$merged"
    fi
    if [ -e "$replaced" ]; then
      move_listed "$replaced/#" "$place"
      set_folders "$folder/before.tar"
      rmdir "$replaced"
      sync --file-system "$place"
    fi
    if [ -e "$switched" ]; then
      mkdir --parents "$after/undone"
      move "$place" "$after/undone"
      rmdir "$switched"
    fi
    if [ -e "$before" ]; then
      move "$before" "$place"
      likeness "$before" "$place"
      sync --file-system "$place"
    fi
    ;;
esac
