package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Settings;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.containers.policy.YamlWriter;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Times;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A node with one stack that keeps something wherever its containers can write, and what should be
 * there.
 */
final class Household implements AutoCloseable {
  static final String STACK = "home";
  private static final String IMAGE = "keeper:1";
  private static final Yaml UNWELL =
      YamlReader.read("unwell", "{test: [CMD, 'false'], interval: 1s, retries: 1}");
  private static final String PROGRAM = "trap 'exit 0' TERM; sleep 10000 & wait";

  /**
   * A stack to be kept.
   *
   * @param grants what an admin allows it: those places are others', and no restore replaces them
   *     unasked
   */
  record Sample(StackFiles files, List<String> grants) {}

  /**
   * A place where a service sees data.
   *
   * @param others whether it is not the stack's own
   */
  private record Spot(String service, String path, boolean others) implements Comparable<Spot> {
    String file() {
      return path + "/known";
    }

    @Override
    public int compareTo(Spot other) {
      return toString().compareTo(other.toString());
    }
  }

  final Dockerd dockerd;
  private final Path folder;
  private final Sample sample;
  // Backups are named by the second.
  private final AtomicLong seconds = new AtomicLong(Instant.now().getEpochSecond());
  private final Map<Spot, String> known = new TreeMap<>();
  private Engine engine;
  private Stacks stacks;
  private Backups backups;
  private int version = 1;
  private Form form = Form.ARCHIVE;

  private Household(Dockerd dockerd, Path folder, Sample sample) {
    this.dockerd = dockerd;
    this.folder = folder;
    this.sample = sample;
  }

  /** Returns a stack with data in each kind of place that Compose knows. */
  static Sample everywhere(Path folder) {
    StackFiles files =
        StackFiles.of(
            """
            services:
              keeper:
                image: %s
                container_name: the-keeper
                ports: ["18080:80"]
                volumes:
                  - named:/named
                  - ./folder:/folder
                  - /unnamed
                  - films:/others
                  - %s:/media
            volumes:
              named: {}
              films: {external: true}
            """
                .formatted(IMAGE, folder.resolve("media")));
    return new Sample(files, List.of("volume:films", "bind:" + folder.resolve("media")));
  }

  /** Starts an engine with a stand-in for every image, and the stack. */
  static Household start(Path folder, Sample sample) throws Exception {
    Dockerd dockerd = Dockerd.start(Files.createDirectories(folder.resolve("engine")));
    Household home = new Household(dockerd, folder, sample);
    Path image = Files.createDirectories(folder.resolve("image"));
    Files.writeString(
        image.resolve("Dockerfile"),
        "FROM %s\nVOLUME /var/lib/keeper\nCMD [\"sh\", \"-c\", \"%s\"]\n"
            .formatted(Dockerd.BUSYBOX, PROGRAM));
    Exec.run(
        "env",
        "DOCKER_BUILDKIT=0",
        "/usr/bin/docker",
        "-H",
        dockerd.host(),
        "build",
        "-q",
        "-t",
        IMAGE,
        image.toString());
    for (String name : home.services().keySet()) {
      Optional<String> wanted = home.services().get(name).text("image");
      if (wanted.isPresent() && !wanted.get().equals(IMAGE)) {
        dockerd.docker("tag", IMAGE, wanted.get());
      }
    }
    dockerd.docker("volume", "create", "films");
    Files.createDirectories(folder.resolve("media"));
    home.open();
    home.grant(STACK);
    home.stacks.create(STACK, home.files(Optional.empty()), "ana", Progress.NONE);
    home.find();
    home.write();
    return home;
  }

