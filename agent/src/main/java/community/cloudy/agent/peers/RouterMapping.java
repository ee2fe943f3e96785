package community.cloudy.agent.peers;

import community.cloudy.agent.invite.InviteCode;
import community.cloudy.agent.peers.RouterClient.RefusedMappingException;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.process.Command;
import community.cloudy.services.spi.ServiceException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the home router for port mappings, by Debian's NAT-PMP and UPnP clients, once the owner has
 * allowed it. Thread-safe.
 */
final class RouterMapping {
  private static final Logger log = LoggerFactory.getLogger(RouterMapping.class);

  private static final String PACKAGES = "natpmpc miniupnpc";

  /** Added to a port that is taken, such as by a second box in the home. */
  private static final List<Integer> OFFSETS = List.of(0, 10, 20, 30, 40);

  /** Browsers and resolvers look for a module at its own port only. */
  private static final Set<String> MAY_MOVE =
      Set.of(ReachResult.GOSSIP, ReachResult.PEER, ReachResult.INVITATIONS);

  private final Path consent;
  private final StateFile<Stored> file;
  private final Function<List<String>, String> programs;
  private final List<Mapping> mappings;
  private Set<NetworkPort> askedBefore = Set.of();

  /** The mappings after the last complete request, for those who must not wait for the router. */
  private volatile List<Mapping> granted = List.of();

  private volatile Optional<Message> problem = Optional.empty();

  /** Stored, because a permanent mapping outlives the agent. */
  record Mapping(String router, String local, NetworkPort port, int outer) {}

  record Stored(List<Mapping> mappings) {}

  RouterMapping(Path folder) {
    this(folder, RouterMapping::run);
  }

  RouterMapping(Path folder, Function<List<String>, String> programs) {
    consent = folder.resolve("ask-router");
    file =
        StateFile.of(folder.resolve("router-mappings.json"), Stored.class, new Stored(List.of()));
    this.programs = programs;
    mappings = new ArrayList<>(file.get().mappings());
    if (isAllowed()) {
      granted = List.copyOf(mappings);
    }
  }

  List<Mapping> granted() {
    return granted;
  }

  /**
   * Returns the router's port that was last granted for one at this address; else its own number.
   * Gossip's TCP and UDP have the same. Never blocks.
   */
  int outerPort(InetAddress local, NetworkPort inner) {
    return lastOuter(inner, it -> it.local().equals(local.getHostAddress()));
  }

  private int lastOuter(NetworkPort inner, Predicate<Mapping> which) {
    return granted.stream()
        .filter(it -> it.port().equals(inner) && which.test(it))
        .map(Mapping::outer)
        .reduce(inner.number(), (earlier, later) -> later);
  }

  boolean isAllowed() {
    return Files.exists(consent);
  }

  Optional<Message> problem() {
    return problem;
  }

  synchronized void allow(boolean allowed) {
    if (allowed
        && Stream.of(RouterClient.NATPMPC, RouterClient.UPNPC)
            .noneMatch(it -> Files.isExecutable(Path.of(it)))) {
      throw new ServiceException(
          ServiceException.Code.MISSING, Message.of("package-needed", PACKAGES));
    }
    try {
      if (allowed) {
        SafeFile.createFolder(consent.resolveSibling(""));
        SafeFile.write(consent, new byte[0], "rw-------");
      } else {
        Files.deleteIfExists(consent);
        granted = List.of();
        problem = Optional.empty();
        release(new RouterClient(programs, ""), any -> true);
        if (!mappings.isEmpty()) {
          String left =
              NetworkPort.text(
                  mappings.stream()
                      .map(it -> new NetworkPort(it.outer(), it.port().protocol()))
                      .toList());
          // Said once: that router may be gone for good.
          mappings.clear();
          save();
          throw new ServiceException(
              ServiceException.Code.FAILED, Message.of("router-not-closed", left));
        }
      }
    } catch (IOException e) {
      throw new ServiceException(
          ServiceException.Code.FAILED, Message.of("router-not-saved", e), e);
    }
  }

  /**
   * Asks for all ports, and tells whether a router was asked. Only the next check proves that it
   * obeyed.
   */
  synchronized boolean request(ReachResult seen) {
    if (!isAllowed()) {
      return false;
    }
    problem = Optional.of(Message.of("router-silent"));
    String local = seen.local().getHostAddress();
    Optional<RouterClient> router =
        Optional.of(new RouterClient(programs, ""))
            .filter(it -> facesCommunity(it, seen))
            .or(
                () ->
                    RouterClient.discoverUpnp(programs, local).stream()
                        .filter(it -> facesCommunity(it, seen))
                        .findFirst());
    Map<NetworkPort, String> ports = new LinkedHashMap<>(seen.ports());
    // Beforehand, so that a code can name it. Nothing listens there while no invitation is open.
    ports.putIfAbsent(NetworkPort.tcp(InviteCode.PORT), ReachResult.INVITATIONS);
    router.ifPresent(it -> mapAll(it, local, ports));
    return router.isPresent();
  }

