package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.containers.LastLines;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.serf.MemberStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many callers at once, and long answers: what they cost does not grow with who asks. */
final class CrowdTest {
  private static final String LIST = "/v1/services?limit=10000";

  @TempDir private Path folder;
  private final ExecutorService callers = Executors.newCachedThreadPool();
  private ApiRig rig;

  @BeforeEach
  void start() throws IOException {
    rig = new ApiRig(folder);
  }

  @AfterEach
  void stop() {
    rig.close();
    callers.shutdownNow();
  }

  private void announce(int count) {
    for (int i = 0; i < count; i++) {
      Offer offer =
          new Offer(
              "website",
              "Page " + i,
              "A page that neighbours wrote, for everybody here",
              List.of(new ServiceEndpoint("http", "10.0.0.9", 80, "")),
              new TreeMap<>(),
              new Health(Health.State.OK, ""));
      rig.community()
          .services()
          .add(
              new Service(
                  "roof",
                  Optional.empty(),
                  "page-" + i,
                  offer,
                  Duration.ZERO,
                  1,
                  Service.Trust.PINNED,
                  false,
                  false,
                  List.of()));
    }
  }

  private RawHttp.Answer get(String path, String... headers) {
    try {
      return rig.unix().get(path, headers);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void makesOneListForAllWhoWait() {
    announce(3);
    String known = "If-None-Match: " + get(LIST).header("ETag");
    List<CompletableFuture<RawHttp.Answer>> answers = new ArrayList<>();
    IntStream.range(0, 100)
        .forEach(
            i ->
                answers.add(
                    CompletableFuture.supplyAsync(() -> get(LIST + "&wait=1m", known), callers)));
    while (rig.server().waiting() < 100) {
      Thread.onSpinWait();
    }
    int before = rig.community().services().looks();

    announce(1);
    rig.community().set("roof", MemberStatus.ALIVE, Map.of());

    assertThat(answers).allMatch(answer -> answer.join().json().path("total").asInt() == 4);
    assertThat(rig.community().services().looks() - before).isEqualTo(1);
  }

  @Test
  void sendsALongListPackedAndUnpacksItForWhoCannotReadIt() throws IOException {
    announce(6_000);

    RawHttp.Answer plain = get(LIST);
    byte[] packed =
        bytes(
            "GET %s HTTP/1.1\r\nHost: a\r\nConnection: close\r\nAccept-Encoding: gzip\r\n\r\n"
                .formatted(LIST));
    String head = new String(packed, StandardCharsets.ISO_8859_1).split("\r\n\r\n", 2)[0];

    assertThat(plain.header("Content-Encoding")).isEmpty();
    assertThat(plain.header("Content-Length")).isEqualTo("" + plain.body().length());
    assertThat(plain.json().path("services")).hasSize(6_000);
    assertThat(head).contains("Content-Encoding: gzip");
    assertThat(packed.length).isLessThan(plain.body().length() / 5);
    int start = head.length() + 4;
    ByteArrayInputStream body = new ByteArrayInputStream(packed, start, packed.length - start);
    assertThat(new GZIPInputStream(body).readAllBytes())
        .isEqualTo(plain.body().getBytes(StandardCharsets.UTF_8));
    assertThat(rig.unix().send("HEAD", LIST, "").body()).isEmpty();
  }

  private byte[] bytes(String request) throws IOException {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(rig.socket()))) {
      channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
      return Channels.newInputStream(channel).readAllBytes();
    }
  }

  @Test
  void countsALongAnswerOnceHoweverManyReadIt() {
    Outgoing outgoing = new Outgoing(100_000);
    Reply one = new Reply(200, "text/plain", new byte[60_000]);
    Reply other = new Reply(200, "text/plain", new byte[60_000]);
    Callback first = outgoing.admit(one, Callback.NOOP).orElseThrow();
    Callback second = outgoing.admit(one.with("ETag", "x"), Callback.NOOP).orElseThrow();

    assertThat(outgoing.admit(other, Callback.NOOP)).isEmpty();
    assertThat(outgoing.admit(new Reply(200, "text/plain", new byte[100]), Callback.NOOP))
        .isPresent();
    first.succeeded();
    assertThat(outgoing.admit(other, Callback.NOOP)).isEmpty();
    second.failed(new IOException("gone"));
    assertThat(outgoing.admit(other, Callback.NOOP)).isPresent();
  }

  @Test
  void keepsTheLastLinesOfALogThatFit() {
    LastLines<String> lines = new LastLines<>(String::length);
    String half = "x".repeat(1 << 19);
    lines.add("first");
    lines.add(half);
    assertThat(lines.isCut()).isFalse();
    lines.add(half + "y");

    assertThat(lines.all()).containsExactly(half + "y");
    assertThat(lines.isCut()).isTrue();
  }

  @Test
  void refusesWhileMemoryIsShortEvenOfWhatCanBeFreed() {
    AtomicLong left = new AtomicLong(100);
    AtomicLong after = new AtomicLong(60);
    ManualClock clock = new ManualClock();
    Heap heap = new Heap(clock, left::get, () -> left.set(after.get()), 50);

    assertThat(heap.isShort()).isFalse();
    left.set(40);
    assertThat(heap.isShort()).isFalse();
    after.set(45);
    left.set(40);
    assertThat(heap.isShort()).isTrue();
    after.set(60);
    clock.advance(Duration.ofSeconds(5));
    assertThat(heap.isShort()).isFalse();
  }

  @Test
  void garbageIsNoReasonToRefuseHoweverSoonItComesAgain() {
    AtomicLong left = new AtomicLong();
    Heap heap = new Heap(new ManualClock(), left::get, () -> left.set(100), 50);

    assertThat(heap.isShort()).isFalse();
    left.set(40);
    assertThat(heap.isShort()).isFalse();
  }

  @Test
  void tellsWhoIsRefusedWhenToComeBack() {
    assertThat(Problem.of(ProblemCode.BUSY, Message.uncoded("Too many.")).reply().headers())
        .containsEntry("Retry-After", "5");
  }
}
