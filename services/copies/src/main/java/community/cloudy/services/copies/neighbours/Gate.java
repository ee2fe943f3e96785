package community.cloudy.services.copies.neighbours;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import community.cloudy.containers.backup.ResticKey;
import community.cloudy.services.copies.http.Caller;
import community.cloudy.services.copies.http.Caller.Answer;
import community.cloudy.services.copies.http.Caller.Sent;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/**
 * Where restic finds a neighbour's store on this machine: it signs what restic asks for and hands
 * it on, so no password travels, and a neighbour that moves is found again.
 */
final class Gate implements AutoCloseable {
  private static final int NOT_NOW = 502;
  private static final int FORBIDDEN = 403;
  private static final int FULL = 507;
  private static final String KEYS = "keys/";

  private final Remote remote;
  private final String path;
  private final Consumer<NoMoreException> refused;
  private final Listener listener;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicInteger run = new AtomicInteger();
  private final AtomicLong allowed = new AtomicLong(Long.MAX_VALUE);
  private final UploadWindow window = new UploadWindow(System::nanoTime);
  private volatile Optional<IOException> silence = Optional.empty();
  private volatile LongConsumer moved = bytes -> {};
  private volatile Optional<ResticKey> key = Optional.empty();
  private volatile Optional<Duration> patience = Optional.empty();
  private volatile OptionalLong silentSince = OptionalLong.empty();

  /**
   * Opens it on loopback.
   *
   * @param refused hears what the neighbour says when it will not take more
   */
  Gate(Remote remote, RandomGenerator random, Consumer<NoMoreException> refused)
      throws IOException {
    this.remote = remote;
    this.refused = refused;
    // Others on this machine see the port, but not this.
    byte[] secret = new byte[16];
    random.nextBytes(secret);
    path = "/" + HexFormat.of().formatHex(secret);
    listener =
        Listener.at(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Wire.AT_ONCE, this::serve);
  }

  /**
   * Returns the repository's name for the next run of restic. A secret. What the run before still
   * asks for is refused to nobody.
   */
  String repository() {
    return "rest:http://127.0.0.1:%d%s/%d/".formatted(listener.port(), path, run.incrementAndGet());
  }

  /** Lets no more than so many bytes of content cross from now on. */
  void allow(long bytes) {
    allowed.set(bytes);
  }

  /** Has it count as a refusal when the neighbour has not answered for so long. */
  void giveUpAfter(Duration silence) {
    patience = Optional.of(silence);
  }

  private boolean isGivenUp() {
    long since = silentSince.orElseGet(System::nanoTime);
    silentSince = OptionalLong.of(since);
    return patience.filter(most -> System.nanoTime() - since >= most.toNanos()).isPresent();
  }

  /** Shows restic this key from now on, in place of those at the neighbour, who never sees it. */
  void show(ResticKey shown) {
    key = Optional.of(shown);
  }

  void onMoved(LongConsumer heard) {
    moved = heard;
  }

  /** Returns why the neighbour did not answer, where restic knows only of this gate's status. */
  IOException cause(IOException ofRestic) {
    return silence
        .filter(any -> String.valueOf(ofRestic.getMessage()).contains(NOT_NOW + " Bad Gateway"))
        .orElse(ofRestic);
  }

  UploadWindow window() {
    return window;
  }

  /** Returns how many bytes went to the neighbour. */
  long sent() {
    return sent.get();
  }

  private void serve(Exchange exchange) throws IOException {
    String[] asked = exchange.target().split("/", 4);
    if (asked.length < 4 || !path.equals("/" + asked[1])) {
      exchange.answer(404, "There is nothing here.");
      return;
    }
    if (key.isPresent() && asked[3].startsWith(KEYS)) {
      answer(exchange, asked[3].substring(KEYS.length()), key.get());
    } else {
      forward(exchange, asked[2], asked[3]);
    }
  }