  /** Starts what an agent has. */
  private void open() {
    InstantSource clock = () -> Instant.ofEpochSecond(seconds.incrementAndGet());
    engine = Engine.at(EngineConfig.of(dockerd.host()), InstantSource.system(), new Random(1));
    stacks =
        new Stacks(
            folder.resolve("stacks"),
            engine,
            new Policy(Settings.of(Settings.LIMITS, "127.0.0.1", dockerd.socket())),
            dockerd.compose(),
            InstantSource.system(),
            new Times(Duration.ofMinutes(1), Duration.ofMillis(300)));
    // Both forms in turn: what one of them saved is restored beside the other.
    form = form == Form.REPOSITORY ? Form.ARCHIVE : Form.REPOSITORY;
    Keeping keeping = new Keeping(Optional.of(form), folder.resolve("backups.key"), Keeping.RESTIC);
    backups =
        new Backups(folder.resolve("backups"), keeping, engine, stacks, new DiskFloor(1), clock);
  }

  private void grant(String stack) {
    sample.grants().forEach(grant -> stacks.grant(stack, Grant.parse(grant), "ana"));
  }

  private Map<String, Yaml.Fields> services() {
    byte[] compose = sample.files().content().get(StackFiles.COMPOSE);
    Yaml.Fields services =
        YamlReader.read(StackFiles.COMPOSE, new String(compose, StandardCharsets.UTF_8))
            .object("services");
    Map<String, Yaml.Fields> all = new TreeMap<>();
    services.fields().keySet().forEach(name -> all.put(name, services.object(name)));
    return all;
  }

  /** Returns the sample's files as the next version; a service may get another program. */
  private StackFiles files(Optional<Map.Entry<String, String>> program) {
    byte[] compose = sample.files().content().get(StackFiles.COMPOSE);
    Yaml.Fields model =
        YamlReader.read(StackFiles.COMPOSE, new String(compose, StandardCharsets.UTF_8));
    Map<String, Yaml.Field> services = new LinkedHashMap<>();
    services()
        .forEach(
            (name, service) -> {
              Map<String, Yaml.Field> fields = new LinkedHashMap<>(service.fields());
              fields.put("hostname", new Yaml.Field(0, Yaml.quoted("version" + version)));
              String run =
                  program
                      .filter(it -> it.getKey().equals(name))
                      .map(Map.Entry::getValue)
                      .orElse(PROGRAM);
              List<Yaml> argv = List.of(Yaml.quoted("sh"), Yaml.quoted("-c"), Yaml.quoted(run));
              fields.put("entrypoint", new Yaml.Field(0, new Yaml.Items(0, argv)));
              fields.remove("command");
              if (!run.equals(PROGRAM)) {
                // Whoever fails must not seem steady for a moment on a busy machine.
                fields.put("healthcheck", new Yaml.Field(0, UNWELL));
              }
              services.put(name, new Yaml.Field(0, new Yaml.Fields(0, fields)));
            });
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(model.fields());
    whole.put("services", new Yaml.Field(0, new Yaml.Fields(0, services)));
    return sample.files().with(StackFiles.COMPOSE, YamlWriter.write(new Yaml.Fields(0, whole)));
  }

  /** Finds out where containers can write; what several see counts once. */
  private void find() throws Exception {
    Map<String, Spot> spots = new TreeMap<>();
    for (String service : services().keySet()) {
      String mounts =
          dockerd.docker(
              "inspect",
              "-f",
              "{{range .Mounts}}{{.RW}} {{.Source}} {{.Destination}}{{\"\\n\"}}{{end}}",
              container(STACK, service));
      for (String line : mounts.split("\n", -1)) {
        String[] words = line.split(" ", 3);
        if (words[0].equals("true")) {
          boolean others =
              words[1].contains("/films/") || words[1].equals(folder.resolve("media").toString());
          spots.putIfAbsent(words[1], new Spot(service, words[2], others));
        }
      }
    }
    assertThat(spots).isNotEmpty();
    spots.values().forEach(spot -> known.put(spot, ""));
  }

  /** Writes something new everywhere. */
  void write() throws Exception {
    known.replaceAll((spot, before) -> spot.path() + " " + seconds.incrementAndGet());
    var unused =
        inside(
            STACK,
            spot -> "echo '%2$s' > %1$s; chown 33:34 %1$s".formatted(spot.file(), known.get(spot)));
  }

