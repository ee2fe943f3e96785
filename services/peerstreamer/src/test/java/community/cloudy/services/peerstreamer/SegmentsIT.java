package community.cloudy.services.peerstreamer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.containers.process.Command;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.peerstreamer.segments.Playlist;
import community.cloudy.services.spi.BreaksSubject;
import community.cloudy.services.spi.Reported;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.StopsProbe;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.TestCatalogue;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes on loopback that have ffmpeg and nothing else. */
@Timeout(180)
final class SegmentsIT {
  private static final Path FFMPEG = Path.of("/usr/bin/ffmpeg");
  private static final int PORTS = 24_000;
  private static final int PIECE = 45_000;

  @TempDir private static Path shared;
  @TempDir private Path temp;
  private final TestCatalogue catalogue = new TestCatalogue();
  private final List<Node> nodes = new ArrayList<>();
  private Node attic;

  @BeforeEach
  void start() throws IOException {
    assumeTrue(Files.isExecutable(FFMPEG), "needs ffmpeg");
    attic = node("attic");
  }

  private Node node(String name) throws IOException {
    return node(name, "20s");
  }

  private Node node(String name, String idle) throws IOException {
    return node(name, idle, FFMPEG);
  }

  private Node node(String name, String idle, Path ffmpeg) throws IOException {
    int ports = PORTS + 100 * nodes.size();
    String settings =
        ", 'program': '/nowhere', 'port': %d, 'copies': 1, 'idle_timeout': '%s', 'ffmpeg': '%s'"
            .formatted(ports + 99, idle, ffmpeg);
    Node node = new Node(name, ports, temp.resolve(name), RunMode.PROCESS, catalogue, settings);
    nodes.add(node);
    return node;
  }

  @AfterEach
  void stop() {
    nodes.forEach(Node::close);
  }

  /** Makes a film of 8 s, and returns what the other words make of it. */
  private Path film(String name, String words) throws Exception {
    Path film = attic.media().resolve(name);
    List<String> command = new ArrayList<>(List.of(FFMPEG.toString(), "-v", "error", "-y"));
    command.addAll(List.of(words.split(" ", -1)));
    command.add(film.toString());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return film;
  }

  private static String picture(String size) {
    return "-f lavfi -i testsrc2=size=" + size + ":rate=25 -f lavfi -i sine=440 -t 8 ";
  }

  private Path film() throws Exception {
    Path once = shared.resolve("film.mp4");
    if (!Files.exists(once)) {
      Files.move(
          film(
              "film.mp4",
              picture("320x240") + "-c:v libx264 -pix_fmt yuv420p -g 25 -b:v 300k -c:a aac"),
          once);
    }
    return Files.copy(once, attic.media().resolve("film.mp4"));
  }

  private void publish(String id, Path film) throws IOException {
    attic.post("/publish", "{'channel': '%s', 'source': 'file:%s'}".formatted(id, film));
  }

  private void announce() {
    List<Service> all = new ArrayList<>();
    nodes.forEach(node -> all.addAll(node.announced()));
    catalogue.set(all);
  }

  private static void awaitSubject(Node node, Optional<Health.State> state) {
    await().until(() -> Reported.state(node.peerstreamer(), "channel garden"), state::equals);
  }

  @Test
  @StopsProbe(Subject.Kind.CHANNEL)
  void aChannelWhoseThreadHasEndedDoesNotStayOk() throws Exception {
    publish("garden", film());
    attic.awaitState("garden", "flowing");
    awaitSubject(attic, Optional.of(Health.State.OK));

    attic.peerstreamer().channel("garden").run().close();

    Reported.awaitExpiry(attic.context(), attic.peerstreamer(), "channel garden");
    assertThat(attic.peerstreamer().status().health().state()).isEqualTo(Health.State.UNKNOWN);
  }

