package community.cloudy.containers.backup;

import static community.cloudy.containers.backup.GeneratedStack.NAME;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.AppFolder;
import community.cloudy.containers.backup.GeneratedStack.Kind;
import community.cloudy.containers.backup.GeneratedStack.Mount;
import community.cloudy.containers.backup.GeneratedStack.Origin;
import community.cloudy.containers.backup.GeneratedStack.Variant;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Wanted;
import community.cloudy.containers.stores.StoreReading;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All files that the containers of a generated stack see come back from its backup, unless the test
 * has excluded them. {@code -Dstacks.seeds=200} tries more, {@code -Dstacks.seed=7} begins with
 * that seed, and {@code -Dstacks.mounts='host-.*'} keeps only the mounts with such names. {@code
 * -Dstacks.short=true} restores only on an empty engine.
 */
final class GeneratedStacksIT {
  private static final String MOUNTS = System.getProperty("stacks.mounts", ".*");

  private static final String WRITE =
      """
      for m; do
        if [ -f $m ]; then echo $m $0 >>$m; chown 1000:1000 $m; continue; fi
        chown -R 1000:1000 $m
        for d in $(find $m -maxdepth 1 -type d ! -name 'of-*'); do
          mkdir -m 2750 $d/of-$0
          for f in kept changed deleted; do echo $d $f >$d/of-$0/$f; done
          chown -R 33:34 $d/of-$0; chown 0:0 $d/of-$0/kept; chmod 600 $d/of-$0/changed
          ln -s $OUTSIDE $d/of-$0/link
        done
      done
      """;
  private static final String CHANGE =
      """
      for m; do
        for f in $(find $m -type f ! -name kept); do echo later >>$f; done
        for d in $(find $m -name of-$0); do rm $d/deleted; chown 7 $d; echo new >$d/../added; done
      done
      """;
  private static final String LIST =
      """
      find / \\( -path /proc -o -path /sys -o -path /dev -o -path /etc/hosts -o -path /etc/hostname \\
        -o -path /etc/resolv.conf -o -name 'tmpfs*' \\) -prune \\
        -o -exec stat -c "%n $1" {} + -type f -exec md5sum {} +
      """;

  @TempDir Path temp;
  private final List<String> faults = new ArrayList<>();
  private final List<Grant> grants = new ArrayList<>();
  private final List<Path> disks = new ArrayList<>();
  private SavingNode node;
  private GeneratedStack stack;
  private Path home;
  private StackFiles uploaded;
  private String step = "start";

  @BeforeAll
  static void makeImage() throws Exception {
    Dockerd dockerd = Dockerd.shared();
    String container = dockerd.docker("create", Dockerd.BUSYBOX);
    String volume = "--change=VOLUME " + GeneratedStack.IMAGE_VOLUME;
    dockerd.docker("commit", volume, container, GeneratedStack.IMAGE);
    dockerd.docker("push", "-q", GeneratedStack.IMAGE);
    dockerd.docker("rm", container);
  }