  private void mapAll(RouterClient router, String local, Map<NetworkPort, String> ports) {
    // Many routers describe themselves at another port after each start.
    mappings.replaceAll(
        it ->
            it.router().isEmpty() || router.url().isEmpty()
                ? it
                : new Mapping(router.url(), it.local(), it.port(), it.outer()));
    // A port is missed twice before it goes, because a module that restarts does not listen.
    release(
        router,
        it ->
            !it.local().equals(local)
                || !(askedBefore.isEmpty()
                    || askedBefore.contains(it.port())
                    || ports.containsKey(it.port())));
    askedBefore = Set.copyOf(ports.keySet());
    List<NetworkPort> refused = new ArrayList<>();
    Optional<Message> reason = Optional.empty();
    for (List<NetworkPort> same :
        ports.keySet().stream()
            .collect(
                Collectors.groupingBy(NetworkPort::number, LinkedHashMap::new, Collectors.toList()))
            .values()) {
      String owner = ports.getOrDefault(same.get(0), "");
      try {
        mapAnywhere(router, local, same, MAY_MOVE.contains(owner));
      } catch (RefusedMappingException e) {
        reason = reason.or(() -> Optional.of(e.reason));
        if (reason.equals(Optional.of(e.reason))) {
          refused.addAll(same);
        }
      }
    }
    granted = List.copyOf(mappings);
    problem =
        Optional.of(
            reason
                .map(it -> Message.of("router-refuses", NetworkPort.text(refused), it))
                .orElse(Message.of("router-refused")));
  }

  /** Gets one outer port for all protocols of a port. */
  private void mapAnywhere(
      RouterClient router, String local, List<NetworkPort> same, boolean mayMove)
      throws RefusedMappingException {
    NetworkPort first = same.get(0);
    List<Integer> candidates =
        Stream.concat(
                Stream.of(lastOuter(first, any -> true)),
                OFFSETS.stream().map(it -> first.number() + it))
            .filter(it -> mayMove ? it <= 0xffff : it == first.number())
            .distinct()
            .toList();
    for (int wanted : candidates) {
      try {
        int outer = map(router, local, first, wanted);
        boolean fits = mayMove || outer == wanted;
        for (NetworkPort port : same.subList(1, same.size())) {
          fits = fits && map(router, local, port, outer) == outer;
        }
        if (fits) {
          return;
        }
      } catch (RefusedMappingException e) {
        if (!e.isTaken) {
          throw e;
        }
      }
      release(router, it -> same.contains(it.port()));
    }
    throw RefusedMappingException.taken();
  }

  private int map(RouterClient router, String local, NetworkPort port, int wanted)
      throws RefusedMappingException {
    Mapping made = new Mapping(router.url(), local, port, router.map(local, port, wanted));
    if (!mappings.contains(made)) {
      // NAT-PMP has one mapping for an inner port.
      mappings.removeIf(it -> it.router().isEmpty() && it.port().equals(port));
      mappings.add(made);
      save();
    }
    return made.outer();
  }

  private void release(RouterClient present, Predicate<Mapping> which) {
    Map<String, RouterClient> routers = new HashMap<>(Map.of(present.url(), present));
    if (mappings.removeIf(
        it ->
            which.test(it)
                && routers
                    .computeIfAbsent(it.router(), url -> new RouterClient(programs, url))
                    .unmap(it.local(), it.port(), it.outer()))) {
      save();
    }
  }

  private void save() {
    file.tryWrite(new Stored(List.copyOf(mappings)));
  }

  /**
   * A router with another outer address may lead to the Internet, to which nothing must be opened.
   */
  private boolean facesCommunity(RouterClient router, ReachResult seen) {
    String wanted = seen.at().getAddress().getHostAddress();
    Optional<String> outer = router.outerAddress();
    outer
        .filter(it -> !it.equals(wanted))
        .ifPresent(it -> problem = Optional.of(Message.of("router-elsewhere", it, wanted)));
    return outer.equals(Optional.of(wanted));
  }

  static String run(List<String> command) {
    try {
      var said =
          Command.run(
              command,
              Map.of("LC_ALL", "C", "PATH", "/usr/bin:/bin"),
              Path.of("/"),
              Duration.ofSeconds(12),
              65_536);
      return said.output() + "\n" + said.errors();
    } catch (IOException e) {
      log.debug("The router does not answer program={} reason={}", command.get(0), e.getMessage());
      return "";
    }
  }
}
