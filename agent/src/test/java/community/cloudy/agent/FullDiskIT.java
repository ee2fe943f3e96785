package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.people.People;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.containers.process.Command;
import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole node whose state is on a disk that takes nothing any more. */
final class FullDiskIT {
  private static final Person ROOT = new Person("root", "root", Role.ADMIN, Person.Means.SOCKET);

  @TempDir private Path folder;
  private Path state;

  @BeforeEach
  void mount() throws IOException {
    Namespaces.needed();
    state = Files.createDirectory(folder.resolve("state"));
    Command.Result mounted = shell("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", "state");
    assumeTrue(mounted.succeeded(), "needs tmpfs: " + mounted.errors());
  }

  @AfterEach
  void unmount() throws IOException {
    shell("umount", "-l", "state");
  }

  private Command.Result shell(String... argv) throws IOException {
    return Command.run(
        List.of(argv), Map.of("PATH", "/usr/bin:/bin"), folder, Duration.ofSeconds(10), 1000);
  }

  private Agent start() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cloudy.yaml"),
            """
            node: {name: attic, data: %1$s/state}
            gossip: {bind: 127.0.0.1:%2$d, join: []}
            discovery: {mdns: false}
            api: {listen: , socket: %1$s/sock}
            containers: {engine: "unix://%1$s/no-engine"}
            """
                .formatted(folder, Ports.free()));
    ConfigFiles files = new ConfigFiles(Optional.of(file), List.of());
    AgentConfig config = files.load();
    return Agent.start("1", files, config, Foreground.serf("1", config));
  }

  private Path fill() throws IOException {
    Path ballast = state.resolve("ballast");
    try (OutputStream out = Files.newOutputStream(ballast)) {
      byte[] block = new byte[4096];
      while (true) {
        out.write(block);
      }
    } catch (IOException e) {
      return ballast;
    }
  }

  @Test
  void startsAnswersAndGoesOnOnceThereIsRoom() throws Exception {
    Secret token;
    Path ballast;
    try (Agent agent = start()) {
      People people = agent.people();
      token = people.tokens().create(ROOT, "backup", Role.VIEWER, Optional.empty());
      ballast = fill();
      assertThatThrownBy(() -> people.tokens().revoke("root", "backup"))
          .isInstanceOf(AuthException.class)
          .hasMessageContaining("No space left");
      assertThat(people.tokens().list()).hasSize(1);
    }

    try (Agent agent = start()) {
      assertThat(agent.isWell()).isTrue();
      assertThat(agent.people().tokens().verify(token)).isPresent();
      Files.delete(ballast);
      agent.people().tokens().revoke("root", "backup");
    }

    try (Agent agent = start()) {
      assertThat(agent.people().tokens().verify(token)).isEmpty();
    }
  }

  @Test
  void startsWhereNothingCanBeWritten() throws Exception {
    start().close();
    assertThat(shell("mount", "-o", "remount,ro", "state").succeeded()).isTrue();

    try (Agent agent = start()) {
      assertThat(agent.isWell()).isTrue();
    }
  }
}
