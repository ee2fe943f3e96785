package community.cloudy.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.api.ApiRig;
import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Zone files from the command line to a real named and back. */
@Timeout(180)
@Tag("bind")
final class DnsCommandIT {
  @TempDir private Path folder;
  private ApiRig rig;
  private Shell shell;

  @BeforeEach
  void start() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/sbin/named")), "needs named (package bind9)");
    String settings =
        "services: {bind: {enabled: true, listen: [127.0.0.1], recursion: false, dnssec: false,"
            + " user: %s, port: %d, control_port: %d, statistics_port: %d}}";
    rig =
        new ApiRig(
            Files.createDirectory(folder.resolve("node")),
            "",
            settings.formatted(
                System.getProperty("user.name"), Ports.free(), Ports.free(), Ports.free()));
    shell = new Shell(rig.socket());
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> shell.run("module") == 0 && shell.takeOut().contains("answers on port"));
  }

  @AfterEach
  void stop() {
    if (rig != null) {
      shell.run("module", "disable", "bind");
      rig.close();
    }
  }

  private String run(String... arguments) {
    assertThat(shell.run(arguments)).as(shell.err()).isZero();
    return shell.takeOut();
  }

  @Test
  void aZoneFileOfManyPiecesIsTakenInWithWhatItIncludes() throws IOException {
    StringBuilder zone =
        new StringBuilder("$TTL 60\n@ SOA ns1 h 7 1 2 3 4\n@ NS ns1\nns1 A 10.1.2.3\n");
    for (int i = 0; i < 3_000; i++) {
      zone.append("t%d TXT \"élan \\\"%d\\\" 😀\"%n".formatted(i, i));
    }
    zone.append("$INCLUDE more/part.zone\n$INCLUDE ../secret\n$INCLUDE /etc/hostname\n");
    Path file = Files.createDirectory(folder.resolve("zones")).resolve("db.mill.test");
    Files.writeString(file, zone);
    Files.writeString(folder.resolve("secret"), "secret A 10.1.2.4\n");
    Files.createDirectory(folder.resolve("zones/more"));
    Files.writeString(folder.resolve("zones/more/part.zone"), "part A 10.1.2.5\n");

    assertThat(run("dns", "import", file.toString()))
        .contains("mill.test: 3004 more records, 0 fewer.", "+ part.mill.test. 60 A 10.1.2.5")
        .contains("left out: db.mill.test:3006: ", "left out: db.mill.test:3007: ")
        .contains("Nothing has changed yet")
        .doesNotContain("10.1.2.4");
    assertThat(run("dns", "zones")).doesNotContain("mill.test");

    assertThat(run("dns", "import", file.toString(), "--yes")).contains("It is served.");
    assertThat(run("dns", "lookup", "t2999.mill.test", "TXT")).contains("\\\"2999\\\"");
    Files.writeString(folder.resolve("mill.test.zone"), run("dns", "export", "mill.test"));
    assertThat(run("dns", "import", folder.resolve("mill.test.zone").toString()))
        .contains("mill.test: 0 more records, 0 fewer.");

    int unused = shell.run("doctor", "--probe", "--subjects");
    assertThat(shell.takeOut())
        .containsPattern("zone mill.test +ok +\\d{4}-")
        .containsPattern("module bind +ok +\\d{4}-");
    run("dns", "forget", "mill.test");
    assertThat(run("dns", "zones")).doesNotContain("mill.test");
  }

  @Test
  void aFileWithoutAValidRecordLeavesTheZoneAsItIs() throws IOException {
    Path file = Files.writeString(folder.resolve("barn.test.zone"), "www 60 A 10.1.2.6\n");
    run("dns", "import", file.toString(), "--yes");

    for (String text :
        List.of(
            "",
            "; Transfer failed.\n",
            "www 60 A nowhere\n",
            "$ORIGIN shed.test.\nwww 60 A 10.1.2.7\n")) {
      Files.writeString(file, text);
      assertThat(shell.run("dns", "import", file.toString(), "--yes")).as(text).isNotZero();
      assertThat(shell.err()).contains("no valid record of the zone barn.test");
    }

    assertThat(run("dns", "lookup", "www.barn.test")).contains("10.1.2.6");
    run("dns", "forget", "barn.test");
  }

  @Test
  void saysThatThereIsNoSuchFile() {
    assertThat(shell.run("dns", "import", folder.resolve("nothing").toString())).isEqualTo(1);
    assertThat(shell.err()).contains("nothing: there is no such file.");
  }

  @Test
  void warnsOfAForgottenFinalDot() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("barn.test.zone"),
            """
            www.Barn.test 60 A 10.1.2.6
            shop CNAME www.barn.test
            good CNAME www.barn.test.
            oldbarn.test A 10.1.2.7
            note TXT "www.barn.test.barn.test."
            """);
    assertThat(run("dns", "import", file.toString()).lines().filter(it -> it.startsWith("warning")))
        .containsExactly(
            "warning: barn.test.zone:1: www.Barn.test has no final dot, so it means www.Barn.test.barn.test",
            "warning: barn.test.zone:2: www.barn.test has no final dot, so it means www.barn.test.barn.test");

    file =
        Files.writeString(folder.resolve("1.10.in-addr.arpa.zone"), "6.2 60 PTR www.barn.test\n");
    assertThat(run("dns", "import", file.toString())).contains("www.barn.test has no final dot");
  }
}
