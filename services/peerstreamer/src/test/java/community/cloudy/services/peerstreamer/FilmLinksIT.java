package community.cloudy.services.peerstreamer;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FilmLinksIT {
  @TempDir private Path folder;

  private FilmLinks links;
  private Listener server;
  private String link;

  @BeforeEach
  void share() throws IOException {
    Files.writeString(folder.resolve("feast.mp4"), "0123456789");
    links = new FilmLinks(folder.resolve("links"), folder, new SecureRandom());
    links.share("feast.mp4");
    link = links.all().get("feast.mp4");
    server = Listener.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 2, links);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private HttpResponse<String> get(String path, String range) throws Exception {
    URI at = URI.create("http://127.0.0.1:" + server.port() + path);
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(at).header("Range", range).build(),
            HttpResponse.BodyHandlers.ofString());
  }

  @ParameterizedTest
  @CsvSource({
    "bytes=0-1, 206, 01, bytes 0-1/10",
    "bytes=7-, 206, 789, bytes 7-9/10",
    "bytes=-2, 206, 89, bytes 8-9/10",
    "bytes=8-99, 206, 89, bytes 8-9/10",
    "bytes=10-, 416, '', bytes */10",
    "pages=1, 200, 0123456789, ''"
  })
  void givesThePartThatIsAskedFor(String range, int status, String content, String told)
      throws Exception {
    HttpResponse<String> answer = get(link, range);

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).isEqualTo(content);
    assertThat(answer.headers().firstValue("Content-Range").orElse("")).isEqualTo(told);
  }

  @Test
  void aLinkStaysTheSameUntilItIsEnded() throws Exception {
    links.share("feast.mp4");
    assertThat(links.all()).containsOnly(Map.entry("feast.mp4", link));
    assertThat(get("/films/feast.mp4", "bytes=0-").statusCode()).isEqualTo(404);

    links.unshare("feast.mp4");
    assertThat(get(link, "bytes=0-").statusCode()).isEqualTo(404);
  }
}
