package community.cloudy.containers.engine;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Answers with what it is told to, all else with an empty list, and notes it. */
public final class FakeEngine implements AutoCloseable {
  private final ServerSocketChannel server;
  private volatile String version;
  private volatile String tooOld = "/v0.";
  private final Map<String, String> answers = new ConcurrentHashMap<>();
  final Queue<String> paths = new ConcurrentLinkedQueue<>();

  public FakeEngine(Path socket, String version) throws IOException {
    this.version = version;
    server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    Thread thread = new Thread(this::accept, "fake-engine");
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Is another engine from now on, behind the same socket.
   *
   * @param tooOld the beginning of paths that it refuses, as engines do with old versions
   */
  void upgrade(String version, String tooOld) {
    this.tooOld = tooOld;
    this.version = version;
  }

  /** Sets the answer to the paths, with their queries, that match a pattern. */
  public void answer(String pattern, String json) {
    answers.put(pattern, json);
  }

  /** Refuses the paths that begin so. */
  public void refuse(String prefix) {
    tooOld = prefix;
  }

  private String answerAt(String path) {
    return answers.keySet().stream().filter(path::matches).findAny().map(answers::get).orElse("[]");
  }

  private void accept() {
    while (server.isOpen()) {
      try {
        SocketChannel caller = server.accept();
        Thread thread = new Thread(() -> serve(caller), "fake-engine-caller");
        thread.setDaemon(true);
        thread.start();
      } catch (IOException e) {
        // It was closed.
      }
    }
  }

  private void serve(SocketChannel caller) {
    try (caller;
        BufferedReader lines =
            new BufferedReader(
                new InputStreamReader(
                    Channels.newInputStream(caller), StandardCharsets.US_ASCII))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("GET ")) {
          String path = line.split(" ", 3)[1];
          paths.add(path);
          boolean refused = path.startsWith(tooOld);
          String body =
              refused
                  ? "{\"message\": \"client version is too old\"}"
                  : path.endsWith("/version") ? version : answerAt(path);
          String answer =
              "HTTP/1.1 %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                  .formatted(refused ? "400 Bad Request" : "200 OK", body.length(), body);
          caller.write(ByteBuffer.wrap(answer.getBytes(StandardCharsets.US_ASCII)));
        }
      }
    } catch (IOException e) {
      // The caller has hung up.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
