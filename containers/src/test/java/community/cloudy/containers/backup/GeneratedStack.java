package community.cloudy.containers.backup;

import community.cloudy.containers.Dockerd;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The stack that a seed stands for. Seeds 1 to 3, 4 to 6 and so on together have every origin, and
 * every kind of mount with each of its variants. Each fifth seed is an app of a store.
 *
 * @param root has its host folders
 */
record GeneratedStack(
    long seed, Path root, Origin origin, List<String> services, List<Mount> mounts) {
  static final String NAME = "made";

  /** Busybox with a {@code VOLUME} at {@link #IMAGE_VOLUME}. */
  static final String IMAGE = "127.0.0.1:5000/cloudy/with-volume:1";

  static final String IMAGE_VOLUME = "/m/image-plain";

  /** Writes at each start, so that a restore test on live data leaves a trace. */
  private static final String COMMAND =
      "trap 'exit 0' TERM; for m in /m/*; do touch $$m/started || touch $$m; done 2>/dev/null;"
          + " touch /dev/ready; sleep 10000 & wait";

  enum Origin {
    CREATED,
    ADOPTED,
    ADOPTED_AND_APPLIED,
    IMPORTED
  }

  enum Kind {
    NAMED,
    RENAMED,
    EXTERNAL,
    ANONYMOUS,
    IMAGE,
    BOUND,
    RELATIVE,
    UPLOADED,
    HOST,
    TMPFS,
    CONFIG,
    SECRET;

    List<Variant> variants() {
      return switch (this) {
        case RENAMED, ANONYMOUS, IMAGE, TMPFS -> List.of(Variant.PLAIN);
        case NAMED -> List.of(Variant.PLAIN, Variant.CACHE);
        case EXTERNAL -> List.of(Variant.PLAIN, Variant.DISK);
        case BOUND -> List.of(Variant.PLAIN, Variant.LINK, Variant.DISK);
        case RELATIVE, HOST -> List.of(Variant.values());
        case UPLOADED -> List.of(Variant.PLAIN, Variant.FILE);
        case CONFIG, SECRET -> List.of(Variant.FILE, Variant.FILELINK);
      };
    }
  }

  enum Variant {
    PLAIN,
    /** The source is a symbolic link to a host folder elsewhere. */
    LINK,
    /** It is a relative link to a folder beside it. */
    SIBLING,
    /** The host has mounted another file system in it. */
    DISK,
    /** The container has a tmpfs in it. */
    CACHE,
    FILE,
    FILELINK
  }

  record Mount(
      Kind kind, Variant variant, boolean readOnly, boolean longSyntax, List<String> services) {
    String name() {
      return (kind + "-" + variant + (readOnly ? "-ro" : "")).toLowerCase(Locale.ROOT);
    }

    String target() {
      return "/m/" + name();
    }

    boolean is(Kind... kinds) {
      return List.of(kinds).contains(kind);
    }

    boolean isFile() {
      return variant == Variant.FILE || variant == Variant.FILELINK;
    }

    boolean leadsElsewhere() {
      return variant == Variant.LINK || variant == Variant.FILELINK;
    }

    /** Tells whether others may have files there. */
    boolean isShared() {
      return is(Kind.EXTERNAL, Kind.BOUND, Kind.HOST) || leadsElsewhere();
    }
  }

  static GeneratedStack of(long seed, Path root, Predicate<String> wanted) {
    Random random = new Random(new Random(seed).nextLong());
    List<String> services = random.nextBoolean() ? List.of("a") : List.of("a", "b");
    List<Mount> writable = new ArrayList<>();
    List<Mount> mounts = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      for (Variant variant : kind.variants()) {
        int user = random.nextInt(services.size() + 1);
        List<String> users = user == services.size() ? services : List.of(services.get(user));
        boolean fixed = kind == Kind.CONFIG || kind == Kind.SECRET;
        writable.add(new Mount(kind, variant, fixed, random.nextBoolean(), users));
        Mount readOnly = new Mount(kind, variant, true, random.nextBoolean(), users);
        boolean isUsual =
            kind == Kind.HOST && (variant == Variant.PLAIN || variant == Variant.FILE);
        if ((random.nextInt(10) == 0 || (isUsual && seed % 3 != 0))
            && variant != Variant.CACHE
            && readOnly.is(Kind.NAMED, Kind.BOUND, Kind.RELATIVE, Kind.UPLOADED, Kind.HOST)) {
          mounts.add(readOnly);
        }
      }
    }
    Collections.shuffle(writable, new Random((seed - 1) / 3));
    Origin origin = Origin.values()[(int) (seed % 3)];
    for (int i = 0; i < writable.size(); i++) {
      // Only a created stack counts the files in a mounted folder among its own.
      if (i % 3 == seed % 3 || (origin == Origin.CREATED && writable.get(i).is(Kind.UPLOADED))) {
        mounts.add(writable.get(i));
      }
    }
    if (seed % 5 == 0) {
      // A store's paths become volumes, and the image's volume is in no file.
      origin = Origin.IMPORTED;
      mounts = new ArrayList<>(writable);
      mounts.removeIf(
          it ->
              it.variant() != Variant.PLAIN
                  || !it.is(Kind.NAMED, Kind.ANONYMOUS, Kind.IMAGE, Kind.RELATIVE));
    }
    mounts.removeIf(it -> !wanted.test(it.name()));
    return new GeneratedStack(seed, root, origin, services, mounts);
  }

  /** Tells whether it has a further service, of two containers with {@link #IMAGE_VOLUME}. */
  boolean isScaled() {
    return seed % 5 == 1 || seed % 5 == 4;
  }

  boolean isUpdated() {
    return origin != Origin.ADOPTED && (seed / 3) % 2 == 1;
  }

  /** Returns the script that writes into each container, beside its mounts. */
  String insideContainers() {
    return "mkdir -p /app/empty; chown 5:6 /bin"
        + (seed % 4 >= 2 ? "; for n in $(seq 60); do echo $n >/app/upload-$n; done" : "")
        + (hasDatabaseInside() ? "; echo rows >/app/db.sqlite3" : "");
  }

  boolean hasDatabaseInside() {
    return seed % 7 == 2;
  }

  /** Tells whether the owner excludes a mount from its backups. */
  boolean excludes(Mount mount) {
    return seed % 4 == 2 && mount.is(Kind.HOST) && mount.variant() == Variant.PLAIN;
  }

  List<Mount> mounts(Predicate<Mount> wanted) {
    return mounts.stream().filter(wanted).toList();
  }

  /** Returns the folder for what the mounts have on the host. */
  Path host() {
    return root.resolve("host");
  }

  /** Returns a mount's path as the Compose file has it; empty for those of the engine. */
  String path(Mount mount) {
    return switch (mount.kind()) {
      case HOST, BOUND -> host().resolve(mount.name()).toString();
      case RELATIVE, UPLOADED, CONFIG, SECRET -> "./" + mount.name();
      default -> "";
    };
  }

  String compose() {
    Function<Mount, String> file = it -> "%s: {file: %s}".formatted(it.name(), path(it));
    return "services:\n%svolumes: {%s}\nconfigs: {%s}\nsecrets: {%s}\n"
        .formatted(
            services.stream().map(this::service).collect(Collectors.joining()) + scaled(),
            join(mounts, this::volume),
            join(mounts(it -> it.is(Kind.CONFIG)), file),
            join(mounts(it -> it.is(Kind.SECRET)), file));
  }

  private String scaled() {
    return isScaled()
        ? "  w: {image: '%s', network_mode: none, command: [sh, -c, \"%s\"], deploy: {replicas: 2}}\n"
            .formatted(IMAGE, COMMAND)
        : "";
  }

  private String service(String name) {
    List<Mount> own = mounts(it -> it.services().contains(name));
    Function<Mount, String> file =
        it -> "{source: %s, target: %s}".formatted(it.name(), it.target());
    return """
      %s:
        image: %s
        network_mode: none
        command: [sh, -c, "%s"]
        volumes: [%s]
        tmpfs: [%s]
        configs: [%s]
        secrets: [%s]
    """
        .formatted(
            name,
            own.stream().anyMatch(it -> it.is(Kind.IMAGE)) ? IMAGE : Dockerd.BUSYBOX,
            COMMAND,
            join(own, this::entry),
            join(own, GeneratedStack::tmpfs),
            join(own, it -> it.is(Kind.CONFIG) ? file.apply(it) : ""),
            join(own, it -> it.is(Kind.SECRET) ? file.apply(it) : ""));
  }

  private static String tmpfs(Mount mount) {
    if (mount.variant() == Variant.CACHE) {
      return mount.target() + "/tmpfs";
    }
    return mount.is(Kind.TMPFS) && !mount.longSyntax() ? mount.target() : "";
  }

  private String entry(Mount mount) {
    String target = mount.target();
    return switch (mount.kind()) {
      case IMAGE, CONFIG, SECRET -> "";
      case TMPFS -> mount.longSyntax() ? "{type: tmpfs, target: " + target + "}" : "";
      case ANONYMOUS -> mount.longSyntax() ? "{type: volume, target: " + target + "}" : target;
      case NAMED, RENAMED, EXTERNAL, BOUND -> entry(mount, "volume", mount.name());
      case RELATIVE, UPLOADED, HOST -> entry(mount, "bind", path(mount));
    };
  }

  private static String entry(Mount mount, String type, String source) {
    return mount.longSyntax()
        ? "{type: %s, source: %s, target: %s, read_only: %s}"
            .formatted(type, source, mount.target(), mount.readOnly())
        : "'%s:%s%s'".formatted(source, mount.target(), mount.readOnly() ? ":ro" : "");
  }

  private String volume(Mount mount) {
    String name = mount.name();
    return switch (mount.kind()) {
      case NAMED -> name + ": {}";
      case RENAMED -> name + ": {name: " + name + "}";
      case EXTERNAL -> name + ": {external: true}";
      case BOUND -> name + ": {driver_opts: {type: none, o: bind, device: " + path(mount) + "}}";
      default -> "";
    };
  }

  private static String join(List<Mount> mounts, Function<Mount, String> text) {
    return mounts.stream()
        .map(text)
        .filter(it -> !it.isEmpty())
        .map(it -> "\n      " + it)
        .collect(Collectors.joining(","));
  }
}
