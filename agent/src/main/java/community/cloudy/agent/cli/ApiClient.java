package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.http.Head;
import community.cloudy.services.spi.cli.Api;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.json.Json;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;

/**
 * Calls an agent's API, one connection a call. The JDK's client does not speak over unix sockets.
 * Every method throws {@link CliException} if there is no answer, or it is a refusal.
 */
final class ApiClient implements Api {
  private static final int MAX_ANSWER = 32 << 20;
  private static final int BUFFER = 16 * 1024;
  private static final long PATIENCE = 3_600_000;
  private static final int OK = 200;
  private static final int NOT_MODIFIED = 304;
  private static final int UNAUTHENTICATED = 401;
  private static final String JSON = "Accept: application/json\r\n";
  private static final String EVENTS = "Accept: text/event-stream\r\n";

  private final ApiAddress address;
  private final Optional<Path> ca;
  private final String identity;

  /** Makes one that does not say who calls. */
  ApiClient(ApiAddress address) {
    this(address, Optional.empty(), Optional.empty());
  }

  /**
   * Makes one.
   *
   * @param ca certificates that are trusted under TLS; empty means Java's own
   * @param token that says who calls
   */
  ApiClient(ApiAddress address, Optional<Path> ca, Optional<String> token) {
    this(address, ca, token.map(secret -> "Authorization: Bearer " + secret + "\r\n").orElse(""));
  }

