package community.cloudy.containers.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Images of a real engine go when they were fetched and nothing has needed them for long. */
final class UnusedImagesIT {
  private static final String BEFORE = "127.0.0.1:5000/cloudy/before:1";
  private static final String LATER = "127.0.0.1:5000/cloudy/later:1";
  private static final String NAMED = "127.0.0.1:5000/cloudy/named:1";
  private static final Duration MONTH = Duration.ofDays(30);

  @TempDir Path folder;

  @Test
  void keepsWhatAStackNeedsAndWhatIsNowhereElse() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    AtomicLong nanos = new AtomicLong();
    try (Dockerd dockerd = Dockerd.start(Files.createDirectory(folder.resolve("engine")));
        Engine engine =
            Engine.at(EngineConfig.of(dockerd.host()), InstantSource.system(), new Random(1))) {
      for (String image : new String[] {BEFORE, LATER, NAMED}) {
        publishOld(dockerd, image);
      }
      dockerd.docker("import", folder.resolve("engine/busybox.tar").toString(), "built:1");
      dockerd.docker("tag", "built:1", "127.0.0.1:5000/cloudy/shared:1");
      dockerd.docker("push", "-q", "127.0.0.1:5000/cloudy/shared:1");
      dockerd.docker("volume", "create", "seeds");
      dockerd.docker("rmi", Dockerd.BUSYBOX);
      dockerd.docker("pull", "-q", Dockerd.BUSYBOX);
      dockerd.docker("pull", "-q", BEFORE);
      Stacks stacks = stacks(dockerd, engine);
      String compose = "services: {a: {image: %s, entrypoint: [sleep, '9']}}";
      StackFiles files = StackFiles.of(compose.formatted(Dockerd.BUSYBOX));
      stacks.create("idle", files, "ana", Progress.NONE);
      stacks.down("idle", Progress.NONE);
      // As an earlier release left it.
      Path pins = folder.resolve("stacks/.state/idle/versions/000001/images.json");
      Files.delete(pins);

      Path file = folder.resolve("images.json");
      try (UnusedImages images =
          new UnusedImages(engine, stacks, file, Optional.empty(), nanos::get)) {
        known(dockerd, file, BEFORE);
        dockerd.docker("pull", "-q", LATER);
        dockerd.docker("pull", "-q", NAMED);
        dockerd.docker("tag", NAMED, "ours:1");
        known(dockerd, file, LATER);
        known(dockerd, file, NAMED);
        assertThat(pins).content().contains(Dockerd.BUSYBOX);
        assertThat(images.prune(MONTH).images()).as("made long ago, fetched now").isEmpty();

        nanos.addAndGet(MONTH.toNanos());
        assertThat(images.prune(MONTH).images()).containsExactlyInAnyOrder(BEFORE, LATER);

        stacks.remove("idle", false, Progress.NONE);
        assertThat(images.prune(MONTH).images()).as("needed until now").isEmpty();
        assertThat(images.prune(Duration.ZERO).images()).containsExactly(Dockerd.BUSYBOX);
        assertThat(dockerd.docker("images", "--format", "{{.Repository}}:{{.Tag}}").split("\n"))
            .containsExactlyInAnyOrder(
                "built:1", "127.0.0.1:5000/cloudy/shared:1", "ours:1", NAMED);
        assertThat(dockerd.docker("volume", "ls", "-q")).isEqualTo("seeds");
      }
    }
  }

  private static void known(Dockerd dockerd, Path file, String image) throws Exception {
    String id = dockerd.docker("inspect", "-f", "{{.Id}}", image);
    await(image + " is known to be fetched")
        .atMost(Duration.ofSeconds(60))
        .until(() -> Files.exists(file) && Files.readString(file).contains(id));
  }

  /** Gives the registry an image that was made in 2001. */
  private void publishOld(Dockerd dockerd, String name) throws Exception {
    Path made = Files.createTempDirectory(folder, "old");
    Files.writeString(made.resolve("name"), name);
    Exec.run("tar", "-C", made.toString(), "-cf", made + "/layer.tar", "name");
    String layer = Exec.run("sha256sum", made + "/layer.tar").substring(0, 64);
    Files.writeString(
        made.resolve("config.json"),
        """
        {"architecture": "amd64", "os": "linux", "created": "2001-01-01T00:00:00Z",
         "config": {"Cmd": ["true"]}, "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}
        """
            .formatted(layer));
    Files.writeString(
        made.resolve("manifest.json"),
        "[{\"Config\": \"config.json\", \"RepoTags\": [\"%s\"], \"Layers\": [\"layer.tar\"]}]"
            .formatted(name));
    Exec.run("tar", "-C", made.toString(), "-cf", made + ".tar", ".");
    dockerd.docker("load", "-q", "-i", made + ".tar");
    dockerd.docker("push", "-q", name);
    dockerd.docker("rmi", name);
  }

  private Stacks stacks(Dockerd dockerd, Engine engine) {
    return new Stacks(
        folder.resolve("stacks"),
        engine,
        new Policy(Settings.of(Settings.LIMITS, "127.0.0.1", dockerd.socket())),
        dockerd.compose(),
        InstantSource.system(),
        new Times(Duration.ofMinutes(1), Duration.ofMillis(500)));
  }
}