  /** Fails unless all is there that should be. */
  void check() throws Exception {
    assertThat(found(STACK)).isEqualTo(known);
  }

  private Map<Spot, String> found(String stack) throws Exception {
    return inside(stack, spot -> "cat %s 2>&1 || true".formatted(spot.file()));
  }

  private String container(String stack, String service) throws Exception {
    String id =
        dockerd.docker(
            "ps",
            "-q",
            "--filter",
            "label=com.docker.compose.project=" + stack,
            "--filter",
            "label=com.docker.compose.service=" + service);
    assertThat(id).as("a container of %s runs", service).isNotEmpty().doesNotContain("\n");
    return id;
  }

  /** Runs a script for each place, all of a service at once, and returns the line each says. */
  private Map<Spot, String> inside(String stack, Function<Spot, String> script) throws Exception {
    Map<String, List<Spot>> services =
        known.keySet().stream().collect(Collectors.groupingBy(Spot::service));
    Map<Spot, String> said = new TreeMap<>();
    for (Map.Entry<String, List<Spot>> service : services.entrySet()) {
      String scripts =
          service.getValue().stream()
              .map(spot -> "echo \"said $(" + script.apply(spot) + ")\"")
              .collect(Collectors.joining("; "));
      String container = container(stack, service.getKey());
      String[] lines = dockerd.docker("exec", container, "sh", "-c", scripts).split("\n", -1);
      for (int i = 0; i < lines.length; i++) {
        said.put(service.getValue().get(i), lines[i].replaceFirst("^said ?", ""));
      }
    }
    return said;
  }

  void update() {
    version++;
    stacks.update(
        STACK,
        files(Optional.empty()),
        Optional.empty(),
        "ana",
        backups.saving(STACK, Progress.NONE),
        Progress.NONE);
  }

  /** Changes to a version that spoils the data and then ends. */
  void failedUpdate() {
    String service = known.keySet().iterator().next().service();
    StringBuilder spoil = new StringBuilder();
    known.keySet().stream()
        .filter(spot -> spot.service().equals(service) && !spot.others())
        .forEach(spot -> spoil.append("echo spoilt > ").append(spot.file()).append("; "));
    version++;
    try {
      stacks.update(
          STACK,
          files(Optional.of(Map.entry(service, spoil + "exit 3"))),
          Optional.empty(),
          "ana",
          backups.saving(STACK, Progress.NONE),
          Progress.NONE);
    } catch (StackException e) {
      assertThat(e).hasMessageContaining("is back");
      return;
    }
    throw new AssertionError("it was taken for well");
  }

  void rollback() {
    int applied = stacks.get(STACK).applied();
    stacks.rollback(STACK, applied, "ana", backups.saving(STACK, Progress.NONE), Progress.NONE);
  }

  void downAndUp() {
    stacks.down(STACK, Progress.NONE);
    stacks.up(STACK, Progress.NONE);
  }

  void restart() {
    stacks.restart(STACK, Progress.NONE);
  }

  /** Saves all, writes something else, and goes back to what was saved. */
  void saveAndRestore() throws Exception {
    Map<Spot, String> before = new TreeMap<>(known);
    SavedStack saved = save();
    write();
    backups.restore(saved.id(), Optional.empty(), true, "ana", Progress.NONE);
    known.replaceAll((spot, now) -> spot.others() ? now : before.getOrDefault(spot, ""));
  }

  private SavedStack save() {
    SavedStack saved = backups.create(STACK, "asked", Progress.NONE);
    List<String> others =
        sample.grants().isEmpty()
            ? List.of()
            : List.of("the volume films", folder.resolve("media").toString());
    assertThat(backups.manifest(saved.id()).leftOut()).isEmpty();
    assertThat(backups.manifest(saved.id()).data())
        .extracting(Manifest.Data::shared)
        .filteredOn(place -> !place.isEmpty())
        .containsExactlyInAnyOrderElementsOf(others);
    return saved;
  }

