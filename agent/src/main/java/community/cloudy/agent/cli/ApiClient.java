package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Deadline;
import community.cloudy.base.RunningHash;
import community.cloudy.base.http.HttpConnection;
import community.cloudy.base.http.HttpReply;
import community.cloudy.services.spi.cli.Api;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.web.StallTimeout;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;

/**
 * Calls an agent's API, one connection a call. The JDK's client does not speak over unix sockets.
 * Every method throws {@link CliException} if there is no answer, or it is a refusal.
 */
final class ApiClient implements Api {
  private static final int MAX_ANSWER = 32 << 20;
  private static final int BUFFER = 16 * 1024;
  private static final Duration ANSWER = Duration.ofMinutes(1);
  private static final Duration ARCHIVE = Duration.ofHours(1);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);
  private static final int OK = 200;
  private static final int NOT_MODIFIED = 304;
  private static final int UNAUTHENTICATED = 401;
  private static final String JSON = "application/json";
  private static final String EVENTS = "text/event-stream";

  private final ApiAddress address;
  private final Optional<Path> ca;
  private final Map<String, String> identity;
  private final Observer observer;

  /** Hears of the answers that are read whole; tests hold them to the API's document. */
  @FunctionalInterface
  interface Observer {
    Observer NONE = (method, path, mediaType, answer) -> {};

    void heard(String method, String path, String mediaType, HttpAnswer answer);
  }

  /**
   * Makes one.
   *
   * @param ca certificates that are trusted under TLS; empty means Java's own
   * @param token that says who calls
   */
  ApiClient(ApiAddress address, Optional<Path> ca, Optional<String> token) {
    this(
        address,
        ca,
        token.map(secret -> Map.of("Authorization", "Bearer " + secret)).orElse(Map.of()),
        Observer.NONE);
  }

  private ApiClient(
      ApiAddress address, Optional<Path> ca, Map<String, String> identity, Observer observer) {
    this.address = address;
    this.ca = ca;
    this.identity = identity;
    this.observer = observer;
  }

  ApiClient observed(Observer by) {
    return new ApiClient(address, ca, identity, by);
  }

  /** Returns one for another agent, with the same trusted certificates and no credentials. */
  ApiClient at(ApiAddress other) {
    return new ApiClient(other, ca, Optional.empty());
  }

  ApiAddress address() {
    return address;
  }

  /**
   * A login.
   *
   * @param person who the agent takes the caller for
   * @param client calls as them
   */
  record Session(JsonNode person, ApiClient client) {}

  /** Logs in; {@code code} is asked for only if the account has a second factor. */
  Session login(String login, String password, Supplier<String> code) {
    return login("/v1/login", Json.object().put("login", login).put("password", password), code);
  }

  private Session login(String path, JsonNode body, Supplier<String> code) {
    return exchange(
        request("POST", path, JSON, Json.write(body)),
        reply -> {
          HttpAnswer answer = HttpAnswer.read(reply, MAX_ANSWER);
          if (answer.json().has("ticket")) {
            return login(
                "/v1/login/second-factor",
                Json.object()
                    .put("ticket", answer.json().path("ticket").asText())
                    .put("code", code.get()),
                code);
          }
          JsonNode person = checked(answer);
          Map<String, String> session =
              Map.of(
                  "Cookie",
                  reply.field("set-cookie").orElse("").replaceFirst(";.*", ""),
                  "X-Cloudy-Csrf",
                  person.path("csrf").asText());
          return new Session(person, new ApiClient(address, ca, session, observer));
        });
  }

  /** Reads an answer as it comes. */
  @FunctionalInterface
  private interface Reading<T> {
    T read(HttpReply reply) throws IOException;
  }

  @Override
  public JsonNode get(String path) {
    return call(request("GET", path, JSON, new byte[0]));
  }

  @Override
  public String text(String path) {
    return exchange(
        request("GET", path, "*/*", new byte[0]),
        reply -> {
          InputStream content = reply.content();
          if (reply.status() != OK) {
            checked(HttpAnswer.read(reply, MAX_ANSWER));
          }
          byte[] text = content.readNBytes(MAX_ANSWER + 1);
          if (text.length > MAX_ANSWER) {
            throw new IOException("its answer is too large");
          }
          return new String(text, StandardCharsets.UTF_8);
        });
  }

  /**
   * Writes what is at {@code path}, however much it is. The agent may take an hour to begin.
   *
   * @throws UncheckedIOException if {@code out} takes no more
   */
  void download(String path, OutputStream out, LongConsumer moved) {
    RunningHash received = new RunningHash();
    AtomicLong all = new AtomicLong();
    Reading<Long> rest =
        reply -> {
          InputStream content = reply.content();
          if (reply.status() != OK) {
            checked(HttpAnswer.read(reply, MAX_ANSWER));
          }
          byte[] buffer = new byte[BUFFER];
          for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
            write(out, buffer, read);
            received.add(buffer, 0, read);
            all.addAndGet(read);
            moved.accept(read);
          }
          return all.get();
        };
    long unused =
        retrying(
            all::get,
            () ->
                exchange(
                    request("GET", resumed(path, all.get(), received), "*/*", new byte[0]),
                    ARCHIVE,
                    rest));
  }

  private static String resumed(String path, long bytes, RunningHash received) {
    return bytes == 0
        ? path
        : path + (path.contains("?") ? "&" : "?") + "after=" + bytes + "-" + received.hex();
  }

  /** Sends a piece of an upload, and again if the connection breaks: its offset makes that safe. */
  JsonNode upload(String path, long offset, byte[] piece) {
    JsonNode body =
        Json.object()
            .put("offset", offset)
            .put("content", Base64.getEncoder().encodeToString(piece));
    return retrying(() -> offset + piece.length, () -> post(path, body));
  }

  /** Repeats a transfer whose connection breaks, once it has begun and until it stalls. */
  private static <T> T retrying(LongSupplier bytes, Supplier<T> transfer) {
    long known = 0;
    long since = 0;
    while (true) {
      try {
        return transfer.get();
      } catch (CliException e) {
        boolean hasMoved = bytes.getAsLong() > known;
        known = bytes.getAsLong();
        since = hasMoved ? System.nanoTime() : since;
        // The agent may be busy with the connections that broke.
        if ((e.exitCode() != Cloudy.UNREACHABLE && !e.is("busy"))
            || known == 0
            || Thread.currentThread().isInterrupted()
            || System.nanoTime() - since > Deadline.STALL.toNanos()) {
          throw e;
        }
        LockSupport.parkNanos(hasMoved ? 0 : RETRY_PAUSE.toNanos());
      }
    }
  }

  /** What the disk refuses is not the agent's fault. */
  private static void write(OutputStream out, byte[] bytes, int count) {
    try {
      out.write(bytes, 0, count);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public JsonNode post(String path, JsonNode body) {
    return call(request("POST", path, JSON, Json.write(body)));
  }

  @Override
  public JsonNode put(String path, JsonNode body) {
    return call(request("PUT", path, JSON, Json.write(body)));
  }

  @Override
  public JsonNode delete(String path, JsonNode body) {
    return call(request("DELETE", path, JSON, Json.write(body)));
  }

  @Override
  public JsonNode delete(String path) {
    return call(request("DELETE", path, JSON, new byte[0]));
  }

  /**
   * Follows the events at {@code path} until the agent ends the stream.
   *
   * @param lastId of an earlier stream that is to be resumed; empty for none
   * @param heard hears of every event, and of every sign of life
   */
  void follow(String path, String lastId, Consumer<ServerEvent> heard) {
    follow(request("GET", path, EVENTS, new byte[0]).with("Last-Event-ID", lastId), lastId, heard);
  }

  /** Sends {@code body} to {@code path} and follows the events it is answered with. */
  void follow(String path, JsonNode body, Consumer<ServerEvent> heard) {
    follow(request("POST", path, EVENTS, Json.write(body)), "", heard);
  }

  private void follow(Request request, String lastId, Consumer<ServerEvent> heard) {
    exchange(
        request,
        reply -> {
          InputStream content = reply.content();
          if (!reply.field("content-type").orElse("").startsWith("text/event-stream")) {
            return checked(HttpAnswer.read(reply, MAX_ANSWER));
          }
          EventReader events = new EventReader(content, lastId);
          for (Optional<ServerEvent> event = events.next();
              event.isPresent();
              event = events.next()) {
            heard.accept(event.get());
          }
          return Json.object();
        });
  }

  /** Hands on what is at {@code path}, and again whenever it has changed, for ever. */
  void watch(String path, Consumer<JsonNode> changed) {
    String etag = "";
    while (!Thread.currentThread().isInterrupted()) {
      etag = next(path, etag, changed);
    }
  }

  @Override
  public JsonNode watchUntil(String path, Predicate<JsonNode> over, Consumer<JsonNode> changed) {
    JsonNode[] last = {Json.object()};
    String etag = "";
    do {
      etag =
          next(
              path,
              etag,
              now -> {
                last[0] = now;
                changed.accept(now);
              });
    } while (!over.test(last[0]));
    return last[0];
  }

  private String next(String path, String etag, Consumer<JsonNode> changed) {
    return exchange(
        request("GET", path, JSON, new byte[0]).with("If-None-Match", etag),
        reply -> {
          if (reply.status() != NOT_MODIFIED) {
            changed.accept(checked(read("GET", path, reply)));
          }
          return reply.field("etag").orElse("");
        });
  }

  private JsonNode call(Request request) {
    return exchange(request, reply -> checked(read(request.method(), request.path(), reply)));
  }

  private HttpAnswer read(String method, String path, HttpReply reply) throws IOException {
    HttpAnswer answer = HttpAnswer.read(reply, MAX_ANSWER);
    observer.heard(method, path, reply.field("content-type").orElse(""), answer);
    return answer;
  }

  private JsonNode checked(HttpAnswer answer) {
    JsonNode content = answer.json();
    if (answer.status() == UNAUTHENTICATED
        && content.path("type").asText().endsWith(":unauthenticated")) {
      throw new CliException(
          Cloudy.FAILED,
          "Not logged in to the agent at %s. Log in: cloudy login LOGIN.".formatted(address.text()),
          content);
    }
    if (answer.status() >= 300) {
      String detail =
          content.path("detail").asText(content.path("title").asText("no reason given"));
      throw new CliException(Cloudy.FAILED, detail, content);
    }
    return content;
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared, and a copy would double an upload.
  private record Request(String method, String path, Map<String, String> fields, byte[] body) {
    Request with(String name, String value) {
      Map<String, String> all = new HashMap<>(fields);
      all.put(name, value);
      return value.isEmpty() ? this : new Request(method, path, all, body);
    }
  }

  private Request request(String method, String path, String accept, byte[] body) {
    return new Request(method, path, identity, body)
        .with("Host", address.host())
        .with("Accept", accept)
        .with("Content-Type", body.length == 0 ? "" : JSON);
  }

  private <T> T exchange(Request request, Reading<T> reading) {
    return exchange(request, request.body().length > BUFFER ? Deadline.STALL : ANSWER, reading);
  }

  private <T> T exchange(Request request, Duration silence, Reading<T> reading) {
    try (SocketChannel channel = SocketChannel.open(address.socket())) {
      HttpConnection http = connection(channel, silence);
      return reading.read(
          http.call(request.method(), request.path(), request.fields(), request.body()));
    } catch (UnresolvedAddressException e) {
      throw unreachable("the host is not known", e);
    } catch (IOException e) {
      throw unreachable(
          isTimeout(e)
              ? "it did not answer in " + silence.toSeconds() + " s"
              : String.valueOf(e.getMessage()),
          e);
    }
  }

  private HttpConnection connection(SocketChannel channel, Duration silence) throws IOException {
    if (address.socket() instanceof InetSocketAddress) {
      // An archive may be silent for long, so only these notice that a router has dropped the
      // connection.
      channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 30);
      channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 15);
    }
    StallTimeout.Abort close = blocked -> channel.close();
    StallTimeout timeout = new StallTimeout(() -> silence, close);
    if (!address.tls()) {
      return new HttpConnection(
          timeout.input(Channels.newInputStream(channel)),
          timeout.output(Channels.newOutputStream(channel)));
    }
    Socket tls =
        new StallTimeout(() -> ANSWER, close)
            .within(() -> SecureSocket.over(channel.socket(), address, ca));
    return new HttpConnection(
        timeout.input(tls.getInputStream()), timeout.output(tls.getOutputStream()));
  }

  private CliException unreachable(String reason, Exception cause) {
    return new CliException(
        Cloudy.UNREACHABLE,
        "Could not reach the agent at %s: %s. %s Use --api for another address."
            .formatted(address.text(), reason, remedy(address, cause)));
  }

  static String remedy(ApiAddress address, Exception cause) {
    if (!address.isSocket()) {
      return "Check that it runs there, and that no firewall blocks its port.";
    } else if (cause instanceof BindException) {
      // Java's class for EACCES on connecting; the message depends on the locale.
      return "Run this with sudo, or add your user to the group cloudy.";
    } else if (isTimeout(cause)) {
      return "It is running, but busy or stuck. See its log: journalctl -u cloudy.";
    }
    return "If it is stopped, start it with sudo systemctl start cloudy, or with cloudy agent if you"
        + " run it without the package.";
  }

  /** A timeout closes the channel, and TLS wraps that exception. */
  private static boolean isTimeout(Exception cause) {
    return cause instanceof ClosedChannelException
        || cause.getCause() instanceof ClosedChannelException;
  }
}
