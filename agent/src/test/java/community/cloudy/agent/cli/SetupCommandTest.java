package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.invite.SharedSettings;
import community.cloudy.agent.setup.Answers;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.auth.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SetupCommandTest {
  @TempDir private Path folder;
  private Path file;
  private Path root;
  private Shell shell;

  @BeforeEach
  void makeMachine() throws IOException {
    file = folder.resolve("cloudy.yaml");
    root = Files.createDirectories(folder.resolve("root"));
    shell = new Shell(folder.resolve("no-agent"));
  }

  private int setup(String... more) {
    return shell.run(
        Stream.concat(
                Stream.of("setup", "--file", file.toString(), "--root", root.toString()),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private AgentConfig written() {
    return new ConfigFiles(Optional.of(file), List.of()).load();
  }

  @Test
  void asksAndWritesWhatTheAgentReads() {
    shell.types(
        """
        attic
        The "upper" village: #1
        10.1.2.4
        10.1.2.3:7946, 10.1.2.9
        n
        mesh
        none
        ldaps://ldap.example.org
        dc=example,dc=org
        cn=Puig family,dc=example,dc=org
        """);

    assertThat(setup()).as(shell.err()).isZero();

    AgentConfig config = written();
    assertThat(config.node().name()).contains("attic");
    assertThat(config.node().community()).isEqualTo("The \"upper\" village: #1");
    assertThat(config.gossip().bind()).hasToString("10.1.2.4:7946");
    assertThat(config.gossip().join()).containsExactly("10.1.2.3:7946", "10.1.2.9");
    assertThat(config.gossip().keys()).isEmpty();
    assertThat(config.discovery().mdns()).isFalse();
    assertThat(config.auth().ldap()).isPresent();
    assertThat(config.auth().roles().groups())
        .containsEntry(Role.GUEST, Set.of("cn=Puig family,dc=example,dc=org"))
        .containsEntry(Role.VIEWER, Set.of());
    assertThat(config.containers().engine()).isEmpty();
    assertThat(shell.out()).contains("Gossip key: a file, new or none: ", "Written: " + file);
  }

  @Test
  void asksNothingWithYes() throws IOException {
    assertThat(setup("--yes", "--name", "attic", "--community", "guifi")).as(shell.err()).isZero();

    AgentConfig config = written();
    assertThat(config.gossip().bind()).hasToString("0.0.0.0:7946");
    assertThat(config.gossip().keys()).hasSize(1);
    assertThat(config.discovery().mdns()).isTrue();
    assertThat(folder.resolve("gossip.key")).exists();
    assertThat(shell.out())
        .doesNotContain("[")
        .doesNotContain(Files.readString(folder.resolve("gossip.key")).strip());
  }

  @Test
  void joinsWithoutAKeyOnlyIfToldTo() throws IOException {
    assertThat(setup("--yes", "--join", "10.1.2.3")).isEqualTo(2);
    assertThat(shell.err()).contains("--key", "gossip key");

    assertThat(setup("--yes", "--join", "10.1.2.3", "--key", "none")).isZero();
    assertThat(written().gossip().keys()).isEmpty();
    assertThat(written().gossip().isClosed()).isFalse();
  }

  @Test
  void takesTheKeyOfAnEarlierTime() throws IOException {
    setup("--yes");
    byte[] key = Files.readAllBytes(folder.resolve("gossip.key"));

    assertThat(setup("--yes", "--force", "--join", "10.1.2.3")).isZero();
    assertThat(setup("--yes", "--force", "--key", "new")).isEqualTo(1);

    assertThat(folder.resolve("gossip.key")).hasBinaryContent(key);
    assertThat(written().gossip().keys()).hasSize(1);
  }

  @Test
  void neverReplacesUnasked() throws IOException {
    Files.writeString(file, "node: {name: cellar}\n");

    assertThat(setup("--yes")).isZero();
    assertThat(setup("--yes", "--name", "attic")).isEqualTo(1);
    shell.types("\n");
    assertThat(setup()).isEqualTo(1);

    assertThat(file).hasContent("node: {name: cellar}\n");
    assertThat(shell.err()).contains("--force");
  }

  @Test
  void keepsTheOldBesideTheNew() throws IOException {
    Files.writeString(file, "node: {name: cellar}\n");

    assertThat(setup("--yes", "--force", "--key", "none")).isZero();

    assertThat(folder.resolve("cloudy.yaml.old")).hasContent("node: {name: cellar}\n");
  }

  @Test
  void replacesWhatSetsNothing() throws IOException {
    Files.writeString(file, "# only\n\n  # comments\n");

    assertThat(setup("--yes", "--key", "none")).isZero();
  }

  @Test
  void leavesEverythingAsItWasIfAnAnswerCannotBe() throws IOException {
    Files.writeString(file, "# comments\n");

    assertThat(setup("--yes", "--key", "none", "--profile", "fast")).isEqualTo(2);

    assertThat(shell.err()).contains("gossip.profile must be one of");
    assertThat(file).hasContent("# comments\n");
    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files).doesNotContain(folder.resolve("cloudy.yaml.check"));
    }
  }

  @Test
  void givesTheEngineToNobodyWhoDidNotSaySo() throws IOException {
    Files.createDirectories(root.resolve("var/run"));
    Path socket = Files.createFile(root.resolve("var/run/docker.sock"));

    assertThat(setup("--yes", "--key", "none")).isZero();
    assertThat(written().containers().engine()).isEmpty();
    assertThat(setup("--yes", "--key", "none", "--force", "--engine", socket.toString())).isZero();
    assertThat(written().containers().engine()).contains(socket);
  }

  @Test
  void tellsWhatIsHere() throws IOException {
    Files.createDirectories(root.resolve("usr/bin"));
    Files.createDirectories(root.resolve("etc"));
    Path program = Files.createFile(root.resolve("usr/bin/syncthing"));
    assertThat(program.toFile().setExecutable(true)).isTrue();
    Files.createFile(root.resolve("etc/avahi-ps-serf.conf"));

    assertThat(setup("--yes", "--key", "none")).isZero();

    assertThat(shell.out())
        .contains("Found syncthing: " + program, "squid, named, ffmpeg, fping, docker-compose\n")
        .contains("cloudy migrate");
  }

  @Test
  void offersTheNameTheNodeHas() throws IOException {
    Path name = root.resolve("var/lib/cloudy/identity/node.name");
    Files.createDirectories(name.getParent());
    Files.writeString(name, "attic\n");

    assertThat(setup("--yes", "--key", "none")).isZero();
    assertThat(written().node().name()).contains("attic");
    assertThat(setup("--yes", "--force", "--key", "none", "--name", "cellar")).isZero();
    Files.writeString(name.resolveSibling("known-to"), "roof");
    assertThat(setup("--yes", "--force", "--key", "none", "--name", "loft")).isEqualTo(1);
    assertThat(shell.err()).contains("this node is known as attic to others, such as roof");
  }

  @Test
  void endsWhereNobodyAnswers() {
    assertThat(setup()).isEqualTo(2);

    assertThat(shell.err()).contains("No answer was given", "--yes");
    assertThat(file).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "--name, Cafè de la plaça, node.name must be, cafe-de-la-placa",
    "--bind, eth77, eth77 is neither an address, eth77:7946",
    "--bind, 10.1.2.3:70000, gossip.bind has port 70000, --bind",
    "--profile, fast, gossip.profile must be one of, mesh",
    "--key, /no/such/key, gossip.encrypt_key_file, no such file",
    "--ldap, ldap.example.org, auth.ldap.servers must be, ldaps://",
    "--ldap, ldaps://ldap.example.org, auth.ldap needs a base, --ldap-base",
    "--engine, docker.sock, containers.engine must be, unix://",
  })
  void refusesAnOptionWithItsNameAndTheReason(
      String option, String value, String reason, String hint) {
    assertThat(setup("--yes", option, value)).isEqualTo(2);

    assertThat(shell.err()).startsWith("--").contains(option, reason, hint);
    assertThat(folder).isDirectoryNotContaining(path -> path.toString().contains("gossip.key"));
    assertThat(file).doesNotExist();
  }

  @Test
  void takesTheSpellingsOfPeople() throws IOException {
    Path socket = Path.of("/run/docker.sock");
    assertThat(
            setup(
                "--yes",
                "--community",
                " Vall d'A\u0300ger ",
                "--bind",
                " 10.1.2.4 ",
                "--join",
                "10.1.2.3, 10.1.2.9",
                "--profile",
                "Mesh",
                "--key",
                "None",
                "--engine",
                "unix://" + socket))
        .as(shell.err())
        .isZero();

    AgentConfig config = written();
    assertThat(config.node().community()).isEqualTo("Vall d'Àger");
    assertThat(config.gossip().bind()).hasToString("10.1.2.4:7946");
    assertThat(config.gossip().join()).containsExactly("10.1.2.3", "10.1.2.9");
    assertThat(config.gossip().keys()).isEmpty();
    assertThat(config.containers().engine()).contains(socket);
  }

  @ParameterizedTest
  @CsvSource({
    "all, 0.0.0.0:7946",
    "ALL:5000, 0.0.0.0:5000",
    "fd00::1, [fd00::1]:7946",
    "[fd00::1]:5000, [fd00::1]:5000",
    "localhost, localhost:7946",
    "attic:7946, attic:7946",
  })
  void listensWhereItIsTold(String bind, String place) {
    assertThat(setup("--yes", "--key", "none", "--bind", bind)).as(shell.err()).isZero();
    assertThat(written().gossip().bind()).hasToString(place);
  }

  @Test
  void makesNoKeyBeforeAllIsAnswered() {
    shell.types("attic\n\n\n\n\n\nnew\nldap.example.org\n");

    assertThat(setup()).isEqualTo(2);

    assertThat(folder.resolve("gossip.key")).doesNotExist();
  }

  private void setUpInABrowser() throws IOException {
    FirstConfig config = FirstConfig.ofAgent(Files.writeString(file, "# Nothing.\n"));
    Files.createDirectories(folder.resolve("conf.d"));
    config.writeKey(FirstConfig.newKey());
    config.write(
        new Answers(
                    "attic",
                    "vall",
                    "0.0.0.0:7946",
                    List.of(),
                    true,
                    "lan",
                    "",
                    Optional.of(config.keyFile()),
                    List.of(),
                    "",
                    Optional.empty(),
                    Optional.empty())
                .yaml(SharedSettings.NONE)
            + "\napi:\n  listen: 127.0.0.1:7001\n");
  }

  @Test
  void theEngineAloneIsChangedAfterASetupInTheBrowser() throws IOException {
    setUpInABrowser();
    AgentConfig before = written();
    Path socket = folder.resolve("docker.sock");
    assertThat(setup("--yes", "--engine", socket.toString())).isEqualTo(1);
    assertThat(shell.err()).contains("systemctl start docker", "apt install docker.io");
    Files.createFile(socket);

    assertThat(setup("--yes", "--engine", socket.toString())).as(shell.err()).isZero();

    assertThat(written().containers().engine()).contains(socket);
    assertThat(written().gossip()).isEqualTo(before.gossip());
    assertThat(written().node()).isEqualTo(before.node());
    assertThat(folder.resolve("gossip.key")).doesNotExist();
    assertThat(setup("--engine", "none")).isZero();
    assertThat(written().containers().engine()).isEmpty();
  }

  @Test
  void aSetupInTheBrowserIsReplacedOnlyByForceAndKeepsItsKeyAndDashboard() throws IOException {
    setUpInABrowser();
    AgentConfig before = written();
    assertThat(setup("--yes", "--community", "poble")).isEqualTo(1);
    assertThat(shell.err()).contains("00-setup.yaml");

    assertThat(setup("--yes", "--community", "poble", "--force")).as(shell.err()).isZero();

    assertThat(written().node().community()).isEqualTo("poble");
    assertThat(written().gossip().keys()).isEqualTo(before.gossip().keys());
    assertThat(written().api().listen()).isEqualTo(before.api().listen());
  }

  @Test
  void changesNothingWhenForceOrEngineIsRepeated() {
    assertThat(setup("--yes", "--name", "attic")).isZero();
    assertThat(setup("--yes", "--force", "--name", "loft")).isZero();

    for (String line : List.of("--yes --force --name loft", "--engine none")) {
      shell = new Shell(folder.resolve("no-agent"));
      assertThat(setup(line.split(" "))).as(shell.err()).isZero();
      assertThat(shell.out()).contains("Already set up");
    }
    assertThat(folder.resolve("cloudy.yaml.old")).content().contains("attic");
  }

  @Test
  void canBeRepeatedAndNamesWhatDiffers() throws IOException {
    String line =
        "--yes --name attic --community poble --bind 127.0.0.1 --join 10.1.2.3,10.1.2.4 --no-mdns --profile MESH --key new --ldap ldaps://a.test --ldap-base dc=a --engine none";
    assertThat(setup(line.split(" "))).as(shell.err()).isZero();
    AgentConfig first = written();

    assertThat(setup(line.split(" "))).as(shell.err()).isZero();
    assertThat(
            setup(
                "--yes --name loft --community vall --bind all --join 10.1.2.3 --profile lan --key none --ldap ldaps://b.test --ldap-base dc=b --engine /run/e --invitation x"
                    .split(" ")))
        .isEqualTo(1);

    assertThat(shell.err())
        .contains(
            "--name, --community, --bind, --join, --profile, --key, --ldap, --ldap-base, --engine, --invitation");
    assertThat(written()).isEqualTo(first);
    assertThat(folder.resolve("cloudy.yaml.old")).doesNotExist();
  }
}
