package community.cloudy.services.squid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.squid.figures.Trial;
import community.cloudy.services.squid.settings.SquidSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner's own configuration with a real Squid; the examples are the manual's. */
final class IncludeIT {
  private final int port = Ports.free();
  private final Browser anybody = Browser.of(port);
  private final Browser maria = anybody.as("maria", "secret");
  @TempDir Path temporary;
  private Path file;
  private Origin origin;
  private TestContext context;
  private SquidInstance squid;

  @BeforeEach
  void begin() throws IOException {
    SquidFixture.needsSquid();
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root, to own the file");
    assumeTrue(Origin.address().isPresent(), "needs an address that is not loopback");
    origin = new Origin(Origin.address().orElseThrow());
    context = SquidFixture.context(temporary);
    context.people().add("maria", "secret", Set.of());
    file = temporary.resolve("own.conf");
  }

  @AfterEach
  void end() {
    if (squid != null) {
      squid.close();
    }
    if (context != null) {
      context.close();
      origin.close();
    }
  }

  private SquidSettings settings() throws IOException {
    return SquidFixture.settings(
        port,
        "{'who':{'networks':['127.0.0.0/8']},'destinations':{'own_ports':['80','%d'],'homes':true},'include':['%s']}"
            .formatted(origin.port(), file));
  }

  /** Starts with the manual's block that has this text, for names that lead to the origin. */
  private void startWith(String having) throws IOException {
    String address = Origin.address().orElseThrow();
    Path hosts =
        Files.writeString(
            temporary.resolve("hosts"), address + " updates.example news.example other.example\n");
    String example =
        Stream.of(Files.readString(Path.of("README.md")).split("```(text)?", -1))
            .filter(it -> it.contains(having))
            .findFirst()
            .orElseThrow()
            .replace("10.1.2.3 parent 3128", address + " parent " + origin.port());
    // As Notepad saves it.
    Files.writeString(file, "\ufeff" + ("hosts_file " + hosts + example).replace("\n", "\r\n"));
    squid = new SquidModule().start(settings(), context);
  }

  private String url(String host) {
    return "http://" + host + ":" + origin.port() + "/";
  }

  @Test
  void aSiteOpensWithoutALoginAndAFaultyFileChangesNothing() throws IOException {
    startWith("acl updates");
    assertThat(anybody.get(url("updates.example"))).isEqualTo(200);
    assertThat(anybody.get(url("other.example"))).isEqualTo(407);

    for (String faulty : List.of("", "http_acess allow all")) {
      Files.writeString(file, faulty);
      squid.reload(settings());
      assertThat(squid.issues()).singleElement().asString().contains("last good version");
      assertThat(anybody.get(url("updates.example"))).isEqualTo(200);
    }
    Files.delete(file);
    squid.stop();
    squid = new SquidModule().start(settings(), context);
    assertThat(anybody.get(url("updates.example"))).isEqualTo(200);

    Files.writeString(file, "http_access allow all");
    squid.reload(settings());
    assertThat(squid.issues()).isEmpty();
    await().ignoreExceptions().until(() -> anybody.get(origin.url("/")) == 200);
    assertThat(anybody.get("http://127.0.0.1:" + origin.port() + "/")).isEqualTo(403);
    assertThat(anybody.get("http://" + Origin.address().orElseThrow() + ":" + port + "/"))
        .isEqualTo(403);
  }

  @Test
  void aSiteIsNeverCachedAndAPageIsPurged() throws IOException {
    startWith("acl fresh");
    for (String host : List.of("news.example", "news.example", "other.example", "other.example")) {
      assertThat(maria.get(url(host))).isEqualTo(200);
    }
    assertThat(origin.asked()).isEqualTo(3);

    assertThat(anybody.purge(url("other.example"))).isEqualTo(200);
    assertThat(maria.get(url("other.example"))).isEqualTo(200);
    assertThat(origin.asked()).isEqualTo(4);
  }

  @Test
  void downloadsAreBlockedByNameAndByType() throws IOException {
    startWith("acl programs");

    assertThat(maria.get(origin.url("/setup.EXE"))).isEqualTo(302);
    assertThat(maria.get(origin.url("/setup.html"))).isEqualTo(200);
    assertThat(Trial.of(port, origin.url("/film"), Optional.of("maria:secret")).rule())
        .contains("include");
  }

  @Test
  void aParentIsGivenByItsAddress() throws IOException {
    startWith("cache_peer");

    // Nothing listens at that port: only the parent can answer.
    assertThat(maria.get("http://other.example/")).isEqualTo(200);
  }

  @Test
  void aFileThatOthersCanWriteIsRefused() throws IOException {
    Files.writeString(file, "http_access allow all");
    for (Path open : List.of(file, temporary)) {
      var before = Files.getPosixFilePermissions(open);
      Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxr-x"));
      assertThatThrownBy(() -> new SquidModule().start(settings(), context))
          .hasMessageContaining(open + " must belong to root");
      Files.setPosixFilePermissions(open, before);
    }
    Files.setAttribute(file, "unix:uid", 1234);
    assertThat(new SquidModule().check(settings())).singleElement().asString().contains("root");
  }
}