  @AfterEach
  void stop() throws Exception {
    unmount(disks);
    if (node != null) {
      node.close();
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("stacks.seed", 1);
    long count = Long.getLong("stacks.seeds", System.getProperty("stacks.seed") == null ? 3 : 1);
    // Seed 5 is imported. Seed 12 has archives, and a disk inside a bound volume.
    return LongStream.concat(
            LongStream.range(first, first + count),
            System.getProperty("stacks.seed") == null ? LongStream.of(5, 12) : LongStream.empty())
        .distinct();
  }

  /** Once the policy admits it, it must be generated too. */
  @Test
  void noStackHasVolumesFrom() throws Exception {
    node = SavingNode.withArchives(temp);
    String compose = "services: {a: {image: a}, b: {image: a, volumes_from: [a]}}";

    assertThat(
            node.stacks()
                .queries()
                .plan(NAME, Wanted.of(StackFiles.of(compose)))
                .refusals()
                .toString())
        .contains("volumes_from");
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void whatTheContainersSawComesBack(long seed) throws Exception {
    Form form = seed % 4 == 0 ? Form.ARCHIVE : Form.REPOSITORY;
    Path state = Files.createDirectories(temp.resolve("node"));
    node = form == Form.ARCHIVE ? SavingNode.withArchives(state) : SavingNode.withRepository(state);
    // Compose 1 by itself ignores configs, so adopting such a project is rightly refused.
    boolean noConfigs =
        isClassic() && GeneratedStack.of(seed, temp, any -> false).origin() != Origin.CREATED;
    stack =
        GeneratedStack.of(
            seed, temp, it -> it.matches(MOUNTS) && !(noConfigs && it.startsWith("config")));
    Exception cause = null;
    try {
      start();
      backUpAndRestore();
    } catch (IOException | RuntimeException e) {
      fault(e.toString());
      cause = e;
    }
    if (!faults.isEmpty()) {
      throw new AssertionError(
          "-Dstacks.seed=%d (%s, %s)\n%s\n%s"
              .formatted(seed, stack.origin(), form, String.join("\n", faults), stack.compose()),
          cause);
    }
  }

  private void backUpAndRestore() throws Exception {
    List<String> outside = outside();
    writeInside();
    write(WRITE);
    if (stack.isUpdated()) {
      update();
    }
    List<String> saved = list();
    step = "backup";
    List<Mount> excluded = stack.mounts(stack::excludes);
    excluded.forEach(it -> node.backups().coverage().choose(NAME, List.of("" + source(it)), false));
    String id = node.backups().create(NAME, "asked", Progress.NONE).id();
    checkStatus();
    if (!Boolean.getBoolean("stacks.short")) {
      restoreTest(id);
      restoreInPlace(id, saved, excluded);
    }

    step = "restore on an empty engine";
    loseAll();
    restore(id, false);
    compare(saved, list(), it -> !excluded.contains(it));

    step = "outside the stack";
    compare("files", outside, outside());
  }

  private void restoreInPlace(String id, List<String> saved, List<Mount> excluded)
      throws Exception {
    step = "restore that keeps shared places";
    write(CHANGE);
    List<String> changed = list();
    restore(id, false);
    List<String> restored = list();
    compareMounts(changed, restored, Mount::isShared);
    compare(saved, restored, it -> !it.isShared() && !excluded.contains(it));

    step = "restore that overwrites them";
    restore(id, true);
    compare(saved, list(), it -> !excluded.contains(it));
  }

  /** Uploads the same files with another command, which replaces each container. */
  private void update() throws Exception {
    step = "update";
    List<String> before = list();
    String compose = new String(uploaded.read(StackFiles.COMPOSE).orElseThrow(), UTF_8);
    StackFiles next = uploaded.with(StackFiles.COMPOSE, compose.replace("10000", "10001"));
    try {
      Saving saving = node.backups().saving(NAME, Progress.NONE);
      node.stacks().update(NAME, next, Optional.empty(), "anna", saving, Progress.NONE);
    } catch (StackException e) {
      if (!stack.hasDatabaseInside() || !e.getMessage().contains("a:/app")) {
        throw e;
      }
      compare(before, list(), any -> true);
      return;
    }
    compareMounts(before, list(), any -> true);
    // What was outside the mounts must come back by the command that the manual gives.
    for (Map.Entry<String, String> container : containers().entrySet()) {
      Exec.run(
          "sh",
          "-ec",
          "$0 -H $1 cp - $2:/ <$(ls $3/*_$4.tar)",
          "docker",
          node.dockerd().host(),
          container.getValue(),
          temp.resolve("node/stacks/.replaced/" + NAME).toString(),
          container.getKey());
    }
    compare(before, list(), any -> true);
  }

  /** Everything can be saved, so the status may name only a database that has no volume. */
  private void checkStatus() {
    Set<String> missing = node.backups().coverage().of(NAME).missing().keySet();
    if (!missing.isEmpty()) {
      fault("the status names " + missing);
    }
    String inside = node.stacks().storage().layers().problem(NAME).map(Object::toString).orElse("");
    if (inside.contains("a:/app") != stack.hasDatabaseInside()) {
      fault("of data inside containers, the status says: " + inside);
    }
    if (!inside.isEmpty()) {
      // Otherwise no restore may replace the containers.
      Set<String> unused = node.stacks().storage().layers().setDisposable(NAME, true);
    }
  }

  private void restoreTest(String id) throws Exception {
    step = "restore test";
    List<String> live = list("%i %z");
    try {
      node.backups().tryOut(id, Progress.NONE);
    } catch (RuntimeException e) {
      fault(e.toString());
    }
    compare(live, list("%i %z"), any -> true);
  }

  private void restore(String id, boolean overwriteShared) {
    Restored unused =
        node.backups()
            .restore(
                id, Optional.empty(), true, overwriteShared, false, grants, "anna", Progress.NONE);
  }

  private void start() throws Exception {
    boolean created = stack.origin() == Origin.CREATED || stack.origin() == Origin.IMPORTED;
    home = created ? node.stacks().queries().home(NAME) : temp.resolve(NAME);
    file(temp.resolve("outside/sentinel/file"));
    Files.createDirectories(temp.resolve("host"));
    Files.createDirectories(home);
    StackFiles files =
        stack.origin() == Origin.IMPORTED ? imported() : StackFiles.of(stack.compose());
    for (Mount mount : stack.mounts(any -> stack.origin() != Origin.IMPORTED)) {
      if (mount.is(Kind.UPLOADED, Kind.CONFIG, Kind.SECRET) && !mount.leadsElsewhere()) {
        files = files.with(mount.name() + (mount.isFile() ? "" : "/etc/settings.ini"), "a=1\n");
      } else {
        prepare(mount);
      }
    }
    uploaded = files;
    grants.forEach(it -> node.stacks().grant(NAME, it, "anna"));
    if (created) {
      node.stacks().create(NAME, files, "anna", Progress.NONE);
      return;
    }
    for (Map.Entry<String, byte[]> file : files.content().entrySet()) {
      Files.write(file(home.resolve(file.getKey())), file.getValue());
    }
    if (isClassic()) {
      node.compose(home, "up", "-d");
      node.compose(home, "up", "-d", "--force-recreate");
    } else {
      node.dockerd().docker("compose", "--project-directory=" + home, "up", "-d");
    }
    node.stacks().adopt(NAME, false, "anna");
    if (stack.origin() == Origin.ADOPTED_AND_APPLIED) {
      node.stacks().apply(NAME, "anna", Progress.NONE);
    }
  }

  private StackFiles imported() throws IOException {
    Path app = Files.createDirectories(temp.resolve("store/" + NAME));
    Files.writeString(
        app.resolve("docker-compose.yml"),
        stack.compose() + "name: made\nx-casaos: {main: a, title: {en_us: Made}}\n");
    AppFolder folder = StoreReading.one(app).folder();
    return new StackFiles(
        new TreeMap<>(
            community.cloudy.containers.apps.Form.fill(
                    folder, Map.of(), port -> true, new Random(1))
                .content(Map.of())));
  }

  private boolean isClassic() {
    return node.dockerd().compose().get().orElseThrow().isClassic();
  }

  private void prepare(Mount mount) throws Exception {
    Path real = real(mount);
    if (mount.is(Kind.RENAMED, Kind.EXTERNAL)) {
      grants.add(new Grant(Grant.Kind.VOLUME, mount.name()));
    }
    if (mount.is(Kind.EXTERNAL)) {
      node.dockerd().docker("volume", "create", mount.name());
      real = Path.of(node.engine().volumes().inspect(mount.name()).path());
    } else if (!stack.path(mount).isEmpty()) {
      file(mount.isFile() ? real : real.resolve("first"));
      if (!real.equals(source(mount))) {
        Files.createSymbolicLink(source(mount), mount.leadsElsewhere() ? real : real.getFileName());
      }
      Set.copyOf(List.of(source(mount), real)).stream()
          .filter(it -> !it.startsWith(home))
          .forEach(it -> grants.add(new Grant(Grant.Kind.BIND, it.toString())));
    }
    if (mount.variant() == Variant.DISK) {
      Path disk = Files.createDirectory(real.resolve("disk"));
      Exec.run("mount", "-t", "tmpfs", "disk", disk.toString());
      disks.add(disk);
    }
  }

  private Path source(Mount mount) {
    return home.resolve(stack.path(mount)).normalize();
  }

  private Path real(Mount mount) {
    String name = mount.name() + ".real";
    if (mount.leadsElsewhere()) {
      return stack.host().resolve("elsewhere").resolve(name);
    }
    return mount.variant() == Variant.SIBLING ? source(mount).resolveSibling(name) : source(mount);
  }

  private static Path file(Path path) throws IOException {
    Files.createDirectories(path.resolve("..").normalize());
    return Files.writeString(path, "was here\n");
  }

  private void loseAll() throws Exception {
    unmount(disks);
    node.stacks().remove(NAME, false, Progress.NONE);
    for (String volume : node.dockerd().docker("volume", "ls", "-q").lines().toList()) {
      node.dockerd().docker("volume", "rm", volume);
    }
    for (Mount mount : stack.mounts()) {
      Exec.run("rm", "-rf", source(mount).toString(), real(mount).toString());
    }
    SafeFile.deleteTree(home);
  }

  private void unmount(List<Path> mounted) throws Exception {
    for (Path disk : List.copyOf(mounted)) {
      Exec.run("umount", "--lazy", disk.toString());
      disks.remove(disk);
    }
  }

  /** Returns the ids of the containers, by service and number. */
  private Map<String, String> containers() {
    Map<String, String> ids = new TreeMap<>();
    for (Container it : node.engine().containers().list(Map.of(ComposeLabels.PROJECT, NAME))) {
      String number = it.labels().get("com.docker.compose.container-number");
      ids.put(it.service() + (number.equals("1") ? "" : "--" + number), it.id());
    }
    return ids;
  }

  private void writeInside() throws Exception {
    for (Map.Entry<String, String> container : containers().entrySet()) {
      exec(container, stack.insideContainers(), List.of());
    }
  }

  private void write(String script) throws Exception {
    for (Map.Entry<String, String> container : containers().entrySet()) {
      String name = container.getKey();
      List<String> targets = new ArrayList<>(List.of("/app"));
      stack
          .mounts(it -> !it.readOnly() && it.services().contains(name))
          .forEach(it -> targets.add(it.target()));
      if (name.startsWith("w")) {
        targets.add(GeneratedStack.IMAGE_VOLUME);
      }
      exec(container, script, targets);
    }
  }

  private List<String> list() throws Exception {
    return list("%u:%g %A %N").stream().filter(it -> !it.contains("/started")).toList();
  }

  private List<String> list(String format) throws Exception {
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, String> container : containers().entrySet()) {
      exec(container, LIST, List.of(format))
          .lines()
          .forEach(it -> lines.add(container.getKey() + " " + it));
    }
    return lines;
  }

  private List<String> outside() throws Exception {
    String folder = temp.resolve("outside").toString();
    return Exec.run("find", folder, "-printf", "%P %i %U:%G %m %s %T@\\n").lines().toList();
  }

  private String exec(Map.Entry<String, String> named, String script, List<String> arguments) {
    String service = named.getKey();
    String container = named.getValue();
    List<String> command =
        new ArrayList<>(List.of("exec", "-e", "OUTSIDE=" + temp.resolve("outside"), container));
    command.addAll(
        List.of("sh", "-ec", "[ -e /dev/ready ] || exec echo early\n" + script, service));
    command.addAll(arguments);
    return await()
        .until(
            () -> node.dockerd().docker(command.toArray(String[]::new)), it -> !it.equals("early"));
  }

  /** Compares these mounts, and all that is in none. */
  private void compare(List<String> expected, List<String> found, Predicate<Mount> counts) {
    compareMounts(expected, found, counts);
    Predicate<String> outside = line -> stack.mounts(it -> isIn(it, line)).isEmpty();
    compare(
        "a container",
        expected.stream().filter(outside).toList(),
        found.stream().filter(outside).toList());
  }

  private void compareMounts(List<String> expected, List<String> found, Predicate<Mount> counts) {
    for (Mount mount : stack.mounts(counts)) {
      Predicate<String> in = line -> isIn(mount, line);
      compare(
          mount.name(), expected.stream().filter(in).toList(), found.stream().filter(in).toList());
    }
  }

  private static boolean isIn(Mount mount, String line) {
    return Stream.of(" ", "/").anyMatch(end -> (line + " ").contains(" " + mount.target() + end));
  }

  private void compare(String what, List<String> expected, List<String> found) {
    List<String> lost = expected.stream().filter(it -> !found.contains(it)).limit(2).toList();
    List<String> added = found.stream().filter(it -> !expected.contains(it)).limit(2).toList();
    if (!lost.isEmpty() || !added.isEmpty()) {
      fault(what + " lacks " + lost + " and has " + added);
    }
  }

  private void fault(String text) {
    faults.add("* " + step + ": " + text);
  }
}
