package community.cloudy.agent;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.cli.Shell;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Runs {@code cloudy} commands in this process for the browser tests, for Java takes a second to
 * start. A request is a JSON array of an agent's socket and the arguments.
 */
final class CommandSocket implements AutoCloseable {
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

  CommandSocket(Path path) throws IOException {
    server.bind(UnixDomainSocketAddress.of(path));
    Thread thread = new Thread(this::serve, "commands");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns where it listens. */
  String path() throws IOException {
    return server.getLocalAddress().toString();
  }

  private void serve() {
    while (true) {
      try (SocketChannel caller = server.accept()) {
        JsonNode answer = run(Json.read(Channels.newInputStream(caller).readAllBytes()));
        Channels.newOutputStream(caller).write(answer.toString().getBytes(StandardCharsets.UTF_8));
      } catch (ClosedChannelException e) {
        return;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static JsonNode run(JsonNode words) {
    Shell shell = new Shell(Path.of(words.path(0).asText()));
    try {
      int exit =
          shell.run(words.valueStream().skip(1).map(JsonNode::asText).toArray(String[]::new));
      return exit == 0
          ? Json.object().put("out", shell.out())
          : Json.object().put("failure", "exit " + exit + ": " + shell.out() + shell.err());
    } catch (RuntimeException | AssertionError e) {
      return Json.object().put("failure", e.toString());
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
