package community.cloudy.agent.containers;

import community.cloudy.agent.alerts.Courier;
import community.cloudy.auth.AccountService;
import community.cloudy.base.Message;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.containers.apps.NodeValues;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Network;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.gossip.serf.HostAddress;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes mail from stacks and sends it through the node's mail server, so that no app, backup or
 * standby node holds that server's password. It listens on the engine's bridge, once a stack needs
 * it. Thread-safe.
 */
final class MailRelay implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MailRelay.class);
  private static final int PORT = 2525;
  private static final int SESSIONS = 2;
  private static final int MILLIS = 30_000;
  private static final int RECIPIENTS_AN_HOUR = 200;

  private final Engine engine;
  private final Stacks stacks;
  private final Courier courier;
  private final Supplier<FrontDoor> door;
  private final AccountService accounts;
  private final Map<String, Integer> sent = new HashMap<>();
  private long hour;
  private volatile Optional<ServerSocket> server = Optional.empty();
  private boolean closed;
  private volatile Optional<Message> problem = Optional.empty();

  MailRelay(
      Engine engine,
      Stacks stacks,
      Courier courier,
      Supplier<FrontDoor> door,
      AccountService accounts) {
    this.door = door;
    this.accounts = accounts;
    this.engine = engine;
    this.stacks = stacks;
    this.courier = courier;
  }

  /**
   * Returns where containers reach it; empty if the node has no sender's address, or cannot listen.
   */
  synchronized Optional<NodeValues.Smtp> address() {
    if (server.isEmpty() && !closed && courier.sender().isPresent()) {
      engine.networks().list().stream()
          .filter(it -> it.name().equals("bridge"))
          .findFirst()
          .ifPresent(this::listen);
    }
    return server.flatMap(
        it ->
            courier
                .sender()
                .map(
                    from -> new NodeValues.Smtp(it.getInetAddress().getHostAddress(), PORT, from)));
  }

  /** Returns why apps cannot send mail, or why the last one was not sent. */
  Optional<Message> problem() {
    // An owner who never set up mail is not asked to.
    boolean isExpected = server.isPresent() || courier.config().mailServer().getUserInfo() != null;
    return isExpected
            && courier.sender().isEmpty()
            && stacks.names().stream().anyMatch(this::usesMail)
        ? Optional.of(Message.of("app-mail-no-sender"))
        : problem;
  }

  private void listen(Network bridge) {
    try {
      String link = bridge.options().getOrDefault("com.docker.network.bridge.name", "docker0");
      InetAddress address =
          HostNetwork.read()
              .assigned()
              .filter(it -> it.link().equals(link))
              .map(HostAddress::address)
              .filter(Inet4Address.class::isInstance)
              .findFirst()
              .orElseThrow(() -> new IOException(link + " has no address"));
      ServerSocket socket = new ServerSocket(PORT, 50, address);
      server = Optional.of(socket);
      problem = Optional.empty();
      for (int i = 0; i < SESSIONS; i++) {
        DaemonThreads.start("mail-relay", () -> serve(socket));
      }
    } catch (IOException e) {
      problem = Optional.of(Message.of("app-mail-port", PORT, e));
    }
  }

  private void serve(ServerSocket listener) {
    while (!listener.isClosed()) {
      try (Socket socket = listener.accept()) {
        socket.setSoTimeout(MILLIS);
        Optional<String> stack = stackAt(socket.getInetAddress().getHostAddress());
        if (stack.isPresent()) {
          new SmtpSession(
                  socket.getInputStream(),
                  socket.getOutputStream(),
                  (to, text) -> send(stack.get(), to, text))
              .run();
        } else {
          socket
              .getOutputStream()
              .write(
                  "554 Only for stacks that use CLOUDY_SMTP_HOST\r\n"
                      .getBytes(StandardCharsets.US_ASCII));
        }
      } catch (IOException | RuntimeException e) {
        log.debug("Mail connection ended reason={}", e.toString());
      }
    }
  }

  private boolean usesMail(String stack) {
    return env(stack).contains("CLOUDY_SMTP_HOST=");
  }

  private String env(String stack) {
    try {
      byte[] variables = stacks.files(stack).content().getOrDefault(StackFiles.ENV, new byte[0]);
      return new String(variables, StandardCharsets.UTF_8);
    } catch (StackException e) {
      // It is being removed, or its own check reports it.
      return "";
    }
  }

  private Optional<String> stackAt(String address) {
    return stacks.names().stream()
        .filter(this::usesMail)
        .filter(
            name ->
                engine.containers().list(Map.of(ComposeLabels.PROJECT, name)).stream()
                    .anyMatch(
                        it ->
                            engine
                                .containers()
                                .inspect(it.id())
                                .addresses()
                                .containsValue(address)))
        .findFirst();
  }

  private void send(String stack, List<String> to, String text) throws IOException {
    try {
      count(stack, to.size());
      MailAliases aliases = MailAliases.of(stack, env(stack), door.get(), accounts);
      List<String> real =
          to.stream().flatMap(it -> aliases.resolve(it).stream()).distinct().toList();
      if (!real.isEmpty()) {
        courier.relay(real, aliases.rewrite(text, courier.sender().orElse("")));
      }
      // Not refused: Vaultwarden sets no master password unless its mail is accepted.
      problem =
          to.stream()
              .filter(it -> aliases.resolve(it).isEmpty())
              .findFirst()
              .map(it -> Message.of("app-mail-no-mailbox", stack, it));
      log.info("Sent mail stack={} recipients={}", stack, real.size());
    } catch (IOException e) {
      problem = Optional.of(Message.of("app-mail-failed", stack, e));
      throw e;
    }
  }

  /** An app that was broken into must not get the owner's mail account blocked. */
  private synchronized void count(String stack, int recipients) throws IOException {
    long now = TimeUnit.NANOSECONDS.toHours(System.nanoTime());
    if (now != hour) {
      hour = now;
      sent.clear();
    }
    if (sent.merge(stack, recipients, Integer::sum) > RECIPIENTS_AN_HOUR) {
      throw new IOException("more than " + RECIPIENTS_AN_HOUR + " recipients in an hour");
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    try {
      if (server.isPresent()) {
        server.get().close();
      }
    } catch (IOException e) {
      log.debug("Mail relay not closed reason={}", e.toString());
    }
  }
}