  private static void awaitEvidence(Node node, String words) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(node.get("garden").path("evidence").asText()).contains(words));
  }

  @Test
  @Tag("own-jvm")
  @Tag("every-day")
  void whoeverWatchesHandsOnAndIsReplacedWhenItLeaves() throws Exception {
    publish("garden", film());
    attic.awaitState("garden", "flowing");
    assertThat(attic.announced()).extracting(Service::id).containsExactly("video-garden");
    announce();
    Node cellar = node("cellar");
    Node roof = node("roof");
    Node shed = node("shed");
    for (Node node : List.of(cellar, roof, shed)) {
      node.post("/join", "{'node': 'attic'}");
      node.awaitState("garden", "flowing");
      assertThat(node.announced()).isEmpty();
    }
    awaitEvidence(cellar, "from attic, sent to 1 nodes");
    awaitEvidence(roof, "from cellar, sent to 1 nodes");
    awaitEvidence(shed, "from roof");
    String playlist = new String(shed.hls("garden", "index.m3u8").content(), UTF_8);
    String name = playlist.lines().filter(line -> line.endsWith(".ts")).findFirst().orElseThrow();
    assertThat(shed.hls("garden", name).content())
        .isEqualTo(Files.readAllBytes(attic.channel("garden").resolve(name)));

    cellar.delete("garden");
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(List.of(roof, shed))
                    .extracting(node -> node.get("garden").path("evidence").asText())
                    .anyMatch(evidence -> evidence.contains("from attic"))
                    .anyMatch(evidence -> evidence.matches(".*from (roof|shed).*")));
    assertThat(roof.get("garden").path("restarts").asInt()).isZero();
    attic.delete("garden");
    announce();
    shed.awaitState("garden", "waiting");
  }

  @ParameterizedTest
  @CsvSource({
    "vp8.webm, -c:v libvpx -deadline realtime -cpu-used 8 -b:v 300k -c:a libvorbis, its video is vp8",
    "old.avi, -c:v mpeg4 -c:a libmp3lame, its video is mpeg4",
    "fine.mp4, -c:v libx264 -preset superfast -pix_fmt yuv444p -c:a aac, its colours are yuv444p",
  })
  void whatBrowsersCannotShowIsConverted(String name, String codecs, String why) throws Exception {
    publish("garden", film(name, picture("320x240") + codecs));
    attic.awaitState("garden", "flowing");
    assertThat(attic.get("garden").path("evidence").asText())
        .contains("transcoded, because " + why);
    assertThat(streams()).contains("codec_name=h264", "pix_fmt=yuv420p", "codec_name=aac");
  }

  private String streams() throws Exception {
    Path segment = new Hls(attic.channel("garden")).latest().orElseThrow();
    Process process =
        new ProcessBuilder("ffprobe", "-v", "error", "-show_streams", segment.toString()).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }

  /** Writes the first track's matrix, because no option does that in both ffmpeg 5 and 7. */
  private static Path turned(Path film) throws IOException {
    byte[] bytes = Files.readAllBytes(film);
    String text = new String(bytes, ISO_8859_1);
    int matrix = text.indexOf("tkhd", text.lastIndexOf("moov")) + 44;
    int one = 1 << 16;
    ByteBuffer.wrap(bytes).position(matrix).asIntBuffer().put(new int[] {0, one, 0, -one, 0});
    return Files.write(film.resolveSibling("turned.mp4"), bytes);
  }

  @Test
  void aTurnedPictureIsTurnedUprightAndAFilmThatWasReplacedIsReadAnew() throws Exception {
    Path flat = film();
    Path turned = turned(flat);
    publish("garden", flat);
    attic.awaitState("garden", "flowing");
    assertThat(streams()).contains("width=320");
    Files.move(turned, flat, StandardCopyOption.REPLACE_EXISTING);
    awaitEvidence(attic, "its video is rotated");
    attic.awaitState("garden", "flowing");
    assertThat(streams()).contains("width=240");
  }

  private static Process send(Path film, String place) throws IOException {
    String command = FFMPEG + " -v error -re -stream_loop -1 -i %s -c copy -f mpegts %s";
    return new ProcessBuilder(command.formatted(film, place).split(" ", -1)).start();
  }

  @Test
  @BreaksSubject(Subject.Kind.CHANNEL)
  void playersWaitForASenderThatIsAway() throws Exception {
    Path film = film();
    Node cellar = node("cellar", "15s"); // ffmpeg alone takes five to know a stream.
    String place = "udp://127.0.0.1:" + (PORTS + 98);
    Process sender = send(film, place);
    try {
      cellar.post("/publish", "{'channel': 'garden', 'source': '%s'}".formatted(place));
      cellar.awaitState("garden", "flowing");
      awaitSubject(cellar, Optional.of(Health.State.OK));
      sender.destroyForcibly();
      cellar.awaitState("garden", "waiting");
      awaitSubject(cellar, Optional.of(Health.State.FAILING));
      List<Playlist.Entry> before = new Hls(cellar.channel("garden")).entries();
      assertThat(before).isNotEmpty();
      assertThat(cellar.hls("garden", "index.m3u8").content()).isNotEmpty();

      sender = send(film, place);
      cellar.awaitState("garden", "flowing");
      long last = before.get(before.size() - 1).number();
      assertThat(new Hls(cellar.channel("garden")).entries())
          .isNotEmpty()
          .allMatch(entry -> entry.number() > last);
      assertThat(cellar.channel("garden").resolve(last + ".ts")).doesNotExist();
    } finally {
      sender.destroyForcibly();
    }
  }

  /** Sends a film piece by piece, each again until it is taken, and the third twice. */
  private static void send(Node node, long recording, byte[] film) throws IOException {
    for (int piece = 0; piece * PIECE < film.length; piece++) {
      byte[] content =
          Arrays.copyOfRange(film, piece * PIECE, Math.min(film.length, (piece + 1) * PIECE));
      int number = piece;
      await()
          .ignoreExceptionsMatching(e -> e.getMessage().contains("Send the chunk again"))
          .untilAsserted(() -> node.film("the-feast", recording, number, content));
      if (piece == 2) {
        node.film("the-feast", recording, piece, content);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'video/webm;codecs=h264,opus', webm, -c:v libx264 -preset superfast -pix_fmt yuv420p -g 50 -f matroska",
    "'video/webm;codecs=vp8,opus', webm, -c:v libvpx -deadline realtime -cpu-used 8 -b:v 300k",
    "'video/mp4;codecs=avc1.42E01F,opus', mp4, -c:v libx264 -preset superfast -pix_fmt yuv420p -g 50 -strict -2"
        + " -movflags frag_keyframe+empty_moov",
  })
  void whatABrowserFilmsIsCarriedPieceByPiece(String type, String name, String codecs)
      throws Exception {
    byte[] film =
        Files.readAllBytes(film("browser." + name, picture("320x240") + codecs + " -c:a libopus"));
    attic.post("/publish", "{'title': 'The Feast!', 'source': 'browser:%s'}".formatted(type));
    send(attic, 1, film);
    attic.awaitState("the-feast", "flowing");
    long before = new Hls(attic.channel("the-feast")).entries().size();
    assertThat(before).isPositive();
    send(attic, 2, film);
    attic.awaitState("the-feast", "flowing");
    assertThatThrownBy(() -> attic.film("the-feast", 1, 5, film))
        .hasMessageContaining("Start a new recording");
  }

  @Test
  void aRecordingGoesOnWithTheNextAgentAndBecomesAFilm() throws Exception {
    publish("garden", film());
    attic.awaitState("garden", "flowing");
    attic.record("garden");
    awaitRecording(100_000);
    attic.restartAgent();
    long before = attic.get("garden").path("recording").asLong();
    assertThat(before).isPositive();
    awaitRecording(before + 100_000);
    String film = attic.endRecording("garden");
    assertThat(film).matches("garden-[0-9]{4}-[0-9]{2}-[0-9]{2}-[0-9]{4}\\.mp4");
    String link = attic.link(film);
    Command.Result seen =
        Command.run(
            List.of(
                "/usr/bin/ffprobe", "-show_entries", "format=format_name:stream=codec_name", link),
            Map.of(),
            temp,
            Duration.ofMinutes(1),
            1 << 16);
    assertThat(seen.output()).contains("mp4", "h264");
    assertThat(attic.films().findValuesAsText("film")).contains(film, "film.mp4");
    assertThat(attic.get("garden").has("recording")).isFalse();

    attic.record("garden");
    awaitRecording(1);
    attic.delete("garden");
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(attic.films().findValuesAsText("film"))
                    .hasSize(3)
                    .allMatch(name -> name.endsWith(".mp4")));
    publish("again", attic.media().resolve(film));
    attic.awaitState("again", "flowing");
  }

  @Test
  void aRecordingIsNotPublishedWhileItBecomesAnMp4() throws Exception {
    Path slow =
        Files.writeString(
            temp.resolve("ffmpeg"),
            """
            #!/bin/sh
            case "$*" in *.part) timeout 120 sh -c 'until [ -e "$0" ]; do sleep 0.1; done' "$0.go" ;; esac
            exec %s "$@"
            """
                .formatted(FFMPEG));
    for (Path each : List.of(temp, slow)) {
      Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    Files.createSymbolicLink(temp.resolve("ffprobe"), FFMPEG.resolveSibling("ffprobe"));
    attic = node("roof", "20s", slow);
    publish("garden", film());
    attic.awaitState("garden", "flowing");
    attic.record("garden");
    awaitRecording(1);

    attic.delete("garden");
    String recording = attic.films().findValuesAsText("film").get(0);
    assertThatThrownBy(() -> publish("again", attic.media().resolve(recording)))
        .hasMessageContaining("is being converted to MP4");

    Files.createFile(temp.resolve("ffmpeg.go"));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !Files.exists(attic.media().resolve(recording)));
    publish("again", attic.media().resolve(recording.replace(".ts", ".mp4")));
  }

  private void awaitRecording(long bytes) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> attic.get("garden").path("recording").asLong() >= bytes);
  }

  @Test
  void aChannelEndsOnceItsBrowserHasLeft() throws Exception {
    Node cellar = node("cellar", "2s");
    cellar.post("/publish", "{'title': 'Sky', 'source': 'browser:video/webm'}");
    assertThat(cellar.list().path("channels")).hasSize(1);
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(cellar.list().path("channels")).isEmpty());
  }

  @Test
  void whatIsNothingToLookAtIsRefusedWhenItIsPublished() throws Exception {
    Path sound = film("sound.m4a", "-f lavfi -i sine=440 -t 2 -c:a aac");
    Path text = Files.writeString(attic.media().resolve("text.mp4"), "no film");
    assertThatThrownBy(() -> publish("garden", sound))
        .isInstanceOf(ServiceException.class)
        .hasMessageStartingWith("The source has audio but no video.");
    assertThatThrownBy(() -> publish("garden", text))
        .hasMessageStartingWith("There is no video in it: ");
    assertThat(attic.list().path("channels")).isEmpty();
  }

  @Test
  void listensOnForASenderThatStartsLate() throws Exception {
    Path film = film();
    String place = "udp://127.0.0.1:" + (PORTS + 98);
    attic.post("/publish", "{'channel': 'garden', 'source': '%s'}".formatted(place));

    awaitEvidence(attic, "Listening at " + place);
    awaitSubject(attic, Optional.empty());
    assertThat(attic.peerstreamer().isIdle()).isTrue();
    assertThat(attic.peerstreamer().status().health().state()).isEqualTo(Health.State.UNKNOWN);

    assertThat(attic.get("garden").path("restarts").asInt()).isZero();
    await().until(() -> UdpPorts.isOpen(PORTS + 98));
    Process sender = send(film, place);
    try {
      attic.awaitState("garden", "flowing");
    } finally {
      sender.destroyForcibly();
    }
  }

  @Test
  void takesUdpOnlyFromTheNamedSender() throws Exception {
    Path film = film();
    String place = "udp://127.0.0.1:" + (PORTS + 97);
    Process stranger = send(film, place + "?localaddr=127.0.0.3");
    try {
      attic.post(
          "/publish", "{'channel': 'garden', 'source': '%s?sources=127.0.0.2'}".formatted(place));
      // It says so only after a whole attempt to read the stream.
      awaitEvidence(attic, "Listening at " + place);
      assertThat(stranger.isAlive()).isTrue();
    } finally {
      stranger.destroyForcibly();
    }
    Process sender = send(film, place + "?localaddr=127.0.0.2");
    try {
      attic.awaitState("garden", "flowing");
    } finally {
      sender.destroyForcibly();
    }
  }

  static Process encode(Path film, String output) throws IOException {
    String command = FFMPEG + " -v quiet -re -stream_loop -1 -i %s -c copy %s";
    return new ProcessBuilder(command.formatted(film, output).split(" ", -1)).start();
  }

  @ParameterizedTest
  @CsvSource({
    "rtmp://0.0.0.0:%d/live/long-enough, -f flv rtmp://127.0.0.1:%d/live/long-enough",
    "srt://0.0.0.0:%d?passphrase=long-enough, -f mpegts srt://127.0.0.1:%d?passphrase=long-enough",
  })
  void anEncoderConnectsLateAndAgain(String source, String output) throws Exception {
    Path film = film();
    Node cellar = node("cellar", "8s");
    int port = PORTS + 97;
    cellar.post(
        "/publish", "{'channel': 'garden', 'source': '%s'}".formatted(source.formatted(port)));

    for (int i = 0; i < 2; i++) {
      awaitEvidence(cellar, "Listening at ");
      assertThat(cellar.get("garden").toString()).doesNotContain("long-enough");
      Process encoder = encode(film, output.formatted(port));
      try {
        cellar.awaitState("garden", "flowing");
      } finally {
        encoder.destroyForcibly();
      }
    }
  }

  /** Connects again whenever it is dropped, as encoders do, until the evidence has the words. */
  private void encodeUntil(Path film, String output, String words) throws IOException {
    Process[] encoder = {encode(film, output)};
    try {
      await()
          .untilAsserted(
              () -> {
                if (!encoder[0].isAlive()) {
                  encoder[0] = encode(film, output);
                }
                assertThat(attic.get("garden").path("evidence").asText()).contains(words);
              });
    } finally {
      encoder[0].destroyForcibly();
    }
  }

  @Test
  void aWrongStreamKeyPublishesNothing() throws Exception {
    Path film = film();
    String place = ":" + (PORTS + 97) + "/live/long-enough";
    attic.post("/publish", "{'channel': 'garden', 'source': 'rtmp://0.0.0.0%s'}".formatted(place));

    encodeUntil(film, "-f flv rtmp://127.0.0.1" + place + "-not", "wrong stream key");
    assertThat(new Hls(attic.channel("garden")).entries()).isEmpty();

    encodeUntil(film, "-f flv rtmp://127.0.0.1" + place, "kbit/s; sent to");
  }

  @Test
  void anEncodersSoundIsConvertedAndAPictureThatBrowsersLackIsRefused() throws Exception {
    Path film = film();
    String place = ":" + (PORTS + 97) + "/live/long-enough";
    attic.post("/publish", "{'channel': 'garden', 'source': 'rtmp://0.0.0.0%s'}".formatted(place));

    encodeUntil(film, "-c:v flv -f flv rtmp://127.0.0.1" + place, "H.264");
    assertThat(new Hls(attic.channel("garden")).entries()).isEmpty();

    encodeUntil(film, "-c:a pcm_alaw -ar 8000 -f flv rtmp://127.0.0.1" + place, "kbit/s");
    assertThat(streams()).contains("codec_name=h264", "codec_name=aac");
  }

  @ParameterizedTest
  @CsvSource({
    "rtmp://127.0.0.1:%d/live/a, -f flv -listen 1 rtmp://127.0.0.1:%d/live/a",
    "srt://127.0.0.1:%d, -f mpegts srt://127.0.0.1:%d?mode=listener",
  })
  void aStreamIsFetchedFromAServer(String source, String output) throws Exception {
    Path film = film();
    int port = PORTS + 96;
    Process server = encode(film, output.formatted(port));
    try {
      attic.post(
          "/publish", "{'channel': 'garden', 'source': '%s'}".formatted(source.formatted(port)));
      // ffmpeg serves one client, and the first is the probe.
      assertThat(server.waitFor(1, TimeUnit.MINUTES)).isTrue();
      server = encode(film, output.formatted(port));
      attic.awaitState("garden", "flowing");
    } finally {
      server.destroyForcibly();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "live.m3u8, -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 25 -c:a aac -hls_list_size 0",
    "camera, -an -c:v mjpeg -pix_fmt yuvj420p -q:v 30 -f mpjpeg",
  })
  void anHlsStreamOrAnMjpegCameraIsFetchedByHttp(String name, String codecs) throws Exception {
    Path folder = film(name, picture("160x90") + codecs).resolveSibling("");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          Path file = folder.resolve(exchange.getRequestURI().getPath().substring(1));
          exchange.sendResponseHeaders(200, Files.size(file));
          try (OutputStream out = exchange.getResponseBody()) {
            Files.copy(file, out);
          }
        });
    server.start();
    try {
      String source = "http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), name);
      attic.post("/publish", "{'channel': 'garden', 'source': '%s'}".formatted(source));

      attic.awaitState("garden", "flowing");

      assertThat(streams()).contains("codec_name=h264");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void anRtspCameraWithBFramesIsReadWithItsLogin() throws Exception {
    try (RtspCamera camera = new RtspCamera(film())) {
      attic.post("/publish", "{'channel': 'garden', 'source': '%s'}".formatted(camera.url()));
      attic.awaitState("garden", "flowing");
      assertThat(streams()).contains("codec_name=h264");
    }
  }

  @Test
  void sparseKeyFramesMakeLongSegmentsAndNoSilence() throws Exception {
    String codecs = "-t 20 -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 250 -an";
    publish("garden", film("sparse.mp4", picture("160x90") + codecs));
    attic.awaitState("garden", "flowing");
    Hls hls = new Hls(attic.channel("garden"));

    await()
        .failFast(() -> !attic.get("garden").path("state").asText().equals("flowing"))
        .until(() -> hls.entries().size() > 1);

    assertThat(hls.entries()).allMatch(entry -> entry.millis() == 10_000);
  }
}
