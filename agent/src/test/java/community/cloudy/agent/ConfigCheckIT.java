package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.cli.Shell;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dconfig.seed} and {@code -Dconfig.trials} replay or enlarge the property test. */
@Timeout(1800)
final class ConfigCheckIT {
  @TempDir private Path folder;

  @Test
  void passesExactlyWhenTheAgentStartsAndServesEverything() throws Exception {
    List<String> command = new ArrayList<>();
    if ("root".equals(System.getProperty("user.name"))) {
      // Otherwise no file would be unreadable.
      command.addAll(List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all"));
    }
    command.addAll(
        List.of(
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+DisableExplicitGC",
            "-cp",
            System.getProperty("java.class.path"),
            ConfigTrials.class.getName(),
            folder.toString(),
            System.getProperty("config.seed", "1"),
            System.getProperty("config.trials", "100")));
    Path log = folder.resolve("log");
    int exit =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();

    String said = Files.readString(log);
    assertThat(exit).as(said.substring(Math.max(0, said.lastIndexOf("\nseed ")))).isZero();
    assertThat(said).contains("outcome served", "outcome partial", "outcome refused");
  }

  @Test
  void namesAModulesMissingProgramAndTakenPortButAllowsARestart() throws IOException {
    try (ServerSocket taken = new ServerSocket(0)) {
      String file =
          Files.writeString(
                  folder.resolve("cloudy.yaml"),
"""
node: {data: %1$s/state}
gossip: {bind: '127.0.0.1:0', advertise: 0.0.0.0}
api: {listen: , socket: %1$s/sock}
services:
  syncthing:
    enabled: true
    program: %1$s/absent
    port: %2$d
"""
                      .formatted(folder, taken.getLocalPort()))
              .toString();
      Shell shell = new Shell(folder.resolve("sock"));

      assertThat(shell.run("config", "check", "--config", file)).isEqualTo(2);
      assertThat(shell.err())
          .containsPattern("yaml:2:.*cannot connect to 0.0.0.0")
          .containsPattern("yaml:7:.*absent does not exist")
          .containsPattern("yaml:8:.*another program has");
      assertThat(shell.run("config", "check", "--for-restart", "--config", file)).isZero();
    }
  }

  @Test
  void rootLeavesTheAgentsDropInsToTheAgentsUser() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
    Files.writeString(
        folder.resolve("cloudy.yaml"),
        "{node: {data: %s/state}, gossip: {bind: '127.0.0.1:0'}, api: {listen: , socket: }}"
            .formatted(folder));
    // Another user may be unable to read the build's class path.
    Files.writeString(
        folder.resolve("classpath"), System.getProperty("java.class.path").replace(':', '\n'));
    new Bash(folder)
        .said(
            """
        mkdir -p lib conf.d state/auth
        n=0; while read -r entry || [ -n "$entry" ]; do cp -rL "$entry" lib/$((n++)).jar; done <classpath
        printf '%s\\n' :salt::::former:::: maria:1:LDAP:ACTIVE:viewer:20260101T000000Z:maria:::true >state/auth/accounts
        echo 'only root reads this' >secret
        chmod -R a+rX .; chmod 600 secret; chown -R nobody conf.d state
        """);
    Path dropIn =
        Files.writeString(
            folder.resolve("conf.d/50.yaml"),
            "{node: {data: %1$s/other}, auth: {admin_password_file: %1$s/secret}}"
                .formatted(folder));
    Files.setOwner(dropIn, Files.getOwner(folder.resolve("conf.d")));

    assertThat(asRoot("config check")).contains("could not be read from", "exit 2");
    assertThat(asRoot("doctor --api unix:" + folder + "/absent"))
        .contains("could not be read from");

    Files.delete(dropIn);
    assertThat(asRoot("config check")).contains("valid.", "lock out: maria", "exit 0");

    Files.setPosixFilePermissions(
        folder.resolve("lib"), PosixFilePermissions.fromString("rwx------"));
    assertThat(asRoot("config check")).contains("could not run as", "exit 2");
  }

  /** Fails if root's own process binds the files, which reads secrets and loads plugins. */
  private String asRoot(String command) throws Exception {
    String said =
        new Bash(folder)
            .said(
                "'%s/bin/java' -XX:TieredStopAtLevel=1 -Xlog:class+load:file=loaded -cp '%s/lib/*' %s %s --config cloudy.yaml 2>&1 && echo exit 0 || echo exit $?"
                    .formatted(
                        System.getProperty("java.home"), folder, Main.class.getName(), command));
    assertThat(
            Files.readString(folder.resolve("loaded"))
                .lines()
                .map(it -> it.split(" ", -1)[1])
                .filter(it -> it.endsWith(".ConfigFiles") || it.endsWith("config.Binding")))
        .as(said)
        .containsExactly("community.cloudy.agent.config.ConfigFiles");
    return said;
  }
}
