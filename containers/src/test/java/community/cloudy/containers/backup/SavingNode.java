package community.cloudy.containers.backup;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Settings;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Times;
import community.cloudy.gossip.serf.host.Exec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** An engine and what stands on it, with stand-ins for images. */
record SavingNode(Dockerd dockerd, Engine engine, Stacks stacks, Backups backups, Path saved)
    implements AutoCloseable {
  private static final AtomicLong SECOND = new AtomicLong();

  /** Never tells a second twice: backups are named by it, and a quick one takes less. */
  static final InstantSource CLOCK =
      () ->
          Instant.ofEpochSecond(
              SECOND.updateAndGet(last -> Math.max(last + 1, Instant.now().getEpochSecond())));

  /** Returns how a node keeps its backups in the repository. */
  static Keeping repository(Path folder) {
    return new Keeping(Optional.of(Form.REPOSITORY), folder.resolve("backups.key"), Keeping.RESTIC);
  }

  /**
   * Starts one that does so, on the shared engine; leaves the tests out where something is missing.
   */
  static SavingNode withRepository(Path folder) throws Exception {
    Keeping keeping = laid(folder);
    return on(Dockerd.shared(), folder, List.of(), keeping);
  }

  /** Lays an empty repository for a node in {@code folder}. */
  static Keeping laid(Path folder) throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    Keeping keeping = repository(folder);
    assumeTrue(Files.isExecutable(keeping.restic()), "needs restic");
    EmptyRepository.lay(folder.resolve("backups"), keeping.key());
    return keeping;
  }

  /** Starts one that keeps archives, on the shared engine. */
  static SavingNode withArchives(Path folder, String... images) throws Exception {
    return on(Dockerd.shared(), folder, List.of(images), Keeping.archives(folder));
  }

  static SavingNode start(Path folder, List<String> images) throws Exception {
    return start(folder, images, Keeping.archives(folder));
  }

  /** Starts one with an engine of its own. */
  static SavingNode start(Path folder, List<String> images, Keeping keeping) throws Exception {
    return on(
        Dockerd.start(Files.createDirectories(folder.resolve("engine"))), folder, images, keeping);
  }

  private static SavingNode on(Dockerd dockerd, Path folder, List<String> images, Keeping keeping)
      throws Exception {
    StandIns.load(dockerd, Files.createDirectories(folder.resolve("image")), images);
    Engine engine =
        Engine.at(EngineConfig.of(dockerd.host()), InstantSource.system(), new Random(1));
    Stacks stacks = stacks(folder, dockerd, engine);
    Path saved = folder.resolve("backups");
    Backups backups = new Backups(saved, keeping, engine, stacks, new DiskFloor(1), CLOCK);
    return new SavingNode(dockerd, engine, stacks, backups, saved);
  }

  /** Returns owner, mode, size and hash of all that is in a volume. */
  String content(String volume) throws IOException, InterruptedException {
    return inVolume(
        volume,
        "find . -exec stat -c '%n %f %u %g %h' {} + | sort;"
            + " find . -type f -exec sha256sum {} + | sort; readlink deep/out");
  }

  /** Runs a script in the folder of a volume. */
  String inVolume(String volume, String script) throws IOException, InterruptedException {
    return Exec.run("env", "-C", engine.volumes().inspect(volume).path(), "sh", "-ec", script);
  }

  /** Returns a stack of the stand-in, which fills a volume at /data. A network would cost time. */
  static StackFiles standIn(String mounts, String volumes) {
    return StackFiles.of(
        "services: {app: {image: '%s', network_mode: none, volumes: [%s]}}\nvolumes: {%s}\n"
            .formatted(StandIns.IMAGE, mounts, volumes));
  }

  /** Creates a stack whose one service writes nothing. */
  void createIdle(String name, String mounts, String volumes) {
    String compose =
        """
        services:
          app:
            image: %s
            network_mode: none
            entrypoint: [sh, -c, "trap 'exit 0' TERM; sleep 10000 & wait"]
            volumes: [%s]
        volumes: {%s}
        """
            .formatted(Dockerd.BUSYBOX, mounts, volumes);
    stacks.create(name, StackFiles.of(compose), "anna", Progress.NONE);
  }

  /** Runs Compose as somebody else would. */
  void compose(Path project, String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("env", "-C", project.toString(), "DOCKER_HOST=" + dockerd.host()));
    command.add("docker-compose");
    command.addAll(List.of(arguments));
    Exec.run(command);
  }

  private static Stacks stacks(Path folder, Dockerd dockerd, Engine engine) {
    return stacks(folder, dockerd, engine, "127.0.0.1");
  }

  static Stacks stacks(Path folder, Dockerd dockerd, Engine engine, String address) {
    Policy policy = new Policy(Settings.of(Settings.LIMITS, address, dockerd.socket()));
    return new Stacks(
        folder.resolve("stacks"),
        engine,
        policy,
        dockerd.compose(),
        InstantSource.system(),
        new Times(Duration.ofMinutes(1), Duration.ofMillis(500)));
  }

  /** Returns its stacks as the next agent finds them. */
  Stacks stacksAnew(Path folder) {
    return stacks(folder, dockerd, engine);
  }

  /** Returns a backup's data without what the containers wrote outside their mounts. */
  static List<Manifest.Data> mounts(Manifest manifest) {
    return manifest.data().stream().filter(it -> !ContainerFiles.isPart(it)).toList();
  }

  @Override
  public void close() throws IOException {
    engine.close();
    dockerd.close();
  }
}
