package community.cloudy.agent.peers;

import community.cloudy.base.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Talks to one router by Debian's clients. Their exit codes do not tell a refusal, so their output
 * is read. It reads the router's table once, so make one for each round of requests.
 */
final class RouterClient {
  static final String NATPMPC = "/usr/bin/natpmpc";
  static final String UPNPC = "/usr/bin/upnpc";

  /** Renewed at every reachability check. */
  private static final String LEASE_SECONDS = "3600";

  private static final String FAILURE = "AddPortMapping\\(.*\\) failed with code ";

  private final Function<List<String>, String> programs;
  private final String url;

  /** From "TCP 7946" to "192.168.1.50:7946". */
  private @Nullable Map<String, String> table;

  /**
   * Asks nothing yet.
   *
   * @param programs runs a command, and returns its output
   * @param url the router's UPnP description; empty for NAT-PMP, which asks the default gateway
   */
  RouterClient(Function<List<String>, String> programs, String url) {
    this.programs = programs;
    this.url = url;
  }

  String url() {
    return url;
  }

  /** The router does not make a mapping. */
  static final class RefusedMappingException extends Exception {
    private static final long serialVersionUID = 1;
    final transient Message reason;
    final boolean isTaken;

    RefusedMappingException(Message reason, boolean isTaken) {
      super(reason.toString());
      this.reason = reason;
      this.isTaken = isTaken;
    }

    static RefusedMappingException taken() {
      return new RefusedMappingException(Message.of("router-port-taken"), true);
    }
  }

  /** Without -i, upnpc skips a router whose outer address is private, as in a mesh. */
  static List<RouterClient> discoverUpnp(Function<List<String>, String> programs, String local) {
    return Pattern.compile("desc: (http://[0-9.:]+/\\S*)")
        .matcher(programs.apply(List.of(UPNPC, "-i", "-m", local, "-P")))
        .results()
        .map(it -> it.group(1))
        .distinct()
        .limit(4)
        .map(it -> new RouterClient(programs, it))
        .toList();
  }

  Optional<String> outerAddress() {
    return find(
        "(?:Public IP address :|ExternalIPAddress =) ([0-9.]+)", url.isEmpty() ? run() : run("-s"));
  }

  /** Returns the outer port that was granted, which need not be the one asked for. */
  int map(String local, NetworkPort port, int outer) throws RefusedMappingException {
    if (url.isEmpty()) {
      String said = run("-a", outer, port.number(), port.protocol().name(), LEASE_SECONDS);
      return find("Mapped public port ([1-9]\\d{0,4}) ", said)
          .map(Integer::parseInt)
          .orElseThrow(() -> refused(find("failed : (.+)", said)));
    }
    // Some routers would give us another device's port without a word.
    if (listed(port, outer).filter(it -> !it.equals(local + ":" + port.number())).isPresent()) {
      throw RefusedMappingException.taken();
    }
    Function<String, String> add =
        lease ->
            run("-e", "Cloudy", "-a", local, port.number(), outer, port.protocol().name(), lease);
    String said = add.apply(LEASE_SECONDS);
    // OnlyPermanentLeasesSupported, as in RouterOS; others call the lease an invalid argument.
    if (find(FAILURE + "(725|402)", said).isPresent()) {
      said = add.apply("0");
    }
    Optional<String> failure = find(FAILURE + "(.+)", said);
    Optional<String> target = find("InternalIP:Port = (\\S+)", said);
    if (failure.filter(it -> it.startsWith("718")).isPresent()
        || target.filter(it -> !it.equals(local + ":" + port.number())).isPresent()) {
      throw RefusedMappingException.taken();
    }
    // Not every router can be asked for the entry that it has just made.
    if (failure.isPresent() || (target.isEmpty() && !said.contains("GetSpecificPortMapping"))) {
      throw refused(failure);
    }
    table().put(key(port, outer), local + ":" + port.number());
    return outer;
  }

  /** Tells whether the mapping is gone. One that another device has got meanwhile is left alone. */
  boolean unmap(String local, NetworkPort port, int outer) {
    if (url.isEmpty()) {
      run("-a", 0, port.number(), port.protocol().name(), 0);
      return true; // At the latest when its lease is over.
    }
    if (leadsElsewhere(local, port, outer)) {
      return true;
    }
    table().remove(key(port, outer));
    // 714 is NoSuchEntryInArray.
    return find("DeletePortMapping.* : (0|714)\\b", run("-d", outer, port.protocol().name()))
        .isPresent();
  }

  private boolean leadsElsewhere(String local, NetworkPort port, int outer) {
    Optional<String> target = listed(port, outer);
    if (target.isPresent()) {
      return !target.get().equals(local + ":" + port.number());
    }
    // A router that lists nothing tells whose a port is when it is asked for it again.
    try {
      return map(local, port, outer) != outer;
    } catch (RefusedMappingException e) {
      return e.isTaken;
    }
  }

  private Optional<String> listed(NetworkPort port, int outer) {
    return Optional.ofNullable(table().get(key(port, outer)));
  }

  private static String key(NetworkPort port, int outer) {
    return port.protocol().name() + " " + outer;
  }

  private Map<String, String> table() {
    if (table == null) {
      table =
          Pattern.compile("\\d (TCP|UDP) +(\\d+)->(\\S+)")
              .matcher(run("-l"))
              .results()
              .collect(
                  Collectors.toMap(
                      it -> it.group(1) + " " + it.group(2),
                      it -> it.group(3),
                      (first, later) -> first,
                      HashMap::new));
    }
    return table;
  }

  private static RefusedMappingException refused(Optional<String> reason) {
    return new RefusedMappingException(
        reason.map(Message::uncoded).orElse(Message.of("router-no-answer")), false);
  }

  private String run(Object... arguments) {
    return programs.apply(
        Stream.concat(
                url.isEmpty() ? Stream.of(NATPMPC) : Stream.of(UPNPC, "-i", "-u", url),
                Stream.of(arguments).map(Object::toString))
            .toList());
  }

  private static Optional<String> find(String pattern, String output) {
    return Pattern.compile(pattern).matcher(output).results().findFirst().map(it -> it.group(1));
  }
}
