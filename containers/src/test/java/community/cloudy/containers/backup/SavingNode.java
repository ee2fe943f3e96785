package community.cloudy.containers.backup;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Exec;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Settings;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Times;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** An engine of its own and what stands on it, with stand-ins for images. */
record SavingNode(Dockerd dockerd, Engine engine, Stacks stacks, Backups backups, Path saved)
    implements AutoCloseable {
  /** Returns how a node keeps its backups in the repository. */
  static Keeping repository(Path folder) {
    Path restic = Path.of(System.getProperty("cloudy.restic", Keeping.RESTIC.toString()));
    return new Keeping(Optional.of(Form.REPOSITORY), folder.resolve("backups.key"), restic);
  }

  /** Starts one that does so; leaves the tests out where something is missing. */
  static SavingNode withRepository(Path folder) throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    Keeping keeping = repository(folder);
    assumeTrue(Files.isExecutable(keeping.restic()), "needs restic");
    return start(folder, List.of(), keeping);
  }

  static SavingNode start(Path folder, List<String> images) throws Exception {
    return start(folder, images, Keeping.archives(folder));
  }

  static SavingNode start(Path folder, List<String> images, Keeping keeping) throws Exception {
    Dockerd dockerd = Dockerd.start(Files.createDirectories(folder.resolve("engine")));
    StandIns.load(dockerd, Files.createDirectories(folder.resolve("image")), images);
    InstantSource clock = InstantSource.system();
    Engine engine = Engine.at(EngineConfig.of(dockerd.host()), clock, new Random(1));
    Stacks stacks = stacks(folder, dockerd, engine);
    Path saved = folder.resolve("backups");
    Backups backups = new Backups(saved, keeping, engine, stacks, new DiskFloor(1), clock);
    return new SavingNode(dockerd, engine, stacks, backups, saved);
  }

  /** Returns owner, mode, size and hash of all that is in a volume. */
  String content(String volume) throws IOException, InterruptedException {
    return dockerd.docker(
        "run",
        "--rm",
        "--network=none",
        "-v",
        volume + ":/v",
        "stand-in:1",
        "sh",
        "-c",
        "cd /v; find . | sort | while read -r f; do stat -c '%n %f %u %g %h' \"$f\";"
            + " test -f \"$f\" && sha256sum \"$f\"; done; readlink deep/out");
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

  @Override
  public void close() throws IOException {
    engine.close();
    dockerd.close();
  }
}
