package community.cloudy.services.spi.web;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ListenerTest {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();
  private static final Duration SILENCE = Duration.ofMillis(300);

  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private Listener listen(Duration silence, Listener.Handler handler) {
    Listener listener = new Listener(handler, 1, Optional.empty(), silence, Duration.ZERO);
    open.add(listener);
    listener.open(List.of(new InetSocketAddress(HERE, 0)));
    return listener;
  }

  private Listener listen(Listener.Handler handler) {
    return listen(Duration.ofMinutes(2), handler);
  }

  private Socket send(Listener listener, String from, String request) throws IOException {
    Socket socket = new Socket(HERE, listener.port(), InetAddress.getByName(from), 0);
    open.add(socket);
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
    return socket;
  }

  private static String all(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private String ask(Listener listener, String request) throws IOException {
    return all(send(listener, "127.0.0.1", request));
  }

  @Test
  void contentInChunksHasALengthAndFieldsTravelAsUtf8() throws IOException {
    Listener listener =
        listen(it -> it.with("Who", "Núria Ω").answer(200, it.path() + it.length() + it.text()));
    assertThat(
            ask(
                listener,
                "POST /a%20b HTTP/1.1\r\nHost: x\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n"))
        .contains("Who: Núria Ω\r\n")
        .endsWith("/a b2hi");
  }

  @Test
  void aLongContentThatIsRefusedIsNeverAskedFor() throws IOException {
    assertThat(
            ask(
                listen(it -> it.answer(507, "full")),
                "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 9000000\r\nExpect: 100-continue\r\n\r\n"))
        .startsWith("HTTP/1.1 507")
        .endsWith("full");
  }

  @Test
  void onlyWhoAsksIsToldThatALongContentIsStillBeingRead() throws IOException {
    Listener listener = listen(it -> it.answer(200, "got " + it.content().readAllBytes().length));
    String head = "POST / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 70000\r\n";
    Socket asks = send(listener, "127.0.0.1", head + "Prefer: processing\r\n\r\nx");

    assertThat(asks.getInputStream().readNBytes(12))
        .asString(StandardCharsets.US_ASCII)
        .isEqualTo("HTTP/1.1 102");
    asks.getOutputStream().write(new byte[69_999]);
    assertThat(all(asks)).endsWith("got 70000");
    assertThat(ask(listener, head + "\r\n" + "x".repeat(70_000))).startsWith("HTTP/1.1 200");
  }

  @Test
  void aNodeAsksForThoseReportsAndReadsTheAnswerAfterThem() throws IOException {
    Listener listener =
        listen(
            it ->
                it.answer(200, it.field("Prefer").orElse("") + it.content().readAllBytes().length));
    PeerClient client = new PeerClient(Peers.NONE, "test", Duration.ofMinutes(1));
    open.add(client);
    var to = new PeerClient.Destination("cellar", listener.places().get(0));

    for (int i = 0; i < 2; i++) {
      try (PeerResponse answer =
          client.call(to, PeerRequest.of("POST", "/").withContent(new byte[70_000]))) {
        assertThat(answer.text(100)).isEqualTo("processing70000");
      }
    }
  }

  @Test
  void whoHoldsBackAFormHoldsNoThread() throws IOException {
    Listener listener = listen(it -> it.answer(200, "got " + it.text()));
    send(listener, "127.0.0.2", "POST / HTTP/1.0\r\nContent-Length: 10\r\n\r\nhalf");
    assertThat(ask(listener, "POST / HTTP/1.0\r\nContent-Length: 3\r\n\r\nall"))
        .endsWith("got all");
  }

  @Test
  void oneAddressCannotTakeAllConnections() throws IOException {
    Listener listener = listen(it -> it.answer(200, "here"));
    for (int i = 0; i < 32; i++) {
      assertThat(
              send(listener, "127.0.0.2", "GET / HTTP/1.1\r\nHost: x\r\n\r\n")
                  .getInputStream()
                  .read())
          .isEqualTo('H');
    }
    assertThat(all(send(listener, "127.0.0.2", ""))).isEmpty();
    assertThat(all(send(listener, "127.0.0.3", "GET / HTTP/1.0\r\n\r\n"))).endsWith("here");
  }

  @Test
  void anAnswerMayTakeLongerThanAClientMayBeSilent() throws Exception {
    CompletableFuture<String> late = new CompletableFuture<>();
    Listener listener = listen(SILENCE, it -> it.answer(200, late.join()));
    Socket waits = send(listener, "127.0.0.1", "GET / HTTP/1.0\r\n\r\n");
    for (int i = 0; i < 2; i++) {
      assertThat(ask(listener, "")).as("a silent one is cut").isEmpty();
    }
    late.complete("at last");
    assertThat(all(waits)).endsWith("at last");
  }

  @Test
  void aReaderThatTakesNothingLosesItsThread() throws IOException {
    Listener listener =
        listen(
            SILENCE,
            it -> {
              OutputStream out =
                  it.answer(200, Map.of(), it.path().equals("/endless") ? Long.MAX_VALUE : 0);
              while (it.path().equals("/endless")) {
                out.write(new byte[65_536]);
              }
            });
    assertThat(send(listener, "127.0.0.1", "GET /endless HTTP/1.0\r\n\r\n").getInputStream().read())
        .isEqualTo('H');
    assertThat(ask(listener, "GET / HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 200");
  }

  @Test
  void anAnswerThatBreaksOffIsNotTakenForWhole() throws IOException {
    Listener listener = listen(it -> it.answer(200, Map.of(), 10).write(new byte[] {'a'}));
    assertThat(ask(listener, "GET / HTTP/1.1\r\nHost: x\r\n\r\n"))
        .contains("Content-Length: 10")
        .endsWith("\r\n\r\na");
  }

  @Test
  void aFaultOfTheModuleIsNotToldToWhoAsks() throws IOException {
    Listener listener =
        listen(
            it -> {
              throw new IllegalStateException("secret");
            });
    assertThat(ask(listener, "GET / HTTP/1.0\r\n\r\n"))
        .startsWith("HTTP/1.1 500")
        .doesNotContain("secret");
  }

  @Test
  void whoTriesTlsIsToldAtOnceThatThereIsNone() throws IOException {
    assertThat(ask(listen(it -> it.answer(200)), "\u0016\u0003\u0001")).startsWith("HTTP/1.1 400");
  }

  @Test
  void aPortThatIsTakenIsNamedAndHadOnceItIsFree() throws IOException {
    Listener first = listen(it -> it.answer(200, "first"));
    List<InetSocketAddress> place = first.places();
    Listener second = listen(it -> it.answer(200, "second"));
    second.open(place);
    assertThat(second.problem()).endsWith("of 127.0.0.1: Address already in use");
    first.close();
    second.open(place);
    assertThat(ask(second, "GET / HTTP/1.0\r\n\r\n")).endsWith("second");
  }
}
