package community.cloudy.services.peerstreamer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SourceTest {
  @Test
  void takesFilesDevicesAndUrls() {
    for (String text :
        List.of(
            "rtsp://10.1.2.3/live",
            "http://cam.example:8080/video.ts?size=2",
            "https://cam.example/live/index.m3u8",
            "udp://239.1.2.3:5000",
            "device:/dev/video0",
            "browser:video/webm;codecs=h264,opus")) {
      assertThat(new Source(text).text()).isEqualTo(text);
    }
    assertThat(new Source("file:///srv/My film.ts").path()).isEqualTo(Path.of("/srv/My film.ts"));
    assertThat(new Source("file:/srv/../etc/x").path()).isEqualTo(Path.of("/etc/x"));
  }

  @Test
  void anInputTakesVideoOnlyFromKnownSenders() {
    for (String open :
        List.of(
            "udp://239.1.2.3:5000",
            "udp://0.0.0.0:5000",
            "srt://0.0.0.0:9000",
            "srt://10.1.2.3:9000?mode=listener",
            "srt://0.0.0.0:9000?passphrase=abc123",
            "srt://10.1.2.3:9000?passphrase=" + "x".repeat(80))) {
      assertThatThrownBy(new Source(open)::requireKnownSenders)
          .as(open)
          .hasMessageContaining("Publish it");
    }
    for (String closed :
        List.of(
            "srt://10.1.2.3:9000",
            "srt://0.0.0.0:9000?latency=5&passphrase=0123456789",
            "udp://0.0.0.0:5000?sources=10.1.2.3,fd00::3")) {
      assertThat(new Source(closed).requireKnownSenders().url()).startsWith(closed);
    }
    assertThat(new Source("udp://127.0.0.1:5000").requireKnownSenders().url())
        .contains("localaddr=127.0.0.1");
  }

  @Test
  void hidesAPasswordInThePath() {
    for (String path :
        List.of("user=admin&password=x&channel=1", "user=admin_pwd=x_stream=0.sdp")) {
      assertThat(new Source("rtsp://10.1.2.3/" + path).shown()).isEqualTo("rtsp://10.1.2.3/***");
    }
    assertThat(new Source("https://cam.example/id=7/index.m3u8").isSecret()).isFalse();
  }

  @Test
  void refusesWhatAProgramCouldTakeForSomethingElse() {
    for (String text :
        List.of(
            "-i /etc/passwd",
            "concat:/etc/passwd|/etc/group",
            "ftp://host/x",
            "rtmp://0.0.0.0/live/long-enough",
            "rtmp://0.0.0.0:1935/live",
            "rtmp://0.0.0.0:1935/live/short",
            "rtmp://me:word@0.0.0.0:1935/live/long-enough",
            "srt://host",
            "pipe:0",
            "lavfi:testsrc",
            "file:etc/passwd",
            "file:-x",
            "/srv/film.ts",
            "http:///x",
            "http://host/it's",
            "http://host/a b",
            "http://host:70000/",
            "http://host/x#y",
            "rtsp://höst/x",
            "udp://239.1.2.3",
            "udp://239.1.2.3:5000?sources=1.2.3.4&reuse=1",
            "http://host/\nfile /etc/passwd",
            "browser:text/html",
            "browser:video/webm;codecs=h264 -i /etc/passwd",
            "http://host/" + "x".repeat(1020))) {
      assertThatThrownBy(() -> new Source(text))
          .as(text)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("must ");
    }
  }

  @Test
  void showsNeitherLoginNorQuery() {
    assertThat(new Source("rtsp://eye:s3cret@cam:554/a?token=t0ken"))
        .hasToString("rtsp://***@cam:554/a?***");
    assertThatThrownBy(() -> new Source("rtsp://eye:s3cret@cam/a b"))
        .message()
        .doesNotContain("s3cret");
    assertThat(new Source("http://cam/live").isSecret()).isFalse();
  }

  @Test
  void takesAPasswordAsItIsWrittenOrEscaped() {
    String escaped = "rtsp://eye:P%40ss%231%2F%27%20@cam:554/live";
    assertThat(Source.typed("rtsp://eye:P@ss#1/' @cam:554/live").text()).isEqualTo(escaped);
    assertThat(Source.typed(escaped).text()).isEqualTo(escaped);
    assertThat(Source.typed("http://eye:a@b@cam/x")).hasToString("http://***@cam/x");
    assertThat(Source.typed("http://cam:80/a@b").text()).isEqualTo("http://cam:80/a@b");
  }
}
