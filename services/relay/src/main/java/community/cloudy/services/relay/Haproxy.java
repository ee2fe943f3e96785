package community.cloudy.services.relay;

import community.cloudy.services.spi.Relays;
import community.cloudy.settings.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * HAProxy's file, and its socket. It has a place for each name that it could lead, so that names
 * come and go by the socket, and nobody else's connection ends by that.
 */
record Haproxy(Path socket) {
  private static final int MOST_CONNECTIONS = 1000;
  private static final int MOST_OF_ONE = 50;
  private static final int MOST_ANSWER = 1 << 20;
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final String MAP = "/dev/null";

  /** What it says of a place. */
  record Counted(long bytes, long connections) {}

  String file(RelaySettings settings, Optional<OwnSites> own) {
    StringBuilder text =
        new StringBuilder(
"""
global
  maxconn %d
  nbthread 1
  stats socket unix@%s mode 600 level admin
defaults
  mode tcp
  option contstats
  timeout connect 10s
  timeout queue 10s
  timeout client 1h
  timeout server 1h
  timeout client-fin 30s
frontend outside
  stick-table type ipv6 size 10k expire 1h store conn_cur
  tcp-request connection track-sc0 src
  tcp-request connection reject if { sc0_conn_cur gt %d }
  tcp-request inspect-delay 5s
  tcp-request content reject if { req.ssl_sni -m beg * }
  tcp-request content accept if { req.ssl_hello_type 1 }
  tcp-request content reject
  acl community src %5$s
  use_backend %%[req.ssl_sni,lower,map(%4$s)] if { req.ssl_sni,lower,map(%4$s) -m found }
  use_backend %%[req.ssl_sni,lower,regsub(^,*.),map(%4$s)] if community { req.ssl_sni,lower,regsub(^,*.),map(%4$s) -m found }
  use_backend %%[req.ssl_sni,lower,field(2,.,0),regsub(^,*.),map(%4$s)] if community { req.ssl_sni,lower,field(2,.,0),regsub(^,*.),map(%4$s) -m found }
"""
                .formatted(
                    MOST_CONNECTIONS, socket.getFileName(), MOST_OF_ONE, MAP, community(settings)));
    List<String> addresses = settings.listen().stream().map(InetAddress::getHostAddress).toList();
    (addresses.isEmpty()
            ? List.of(
                own.map(it -> it.address().getHostAddress())
                    .orElse(Files.exists(Path.of("/proc/net/if_inet6")) ? "::" : "0.0.0.0"))
            : addresses)
        .forEach(
            address ->
                text.append(
                    "  bind %s:%d%s\n"
                        .formatted(address, settings.port(), address.equals("::") ? " v4v6" : "")));
    own.ifPresent(it -> text.append(it.config(settings.port())));
    for (int place = 0; place < Relays.MOST_LED; place++) {
      text.append(
          "backend p%d\n  server door 127.0.0.1:9 disabled maxconn %d\n"
              .formatted(place, settings.connections()));
    }
    return text.toString();
  }

  /**
   * Names that begin with {@code *.} are those of tunnels' guests, and must not be open to the
   * Internet.
   */
  private static String community(RelaySettings settings) {
    return (settings.networks().isEmpty() ? Network.PRIVATE : settings.networks())
        .stream().map(Network::cidr).collect(Collectors.joining(" "));
  }

  /** Opens or closes its port; connections stay. */
  void listen(boolean open) throws IOException {
    ask((open ? "enable" : "disable") + " frontend outside");
  }

  void setContainerNetworks(Set<String> networks) throws IOException {
    String list = " acl #" + OwnSites.CONTAINERS + " ";
    Set<String> missing = new HashSet<>(networks);
    for (String line : ask("show" + list).lines().filter(it -> it.startsWith("0x")).toList()) {
      String network = line.substring(line.indexOf(' ') + 1);
      if (!missing.remove(network)) {
        ask("del" + list + network);
      }
    }
    for (String network : missing) {
      ask("add" + list + network);
    }
  }

  /** Returns the place of each name that it leads. */
  Map<String, Integer> places() throws IOException {
    return ask("show map " + MAP)
        .lines()
        .map(line -> line.split(" ", -1))
        .filter(words -> words.length == 3)
        .collect(
            Collectors.toMap(
                words -> words[1],
                words -> Integer.valueOf(words[2].substring(1)),
                (one, other) -> one,
                HashMap::new));
  }

  /** Has a place lead there; saying it again changes nothing. */
  void point(int place, InetAddress to, int port) throws IOException {
    ask(
        "set server p%1$d/door addr %2$s port %3$d; set server p%1$d/door state ready"
            .formatted(place, to.getHostAddress().replaceFirst("%.*", ""), port));
  }

  void add(String name, int place) throws IOException {
    ask("add map %s %s p%d".formatted(MAP, name, place));
  }

  /** Leads a name no more, and ends its connections. */
  void remove(String name, int place) throws IOException {
    ask(
        "del map %1$s %2$s; set server p%3$d/door state maint; shutdown sessions server p%3$d/door"
            .formatted(MAP, name, place));
  }

  /** Returns what has passed each place since HAProxy began, and who is there now. */
  Map<Integer, Counted> counted() throws IOException {
    // Of backends alone; in its table scur is column 4, bin 8 and bout 9.
    return ask("show stat -1 2 -1")
        .lines()
        .filter(line -> line.startsWith("p"))
        .map(line -> line.split(",", -1))
        .collect(
            Collectors.toMap(
                cells -> Integer.valueOf(cells[0].substring(1)),
                cells ->
                    new Counted(
                        Long.parseLong(cells[8]) + Long.parseLong(cells[9]),
                        Long.parseLong(cells[4]))));
  }

  private String ask(String command) throws IOException {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      CompletableFuture<Void> late =
          CompletableFuture.runAsync(
              () -> close(channel),
              CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS));
      Channels.newOutputStream(channel).write((command + "\n").getBytes(StandardCharsets.US_ASCII));
      byte[] answer = Channels.newInputStream(channel).readNBytes(MOST_ANSWER);
      late.cancel(false);
      return new String(answer, StandardCharsets.US_ASCII);
    }
  }

  private static void close(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) { // Who waits for it hears of that.
    }
  }
}
