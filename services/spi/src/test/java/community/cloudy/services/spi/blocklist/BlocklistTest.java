package community.cloudy.services.spi.blocklist;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.services.spi.render.Rights;
import community.cloudy.services.spi.web.Source;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BlocklistTest {
  @TempDir Path folder;
  private Instant now = Instant.parse("2026-03-02T12:00:00Z");
  private volatile String served = "a.example";

  private Blocklist open(String source) {
    return new Blocklist(
        new Source(source),
        folder.resolve("kept"),
        new BlocklistFormat(".acl", "", it -> "." + it + "\n"),
        new Rights(Optional.empty()),
        () -> now);
  }

  private List<String> after(Duration time, Blocklist list) throws IOException {
    now = now.plus(time);
    list.refreshIfDue();
    return Files.readAllLines(list.inUse().orElseThrow().file());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void readsEachFormAndDropsCoveredNames(Charset charset) throws IOException {
    String text =
        """
        \ufeff# hosts
        127.0.0.1 localhost localhost.localdomain
        fe80::1%lo0 localhost
        0.0.0.0 0.0.0.0
        0.0.0.0\tx.ads.example Ads.example. # two
        \u00a00.0.0.0\u00a0b-ads.example\u00a0# from a web page
        *.càmping.example
        ! adblock
        ||track.example^
        ||spy.example^$important
        news.example##.banner
        @@||good.example^
        "/etc/passwd"
        """;
    Blocklist list =
        open(
            Files.writeString(folder.resolve("l"), text.replace("\n", "\r\n"), charset).toString());
    assertThat(after(Duration.ZERO, list))
        .containsExactlyInAnyOrder(
            ".ads.example",
            ".b-ads.example",
            ".xn--cmping-ita.example",
            ".track.example",
            ".spy.example");
    assertThat(list.inUse().orElseThrow().skipped()).isEqualTo(3);
  }

  @Test
  void fetchesEachDayAndSoonerAfterAFailure() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          try (call) {
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().write(served.getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/list?key=s3cret";
      Blocklist list = open(url);
      assertThat(after(Duration.ZERO, list)).containsExactly(".a.example");
      served = "b.example";
      assertThat(after(Duration.ofHours(1), list)).containsExactly(".a.example");
      served = "";
      assertThat(after(Duration.ofDays(1), list)).containsExactly(".a.example");
      assertThat(list.issue().toString()).contains("25 h old").doesNotContain("s3cret");
      served = "b.example";
      assertThat(after(Duration.ofMinutes(10), list)).containsExactly(".b.example");
      assertThat(list.issue()).isEmpty();

      served =
          IntStream.range(0, 200).mapToObj(i -> i + ".example\n").collect(Collectors.joining());
      assertThat(after(Duration.ofDays(1), list)).hasSize(200);
      served = "# discontinued\nplaceholder.example";
      assertThat(after(Duration.ofDays(1), list)).hasSize(200);
      assertThat(list.issue().toString()).contains("shrunk from 200 names to 1");

      Files.writeString(open(url).inUse().orElseThrow().file(), ".example");
      assertThat(open(url).inUse()).as("a damaged copy").isEmpty();
    } finally {
      server.stop(0);
    }
  }
}