  private static void answer(Exchange exchange, String name, ResticKey key) throws IOException {
    if (name.isEmpty()) {
      ArrayNode list = JsonNodeFactory.instance.arrayNode();
      list.addObject().put("name", key.name()).put("size", key.bytes().length);
      exchange.answer(200, Wire.LIST, list.toString().getBytes(StandardCharsets.UTF_8));
    } else if (name.equals(key.name())) {
      exchange.answer(200, "application/octet-stream", key.bytes());
    } else {
      exchange.answer(404, "There is nothing here.");
    }
  }

  private void forward(Exchange exchange, String by, String file) throws IOException {
    String target = Wire.COPIES + "/" + file;
    boolean isContent = exchange.method().equals("POST") && file.startsWith("data/");
    if (isContent && allowed.addAndGet(-exchange.length()) < 0) {
      refuse(exchange, by, FULL, "there is no more room");
      return;
    }
    Map<String, String> fields = new HashMap<>();
    exchange.field("range").ifPresent(range -> fields.put("Range", range));
    Optional<Sent> content =
        exchange.length() == 0
            ? Optional.empty()
            : Optional.of(
                new Sent(counted(exchange.content(), sent::addAndGet), exchange.length()));
    Optional<Answer> answered = Optional.empty();
    if (isContent) {
      window.enter();
    }
    try {
      answered = call(exchange, by, target, fields, content);
    } finally {
      if (isContent) {
        window.leave(answered.filter(it -> it.status() == 200).isPresent());
      }
    }
    if (answered.isEmpty()) {
      return;
    }
    // What breaks off from here on ends the connection, by which restic knows to ask again.
    try (Answer answer = answered.get()) {
      int status = answer.status();
      if (status == FORBIDDEN || status == FULL) {
        refuse(
            exchange,
            by,
            status,
            exchange.method().equals("HEAD") ? reason(target) : answer.text());
        return;
      }
      OutputStream out = exchange.answer(status, kept(answer), answer.length());
      remote.came(target, counted(answer.content(), read -> {}).transferTo(out));
      out.flush();
    }
  }

  /** Asks why a HEAD was refused, whose answer has no words. */
  private String reason(String target) throws IOException {
    try (Answer answer = remote.call("GET", target, Map.of(), Optional.empty())) {
      return answer.status() == 200 ? "it was stopped" : answer.text();
    }
  }

  private void refuse(Exchange exchange, String by, int status, String reason) throws IOException {
    if (by.equals(Integer.toString(run.get()))) {
      refused.accept(new NoMoreException(reason, status == FULL));
    }
    exchange.answer(status, reason);
  }

  private Optional<Answer> call(
      Exchange exchange,
      String by,
      String target,
      Map<String, String> fields,
      Optional<Sent> content)
      throws IOException {
    try {
      Answer answer = remote.call(exchange.method(), target, fields, content);
      silence = Optional.empty();
      silentSince = OptionalLong.empty();
      return Optional.of(answer);
    } catch (IOException e) {
      silence = Optional.of(e);
      if (isGivenUp()) {
        refuse(exchange, by, NOT_NOW, String.valueOf(e.getMessage()));
      } else {
        exchange.answer(NOT_NOW, "The neighbour does not answer: " + e.getMessage());
      }
      return Optional.empty();
    }
  }

  private static Map<String, String> kept(Answer answer) {
    Map<String, String> kept = new HashMap<>();
    answer.field("content-type").ifPresent(type -> kept.put("Content-Type", type));
    answer.field("content-range").ifPresent(range -> kept.put("Content-Range", range));
    return kept;
  }

  private InputStream counted(InputStream in, LongConsumer count) {
    return new FilterInputStream(in) {
      private long all;

      @Override
      public int read(byte[] buffer, int from, int length) throws IOException {
        int read = super.read(buffer, from, length);
        if (read > 0) {
          count.accept(read);
          moved.accept(read);
          window.moved(read);
          all += read;
          // Shorter content is sent without a sign of life from the neighbour.
          if (all > Caller.SHORT) {
            silentSince = OptionalLong.empty();
          }
        }
        return read;
      }
    };
  }

  @Override
  public void close() {
    listener.close();
  }
}
