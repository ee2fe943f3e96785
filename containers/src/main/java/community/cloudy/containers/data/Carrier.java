package community.cloudy.containers.data;

import community.cloudy.containers.engine.ContainerRequest;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.ExecResult;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.engine.Privileges;
import community.cloudy.containers.engine.Program;
import community.cloudy.containers.engine.Volume;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A container in which the node's own tar, find, mv and rm work on a stack's data as root: the
 * agent itself has no rights to them. It is made of an empty image, sees those data and the node's
 * programs, and has no network; it goes when it is closed.
 */
public final class Carrier implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Carrier.class);

  /** What tells such a container, which the policy lets nobody else set. */
  public static final String LABEL = "cloudy.carrier";

  /** The folder in a place where a restoring is prepared, which no backup holds. */
  public static final String UNFINISHED = Exchange.FOLDER;

  /** It cannot write to the places that it sees below this folder. */
  public static final String READ_ONLY = "/read-only";

  private static final String ROOM = "/cloudy";
  private static final String PIPES = "/tmp";
  private static final int MAX_OUTPUT = 16 * 1024;
  private static final Duration LONG = Duration.ofHours(12);
  // Which are this process's own no date tells: clocks jump.
  private static final Set<String> OPEN = ConcurrentHashMap.newKeySet();

  private final Engine engine;
  private final String name;
  private final String container;
  private final Sight sight;

  /**
   * What one sees.
   *
   * @param targets where it sees each place
   */
  private record Sight(
      List<Place> places, List<String> targets, Optional<Path> pipes, Tools tools) {
    List<String> excluded() {
      return IntStream.range(0, places.size())
          .boxed()
          .flatMap(
              i -> tools.excluded().in(places.get(i)).stream().map(it -> targets.get(i) + "/" + it))
          .toList();
    }
  }

  private Carrier(Engine engine, String name, String container, Sight sight) {
    this.engine = engine;
    this.name = name;
    this.container = container;
    this.sight = sight;
  }

  /**
   * Makes one that works on the data where they are, and starts it.
   *
   * @throws EngineException if the engine cannot
   */
  public static Carrier at(Engine engine, List<Place> places) {
    return at(
        engine, new Sight(List.copyOf(places), targets(places), Optional.empty(), Tools.NONE));
  }

  /**
   * Makes one that has tools, and carries data in and out.
   *
   * @param pipes a folder of the agent's own, on a disk that the engine sees as well
   */
  public static Carrier at(Engine engine, List<Place> places, Path pipes, Tools tools) {
    return at(engine, new Sight(List.copyOf(places), targets(places), Optional.of(pipes), tools));
  }

  /**
   * Makes one that sees each place under a name of its own.
   *
   * @param targets absolute paths, one for each place
   */
  public static Carrier at(
      Engine engine, List<Place> places, List<String> targets, Path pipes, Tools tools) {
    return at(
        engine, new Sight(List.copyOf(places), List.copyOf(targets), Optional.of(pipes), tools));
  }

  static List<String> targets(List<Place> places) {
    return IntStream.range(0, places.size()).mapToObj(i -> ROOM + "/" + root(i)).toList();
  }

  private static Carrier at(Engine engine, Sight sight) {
    String name = "cloudy-carrier-" + Long.toHexString(ThreadLocalRandom.current().nextLong());
    ContainerRequest request = request(BareImage.at(engine), name, sight);
    OPEN.add(name);
    Optional<String> made = Optional.empty();
    try {
      String container = engine.containers().createOffline(request);
      made = Optional.of(container);
      engine.containers().start(container);
      return new Carrier(engine, name, container, sight);
    } catch (EngineException e) {
      made.ifPresent(id -> remove(engine, id));
      OPEN.remove(name);
      throw e;
    }
  }

  private static ContainerRequest request(String image, String name, Sight sight) {
    List<Mount> mounts = new ArrayList<>();
    mounts.add(new Mount(Mount.Kind.BIND, "/usr", "/usr", true, Map.of()));
    sight.pipes().ifPresent(folder -> mounts.add(bind(folder, PIPES)));
    sight.tools().folders().forEach((target, folder) -> mounts.add(bind(folder, target)));
    for (int i = 0; i < sight.places().size(); i++) {
      String target = sight.targets().get(i);
      mounts.add(sight.places().get(i).at(target, target.startsWith(READ_ONLY + "/")));
    }
    Map<String, String> variables = new TreeMap<>(sight.tools().variables());
    variables.put("PATH", "/usr/bin:/usr/sbin");
    variables.put("LC_ALL", "C.UTF-8");
    variables.put("EXCLUDED", String.join("\n", sight.excluded()));
    Program sleep =
        new Program(
            List.of("/usr/bin/sleep"),
            List.of("infinity"),
            variables,
            Optional.of("0:0"),
            Optional.empty(),
            false,
            false);
    return ContainerRequest.of(image)
        .with()
        .name(name)
        .program(sleep)
        .network("none")
        .readOnly(true)
        .mounts(mounts)
        .labels(Map.of(LABEL, name))
        .privileges(PRIVILEGES)
        .build();
  }

  private static Mount bind(Path folder, String target) {
    return new Mount(Mount.Kind.BIND, folder.toString(), target, false, Map.of());
  }

  /** Root must be the node's root, also where the engine gives containers users of their own. */
  private static final Privileges PRIVILEGES =
      new Privileges(
          false,
          List.of(),
          List.of("NET_RAW", "NET_BIND_SERVICE", "SYS_CHROOT", "AUDIT_WRITE", "SETPCAP"),
          List.of(),
          List.of("no-new-privileges"),
          Map.of("user", "host"),
          List.of(),
          Map.of(),
          List.of(),
          "",
          "");

  /** Returns the name of the folder that is the root of a place's tar. */
  public static String root(int index) {
    return "volume" + index;
  }

  private String path(int index) {
    return sight.targets().get(index);
  }

  /**
   * Returns all that is in a place as a tar, whose root folder is named {@link #root}: owners,
   * modes, links, holes and extended attributes as they are. Its end is an {@link IOException} if
   * it is not whole. To be closed.
   */
  public InputStream copyOut(int index) throws IOException {
    List<String> argv =
        new ArrayList<>(
            List.of(
                "tar",
                "--create",
                "--format=posix",
                "--pax-option=delete=atime,delete=ctime",
                "--numeric-owner",
                "--sparse",
                "--xattrs",
                "--xattrs-include=*",
                "--acls",
                "--warning=no-file-ignored",
                "--exclude=" + Exchange.FOLDER,
                "--directory=" + ROOM,
                "--anchored"));
    excluded().forEach(it -> argv.add("--exclude=" + it.substring(ROOM.length() + 1)));
    argv.add(root(index));
    return Pipe.from(pipes(), "tar", pipe -> tolerant(tar(argv, pipe)));
  }

  /**
   * Returns what a program writes, as it comes. Its end is an {@link IOException} if the program
   * does not end well. To be closed.
   *
   * @param judged returns how it went, for programs that have more than one good end
   */
  public InputStream output(List<String> argv, UnaryOperator<ExecResult> judged)
      throws IOException {
    List<String> whole = new ArrayList<>(List.of(Script.REDIRECT.argv()));
    return Pipe.from(
        pipes(),
        argv.get(0),
        pipe -> {
          whole.add(PIPES + "/" + pipe);
          whole.addAll(argv);
          return judged.apply(engine.containers().exec(container, whole, LONG, MAX_OUTPUT));
        });
  }

  /**
   * A file that changed while it was read is no failure: an app may say itself how to keep still.
   */
  static ExecResult tolerant(ExecResult result) {
    return result.exitCode() == 1 ? new ExecResult(0, "", result.stderr(), false) : result;
  }

  private ExecResult tar(List<String> argv, String pipe) {
    List<String> whole = new ArrayList<>(argv);
    whole.add(1, "--file=" + PIPES + "/" + pipe);
    return engine.containers().exec(container, whole, LONG, MAX_OUTPUT);
  }

  private Path pipes() {
    return sight
        .pipes()
        .orElseThrow(() -> new IllegalStateException("this carrier only works in place"));
  }

  /** Unpacks a tar that {@link #copyOut} made, or one like it, into a folder that it sees. */
  void copyIn(String folder, InputStream tar) throws IOException {
    List<String> argv =
        List.of(
            "tar",
            "--extract",
            // A pipe gives less than is asked for.
            "--read-full-records",
            "--preserve-permissions",
            "--same-owner",
            "--numeric-owner",
            "--xattrs",
            "--xattrs-include=*",
            "--acls",
            "--delay-directory-restore",
            "--directory=" + folder);
    Pipe.into(pipes(), "tar", tar, pipe -> tar(argv, pipe));
  }

  /**
   * Lays data into a place instead of what is there, for good.
   *
   * @param root the folder among them that is to be the place's
   */
  public void lay(int index, Filling filling, String root) throws IOException {
    Exchange exchange = new Exchange(this, index, places().get(index));
    exchange.prepare(filling);
    String time = run("stat", "--format=%y", within(index, Exchange.FOLDER + "/after/" + root));
    exchange.change(root);
    runOn(List.of(within(index, Exchange.FOLDER)), "rm", "--recursive", "--force");
    runOn(List.of(path(index)), "touch", "--date=" + time.strip());
  }

  /**
   * Renames a folder of the node to a path in a place that nobody else writes to.
   *
   * @param target as this carrier sees it
   * @return false if it is missing or on another file system; nothing is copied then
   */
  public boolean moveIn(Path folder, String target) throws IOException {
    Optional<Path> to = onNode(Path.of(target));
    // The kernel renames only within one mount.
    Path common = folder;
    while (to.isPresent() && !to.get().startsWith(common)) {
      common = common.resolve("..").normalize();
    }
    if (to.isEmpty() || common.getNameCount() == 0) {
      return false;
    }
    run("mkdir", "--parents", target.substring(0, target.lastIndexOf('/')));
    try (Carrier both = at(engine, List.of(Place.folder("", common.toString())))) {
      String from = both.within(0, common.relativize(folder).toString());
      String into = both.within(0, common.relativize(to.get()).toString());
      return both.run("perl", "-e", "print rename $ARGV[0], $ARGV[1]", from, into).equals("1");
    } catch (EngineException e) {
      LOG.warn("folder not moved path={} reason={}", folder, e.getMessage());
      return false;
    }
  }

  /** A volume with options has its data elsewhere than its path says. */
  private Optional<Path> onNode(Path seen) {
    for (int i = 0; i < places().size(); i++) {
      Place place = places().get(i);
      if (seen.startsWith(path(i))) {
        Path below = Path.of(path(i)).relativize(seen);
        Optional<String> folder =
            place.kind() == Place.Kind.FOLDER
                ? Optional.of(place.source())
                : engine
                    .volumes()
                    .find(place.source())
                    .filter(it -> it.options().isEmpty())
                    .map(Volume::path);
        return folder.map(it -> Path.of(it).resolve(below));
      }
    }
    return Optional.empty();
  }

  /** Returns how many bytes a place takes on the disk, if they are counted within some seconds. */
  long size(int index) throws IOException {
    String said = run("timeout", "20", "du", "-sB1", path(index));
    return Long.parseLong(said.split("\\s", 2)[0]);
  }

  /** Returns the folders of a place, relative to it, that have an entry of that name. */
  public List<Path> foldersWith(int index, String entry) throws IOException {
    return Stream.of(run(Script.FIND_MARKERS.argv(path(index), entry)).split("\0", -1))
        .filter(it -> it.endsWith(entry))
        .map(it -> Path.of(it).resolveSibling(""))
        .toList();
  }

  /** Deletes all that is in a place; what is mounted in it stays. */
  public void empty(int index) throws IOException {
    run("find", path(index), "-xdev", "-mindepth", "1", "-delete");
  }

  /** Runs a program with {@code paths} after its other arguments. */
  void runOn(List<String> paths, String... argv) throws IOException {
    List<String> whole = new ArrayList<>(List.of(argv));
    whole.addAll(paths);
    run(whole.toArray(String[]::new));
  }

  /** Runs a program on what it sees; returns what it writes, as far as that is short. */
  public String run(String... argv) throws IOException {
    ExecResult result = engine.containers().exec(container, List.of(argv), LONG, MAX_OUTPUT);
    check(argv[0], result);
    return result.stdout();
  }

  /** Returns where it sees a path of a place. */
  public String within(int index, String path) {
    return path(index) + "/" + path;
  }

  private void check(String program, ExecResult result) throws IOException {
    if (result.exitCode() != 0) {
      String said = result.stderr().strip().replace(ROOM + "/", "");
      throw new IOException(program + " ended with " + result.exitCode() + ": " + said);
    }
  }

  /**
   * Returns patterns for what its {@link Tools} exclude. Scripts get the folders as {@code
   * EXCLUDED}.
   */
  public List<String> excluded() {
    return sight.excluded().stream().map(it -> it + "/*").toList();
  }

  /** Returns the beginning of a {@code find} command that passes over what no backup holds. */
  public List<String> find(List<String> roots) {
    List<String> find = new ArrayList<>(List.of("find"));
    find.addAll(roots);
    find.addAll(List.of("-name", UNFINISHED, "-prune", "-o"));
    excluded().forEach(it -> find.addAll(List.of("-path", it, "-prune", "-o")));
    return find;
  }

  /** Tells whether a relative path of a place is a folder, with no link on its way. */
  public boolean hasFolder(int index, String path) throws IOException {
    String whole = within(index, path);
    ExecResult real =
        engine
            .containers()
            .exec(
                container,
                List.of("realpath", "--canonicalize-existing", whole + "/."),
                LONG,
                MAX_OUTPUT);
    return real.stdout().equals(whole + "\n");
  }

  /** Returns what it works on. */
  public List<Place> places() {
    return sight.places();
  }

  @Override
  public void close() {
    remove(engine, container);
    OPEN.remove(name);
  }

  private static void remove(Engine engine, String container) {
    // The programs of a cancelled job must end, too.
    boolean cancelled = Thread.interrupted();
    try {
      engine.containers().remove(container, true, false);
    } catch (EngineException e) {
      // It holds none of the data, and the next start sweeps it away.
      LOG.warn("container left behind id={} reason={}", container, e.getMessage());
    } finally {
      if (cancelled) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void forget(Engine engine, String image) {
    try {
      engine.images().remove(image, true);
    } catch (EngineException e) {
      // It has no bytes, and the next start sweeps it away.
      LOG.warn("image left behind name={} reason={}", image, e.getMessage());
    }
  }

  /** Removes such containers and images of earlier processes; those of this one stay. */
  public static void sweep(Engine engine) {
    engine.containers().list(Map.of(LABEL, "")).stream()
        .filter(left -> !OPEN.contains(left.labels().getOrDefault(LABEL, "")))
        .forEach(left -> remove(engine, left.id()));
    engine.images().list().stream()
        .filter(image -> !image.labels().getOrDefault(LABEL, BareImage.TAG).equals(BareImage.TAG))
        .forEach(image -> forget(engine, image.id()));
  }
}