  private ApiClient(ApiAddress address, Optional<Path> ca, String identity) {
    this.address = address;
    this.ca = ca;
    this.identity = identity;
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
        (in, deadline) -> {
          Head head = Head.read(in);
          HttpAnswer answer = HttpAnswer.read(head, head.content(in), MAX_ANSWER);
          if (answer.json().has("ticket")) {
            return login(
                "/v1/login/second-factor",
                Json.object()
                    .put("ticket", answer.json().path("ticket").asText())
                    .put("code", code.get()),
                code);
          }
          JsonNode person = checked(answer);
          String session =
              "Cookie: %s\r\nX-Cloudy-Csrf: %s\r\n"
                  .formatted(
                      head.field("set-cookie").orElse("").replaceFirst(";.*", ""),
                      person.path("csrf").asText());
          return new Session(person, new ApiClient(address, ca, session));
        });
  }

  /** Reads an answer as it comes. */
  @FunctionalInterface
  private interface Reading<T> {
    T read(InputStream in, Watchdog deadline) throws IOException;
  }

  @Override
  public JsonNode get(String path) {
    return call(request("GET", path, JSON, new byte[0]));
  }

  @Override
  public String text(String path) {
    return exchange(
        request("GET", path, "Accept: */*\r\n", new byte[0]),
        (in, deadline) -> {
          Head head = Head.read(in);
          InputStream content = head.content(in);
          if (head.status() != OK) {
            checked(HttpAnswer.read(head, content, MAX_ANSWER));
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
  void download(String path, OutputStream out) {
    long unused =
        exchange(
            request("GET", path, "Accept: */*\r\n", new byte[0]),
            (in, deadline) -> {
              deadline.extend(PATIENCE);
              Head head = Head.read(in);
              InputStream content = head.content(in);
              if (head.status() != OK) {
                checked(HttpAnswer.read(head, content, MAX_ANSWER));
              }
              byte[] buffer = new byte[BUFFER];
              long all = 0;
              for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
                write(out, buffer, read);
                all += read;
                if (all % (64 * BUFFER) < read) {
                  deadline.extend(PATIENCE);
                }
              }
              return all;
            });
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
    String resume = lastId.isEmpty() ? "" : "Last-Event-ID: " + lastId + "\r\n";
    follow(request("GET", path, EVENTS + resume, new byte[0]), lastId, heard);
  }

  /** Sends {@code body} to {@code path} and follows the events it is answered with. */
  void follow(String path, JsonNode body, Consumer<ServerEvent> heard) {
    follow(request("POST", path, EVENTS, Json.write(body)), "", heard);
  }

  private void follow(byte[] request, String lastId, Consumer<ServerEvent> heard) {
    exchange(
        request,
        (in, deadline) -> {
          Head head = Head.read(in);
          InputStream content = head.content(in);
          if (!head.field("content-type").orElse("").startsWith("text/event-stream")) {
            return checked(HttpAnswer.read(head, content, MAX_ANSWER));
          }
          EventReader events = new EventReader(content, lastId);
          for (Optional<ServerEvent> event = events.next();
              event.isPresent();
              event = events.next()) {
            heard.accept(event.get());
            deadline.extend();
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
    String known = etag.isEmpty() ? "" : "If-None-Match: " + etag + "\r\n";
    return exchange(
        request("GET", path, JSON + known, new byte[0]),
        (in, deadline) -> {
          Head head = Head.read(in);
          if (head.status() != NOT_MODIFIED) {
            changed.accept(checked(HttpAnswer.read(head, head.content(in), MAX_ANSWER)));
          }
          return head.field("etag").orElse("");
        });
  }

  private JsonNode call(byte[] request) {
    return exchange(request, (in, deadline) -> checked(HttpAnswer.read(in, MAX_ANSWER)));
  }

  private JsonNode checked(HttpAnswer answer) {
    JsonNode content = answer.json();
    if (answer.status() == UNAUTHENTICATED
        && content.path("type").asText().endsWith(":unauthenticated")) {
      throw new CliException(
          Cloudy.FAILED,
          "Could not do this: the agent at %s does not know who you are. Log in: cloudy login LOGIN."
              .formatted(address.text()));
    }
    if (answer.status() >= 300) {
      String detail =
          content.path("detail").asText(content.path("title").asText("no reason given"));
      throw new CliException(Cloudy.FAILED, detail, content.path("type").asText());
    }
    return content;
  }

  private byte[] request(String method, String path, String headers, byte[] body) {
    String head =
        method
            + " "
            + path
            + " HTTP/1.1\r\nHost: "
            + address.host()
            + "\r\nConnection: close\r\n"
            + identity
            + headers
            + (body.length == 0
                ? ""
                : "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n")
            + "\r\n";
    byte[] headBytes = head.getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(headBytes.length + body.length).put(headBytes).put(body).array();
  }

  private <T> T exchange(byte[] request, Reading<T> reading) {
    try (SocketChannel channel = SocketChannel.open(address.socket());
        Watchdog deadline = new Watchdog(channel)) {
      if (address.tls()) {
        SSLSocket secure = SecureSocket.over(channel.socket(), address, ca);
        secure.getOutputStream().write(request);
        return reading.read(new BufferedInputStream(secure.getInputStream(), BUFFER), deadline);
      }
      InputStream in = new BufferedInputStream(Channels.newInputStream(channel), BUFFER);
      try {
        ByteBuffer out = ByteBuffer.wrap(request);
        while (out.hasRemaining()) {
          channel.write(out);
        }
      } catch (AsynchronousCloseException e) {
        throw e;
      } catch (IOException e) {
        // Who refuses a request need not read all of it, and has said why.
        return refusal(reading, in, deadline, e);
      }
      return reading.read(in, deadline);
    } catch (AsynchronousCloseException e) {
      throw unreachable("it did not answer in " + Watchdog.MILLIS / 1000 + " s");
    } catch (UnresolvedAddressException e) {
      throw unreachable("the host is not known");
    } catch (IOException e) {
      throw unreachable(String.valueOf(e.getMessage()));
    }
  }

  private static <T> T refusal(
      Reading<T> reading, InputStream in, Watchdog deadline, IOException unsent)
      throws IOException {
    try {
      return reading.read(in, deadline);
    } catch (IOException e) {
      unsent.addSuppressed(e);
      throw unsent;
    }
  }

  private CliException unreachable(String reason) {
    return new CliException(
        Cloudy.UNREACHABLE,
        ("Could not reach the agent at %s: %s. Is it running, and may you use its socket? Name"
                + " another with --api.")
            .formatted(address.text(), reason));
  }
}