  /** Lets a copy run beside it, which has the same data and changes none of these. */
  void restoreACopy() throws Exception {
    SavedStack saved = save();
    grant("trial");
    backups.restore(saved.id(), Optional.of("trial"), false, "ana", Progress.NONE);
    assertThat(found("trial")).isEqualTo(known);
    var unused =
        inside("trial", spot -> spot.others() ? ":" : "echo mine > %s".formatted(spot.file()));
    stacks.remove("trial", false, Progress.NONE);
  }

  /** Removes it with its data, and brings it back from the backup that was made before. */
  void removeAndRestore() {
    SavedStack saved = backups.beforeRemoval(STACK, Progress.NONE).orElseThrow();
    stacks.remove(STACK, false, Progress.NONE);
    grant(STACK);
    backups.restore(saved.id(), Optional.empty(), false, "ana", Progress.NONE);
  }

  /** Removes it without its data, and makes it anew on them. */
  void removeAndMakeAgain() throws Exception {
    SavedStack saved = save();
    stacks.remove(STACK, true, Progress.NONE);
    grant(STACK);
    backups.restore(saved.id(), Optional.empty(), true, "ana", Progress.NONE);
  }

  /** Ends the engine as a shutdown does, and with it every container, and starts all again. */
  void reboot() throws Exception {
    engine.close();
    dockerd.restart();
    comeBack();
  }

  /** Kills all at once. */
  void powerCut() throws Exception {
    engine.close();
    List<Long> pids = new ArrayList<>();
    for (String id : dockerd.docker("ps", "-q").split("\n", -1)) {
      if (!id.isEmpty()) {
        pids.add(Long.parseLong(dockerd.docker("inspect", "-f", "{{.State.Pid}}", id)));
      }
    }
    dockerd.killEngine();
    pids.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    dockerd.startEngine();
    comeBack();
  }

  /** Kills the engine somewhere within an update. */
  void killedInAnUpdate(Random random) throws Exception {
    version++;
    killedWithin(
        random,
        progress ->
            stacks.update(
                STACK,
                files(Optional.empty()),
                Optional.empty(),
                "ana",
                backups.saving(STACK, progress),
                progress));
  }

  /** Kills the engine somewhere within a restore: what was before holds, or what was saved. */
  void killedInARestore(Random random) throws Exception {
    Map<Spot, String> before = new TreeMap<>(known);
    SavedStack saved = save();
    write();
    Map<Spot, String> restored = new TreeMap<>(known);
    restored.replaceAll((spot, now) -> spot.others() ? now : before.getOrDefault(spot, ""));
    killedWithin(
        random, progress -> backups.restore(saved.id(), Optional.empty(), true, "ana", progress));
    Map<Spot, String> found = found(STACK);
    assertThat(found).isIn(known, restored);
    known.putAll(found);
  }

  private void killedWithin(Random random, Consumer<Progress> work) throws Exception {
    AtomicInteger left = new AtomicInteger(random.nextInt(14));
    List<Exception> failures = new ArrayList<>();
    Progress killing =
        (step, done, total) -> {
          if (left.getAndDecrement() == 0) {
            try {
              dockerd.killEngine();
            } catch (InterruptedException e) {
              failures.add(e);
            }
          }
        };
    try {
      work.accept(killing);
    } catch (EngineException | StackException | BackupException e) {
      assertThat(left.get()).as("reports until the engine was killed: %s", e).isNegative();
    }
    assertThat(failures).isEmpty();
    engine.close();
    if (left.get() < 0) {
      dockerd.startEngine();
    }
    comeBack();
  }

  private void comeBack() {
    open();
    backups.sweep();
    stacks.restore();
  }

  @Override
  public void close() throws IOException {
    engine.close();
    dockerd.close();
  }
}
