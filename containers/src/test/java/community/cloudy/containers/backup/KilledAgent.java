package community.cloudy.containers.backup;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Settings;
import community.cloudy.containers.stacks.Compose;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Times;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

/** Does one operation and dies at a step. */
final class KilledAgent {
  static final int KILLED = 9;

  private KilledAgent() {}

  /** An app with two volumes, which first runs {@code script}. */
  static StackFiles app(String script) {
    return app(script, "network_mode: none");
  }

  static StackFiles app(String script, String network) {
    return StackFiles.of(
        """
        services:
          app:
            image: %s
            restart: always
            entrypoint: [sh, -c, "%s; trap 'exit 0' TERM; sleep 10000 & wait"]
            healthcheck: {test: [CMD, test, '!', -e, /a/migrated], interval: 3s, retries: 1}
            # Compose 2 takes "a:/a" for a path of Windows.
            volumes: [{type: volume, source: a, target: /a}, {type: volume, source: b, target: /b}]
            %s
        volumes: {a: {}, b: {}}
        """
            .formatted(Dockerd.BUSYBOX, script, network));
  }

  static Stacks stacks(
      Path folder, Path socket, Engine engine, Supplier<Optional<Compose>> compose) {
    return new Stacks(
        folder.resolve("stacks"),
        engine,
        new Policy(Settings.of(Settings.LIMITS, "127.0.0.1", socket)),
        compose,
        InstantSource.system(),
        new Times(Duration.ofMinutes(1), Duration.ofMillis(300)));
  }

  static Backups backups(Path folder, Engine engine, Stacks stacks) {
    Keeping keeping =
        new Keeping(Optional.of(Form.REPOSITORY), folder.resolve("key"), Keeping.RESTIC);
    return new Backups(
        folder.resolve("backups"),
        keeping,
        engine,
        stacks,
        new DiskFloor(1),
        InstantSource.system());
  }

  /** Takes the node's folder, Docker's socket, the operation and the step. */
  public static void main(String[] arguments) {
    Path folder = Path.of(arguments[0]);
    Engine engine =
        Engine.at(EngineConfig.of("unix://" + arguments[1]), InstantSource.system(), new Random(1));
    Path socket = Path.of(arguments[1]);
    Stacks stacks = stacks(folder, socket, engine, Compose.finder(socket, folder));
    Backups backups = backups(folder, engine, stacks);
    Progress dying =
        (step, done, total) -> {
          if (step.equals(arguments[3])) {
            Runtime.getRuntime().halt(KILLED);
          }
        };
    switch (arguments[2]) {
      case "update" ->
          stacks.update(
              "app",
              app("touch /a/migrated"),
              Optional.empty(),
              "ana",
              backups.saving("app", dying),
              dying);
      case "backup" -> backups.create("app", "asked", dying);
      default -> backups.restore(backups.list().get(0).id(), Optional.empty(), true, "ana", dying);
    }
    engine.close();
  }
}
