package community.cloudy.services.spi.workload;

import community.cloudy.base.SafeFile;
import community.cloudy.base.SocketTable;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.Workload;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whose connections a proxy holds open, and ends those of people who have lost their access.
 * Neither Caddy nor Squid can close a single connection, so the proxy is restarted. Thread-safe.
 */
public final class OpenConnections {
  private static final Logger log = LoggerFactory.getLogger(OpenConnections.class);
  private static final int MAX = 20_000;

  /**
   * @param client with port 0 if the proxy tells only the address
   */
  private record Admitted(InetSocketAddress client, String login, String site) {}

  /**
   * The person's withdrawals when the oldest connection that may be open began, and at their last
   * login.
   */
  private record Since(long withdrawals, long latest, Instant cachedUntil) {}

  private final People people;
  private final InstantSource clock;
  private final Path handover;
  private final Map<Admitted, Since> all = new ConcurrentHashMap<>();

  /**
   * Takes over from the agent before, which the proxy has outlived.
   *
   * @param handover a private file, which exists only while no agent runs
   */
  public OpenConnections(People people, InstantSource clock, Path handover) {
    this.people = people;
    this.clock = clock;
    this.handover = handover;
    try {
      for (String line :
          Files.exists(handover) ? Files.readAllLines(handover) : List.<String>of()) {
        String[] parts = line.split("\t", 4);
        admit(parts[0], Integer.parseInt(parts[1]), parts[3], parts[2], Duration.ZERO);
      }
      Files.deleteIfExists(handover);
    } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
      log.warn("Could not read {} reason={}", handover, e.toString());
    }
  }

  /**
   * Notes that somebody was let in.
   *
   * @param port the client's, or 0 for all connections from its address
   * @param cached for how long the proxy lets them open more connections without asking
   */
  public void admit(String address, int port, String login, String site, Duration cached) {
    try {
      Admitted who = new Admitted(new InetSocketAddress(Hosts.address(address), port), login, site);
      if (all.size() < MAX || all.containsKey(who)) {
        long count = people.withdrawals(login);
        // A later login must not hide that the earlier connections have lost their right.
        all.merge(
            who,
            new Since(count, count, clock.instant().plus(cached)),
            (old, now) -> new Since(old.withdrawals(), count, now.cachedUntil()));
      }
    } catch (IllegalArgumentException e) {
      log.debug("The proxy has named no address: {}", address);
    }
  }

  /**
   * Restarts the proxy if somebody who has lost their access is still connected. Call it at least
   * twice a minute.
   *
   * @param isProxyPort tells the ports at which the proxy listens
   * @param admits tells whether a login may still open a site
   */
  public void enforce(
      Workload proxy, IntPredicate isProxyPort, BiPredicate<String, String> admits) {
    if (all.isEmpty()) {
      return;
    }
    // Who is admitted while the table is read may be missing from it.
    Map<Admitted, Since> before = Map.copyOf(all);
    Set<InetSocketAddress> open = clients(isProxyPort);
    Instant now = clock.instant();
    for (Map.Entry<Admitted, Since> entry : before.entrySet()) {
      Admitted who = entry.getKey();
      Since since = entry.getValue();
      boolean isLost =
          people.withdrawals(who.login()) != since.withdrawals()
              || !admits.test(who.login(), who.site());
      if (!open.contains(who.client())) {
        if (now.isAfter(since.cachedUntil())) {
          all.remove(who, since);
        } else {
          all.replace(who, since, new Since(since.latest(), since.latest(), since.cachedUntil()));
        }
      } else if (isLost) {
        log.info("Restarting the proxy to close the connections of login={}", who.login());
        all.clear();
        proxy.restart();
        return;
      }
    }
  }

  private static Set<InetSocketAddress> clients(IntPredicate isProxyPort) {
    Set<InetSocketAddress> open = new HashSet<>();
    for (SocketTable.Row row : SocketTable.of("tcp")) {
      if (row.isEstablished() && isProxyPort.test(row.local().getPort())) {
        open.add(row.remote());
        open.add(new InetSocketAddress(row.remote().getAddress(), 0));
      }
    }
    return open;
  }

  /** Leaves what is known to the next agent. */
  public void handOver() {
    List<String> lines =
        all.keySet().stream()
            .map(
                it ->
                    String.join(
                        "\t",
                        it.client().getAddress().getHostAddress(),
                        String.valueOf(it.client().getPort()),
                        it.site(),
                        it.login()))
            .toList();
    try {
      if (!lines.isEmpty()) {
        SafeFile.write(
            handover, String.join("\n", lines).getBytes(StandardCharsets.UTF_8), "rw-------");
      }
    } catch (IOException e) {
      log.warn("Could not write {} reason={}", handover, e.toString());
    }
  }
}
