#!/bin/sh
# exchange.sh STEP PLACE [ROOT] [LISTS]: one step of exchanging the data in a place. Steps are scripts,
# since Docker takes longer to start a program than any of them to end.
# shellcheck disable=SC2016 # Perl expands these.
set -eu
step=$1
shift
place=${1-} folder=${1-}/.cloudy-restore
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

# Runs the Perl program $1. Every Debian has Perl, and mv would be started once for each path.
# Nothing can be renamed to or from a disk that is mounted inside the place, so each has a work folder
# of its own. Paths begin with "./", and "." is the disk of the place itself.
with_disks() {
  program=$1
  shift
  perl -e '
    $place = shift =~ s{/+\z}{}r;
    open $mounts, "<", "/proc/self/mountinfo" or die "mountinfo: $!\n";
    for (<$mounts>) {
      $_ = (split / /)[4] =~ s/\\([0-7]{3})/chr oct $1/ger;
      $disks{$_} = 1 if s{^\Q$place\E/}{./} and !m{/\.cloudy-restore/};
    }
    @disks = reverse sort keys %disks;
    $/ = "\0";
    sub names { opendir my $in, $_[0] or die "$_[0]: $!\n"; readdir $in }
    sub is_folder {
      my $at = $place;
      lstat($at .= "/$_") and -d _ or return for split m{/}, $_[0];
      1;
    }
    sub folders { grep { is_folder "$_" } map { m{^\Q$place\E/(.+)} ? "./$1" : () } split /\n/, $_[0] }
    @excluded = grep { my @names = names "$place/$_"; @names > 2 } folders $ENV{EXCLUDED};
    @staying = (@disks, @excluded, folders $ENV{MOUNTED});
    sub is_excluded { grep { index("$_[0]/", "$_/") == 0 } @excluded }
    sub run { system(@_) == 0 or exit 1 }
    sub disk_of { (grep { index($_[0], "$_/") == 0 } @disks)[0] // "." }
    sub must_stay { grep { index("$_/", "$_[0]/") == 0 } @staying }
    # The same disk may be in several places.
    sub work { "$place/$_[0]/.cloudy-restore" . ($_[0] eq "." ? "" : "/inner$place/$_[0]") }
    sub sync_disks { run "sync", "--file-system", map "$place/$_", ".", @disks if @disks }
    sub copy_to_disk {
      my ($disk, $root) = @_;
      my $work = work $disk;
      run "rm", "--recursive", "--force", "--one-file-system", $work;
      run "mkdir", "--parents", $work;
      run "sh", "-c", $ENV{DROP_ACL}, $work;
      chmod 0700, $work;
      run "mkdir", "--parents", "$work/replaced", "$work/after/$root/$disk" =~ s{[^/]+\z}{}r;
      run "mv", "--no-target-directory", map "$_/after/$root/$disk", work("."), $work;
      sync_disks;
    }' -e "$program" "$place" "$@"
}

# Otherwise all that is restored would inherit the default ACL of the folder $0. /usr has none.
export DROP_ACL='tar --create --no-recursion --format=posix --acls --directory=/usr . |
  tar --extract --no-same-owner --acls --directory="$0"'

# Renames each listed path that exists from $1 to $2: the place if empty, or else a folder in the work
# folder. One that ends in "#" has them by number.
move_listed() {
  with_disks '
    sync_disks;
    while (<STDIN>) {
      chomp($path = $_);
      $work = work disk_of $path;
      ($from, $to) = map { /#$/ ? "$work/$_$." : $_ ? "$work/$_/$path" : "$place/$path" } @ARGV;
      lstat $from and rename $from, $to or $!{ENOENT} or $!{ENOTDIR} or die "$path: $!\n";
    }
    sync_disks' "$1" "$2" <"$folder/paths"
}

# Prints those of the paths on its input whose deletion frees space on the place's own disk.
deletable() {
  with_disks '
    while (<STDIN>) {
      chomp;
      next if is_excluded $_;
      $disk = disk_of $_;
      ($device) = stat "$place/" . s{[^/]+\z}{}r;
      die "$_ is in a subvolume. Mount that, or make it a plain folder\n"
        if $device and $device != (stat "$place/$disk")[0];
      print "$_\0" if $disk eq "." and !must_stay $_;
    }'
}

# Prints the paths on its input, but for a mount point or a folder above one the entries in it, here
# or in $1: such a folder stays. One that $1 lacks is left alone. An excluded folder stays with its
# contents. A folder that another container mounts counts as a mount point.
around_disks() {
  with_disks '
    ($new, $list) = @ARGV;
    open $folders, ">>", $list or die "$list: $!\n";
    sub list {
      my ($path) = @_;
      return if $path =~ m{/(\.\.?|\.cloudy-restore)\z} or is_excluded $path;
      return print "$path\0" unless must_stay $path;
      lstat "$new/$path" or return;
      -d _ or die "$path cannot be replaced. Unmount what is mounted there, or move what is excluded\n";
      print $folders "$path\0";
      my %names = map { $_ => 1 } names("$place/$path"), names("$new/$path");
      list("$path/$_") for sort keys %names;
    }
    while (<STDIN>) { chomp; list $_ }
    close $folders and close STDOUT or die "$list: $!\n"' "$1" "$folder/folders"
}

# Exchanges the paths on its input for those of the prepared folder $1.
merge() {
  around_disks "$after/$1" >"$folder/paths"
  save_folders "$place" "$folder/folders" "$folder/before.tar"
  save_folders "$after/$1" "$folder/folders" "$folder/after.tar"
  with_disks '
    $used{disk_of $_} = 1 while <STDIN>;
    copy_to_disk $_, @ARGV for grep $used{$_}, @disks' "$1" <"$folder/paths"
  sync "$folder/paths" "$folder/before.tar"
  # Files lie here without the folders that kept others out.
  mkdir --mode=700 "$replaced"
  move_listed "" "replaced/#"
  mkdir "$merged"
  move_listed "after/$1" ""
  set_folders "$folder/after.tar"
  with_disks sync_disks
  sync --file-system "$place"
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
# What else was unpacked goes to the work folder $3.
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
    print unpack "H*", $name' "$1" "$2" "$3/unwanted-"
}

case $step in
  prepare)
    rm --recursive --force --one-file-system "$folder"
    mkdir "$folder"
    sh -c "$DROP_ACL" "$folder"
    mkdir "$after"
    ;;
  change)
    # Here $2 is the folder of what was prepared that is to be the place's. The disk has all of
    # it before anybody is told so, and before the old data go.
    disks=$(with_disks 'print scalar @staying')
    if [ "$disks" -gt 0 ]; then
      printf '.\0' | merge "$2"
      exit
    fi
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
    # A failure within the pipe below would go unnoticed.
    deletable <"$2" >/dev/null
    stat --printf='%d ' .
    stat --file-system --printf='%a %S ' .
    deletable <"$2" | du --summarize --total --block-size=1 --files0-from=- 2>/dev/null |
      tail --lines=1 | cut --fields=1
    ;;
  discard)
    cd "$place"
    deletable <"$2/paths" | xargs --null rm --recursive --force --one-file-system --
    sync --file-system .
    ;;
  merge)
    # Like "change", for only the paths that are listed in $3.
    cp "$3/folders" "$folder/folders"
    merge "$2" <"$3/paths"
    ;;
  add)
    sync --file-system "$place"
    cd "$place"
    work=$(with_disks '
      $disk = disk_of "./" . pack "H*", pop;
      copy_to_disk $disk, @ARGV if $disk ne ".";
      print work $disk' "$2" "$3")
    add "$work/after/$2" "$3" "$work"
    with_disks sync_disks
    sync --file-system "$place"
    ;;
  undo)
    if [ -e "$merged" ]; then
      move_listed "" "after/#"
      rmdir "$merged"
    fi
    if [ -e "$replaced" ]; then
      move_listed "replaced/#" ""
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
  confirm)
    # Takes any number of places.
    for place; do
      with_disks 'run qw(rm --recursive --force --one-file-system), map "$place/$_/.cloudy-restore", ".", @disks'
    done
    ;;
esac
