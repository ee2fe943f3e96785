package community.cloudy.services.watch;

import community.cloudy.base.Message;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Finds where the way to a silent node ends, by what the way was while it answered. */
final class Routes {
  private final Tracer tracer;

  /** Follows the way to an address. */
  interface Tracer {
    /**
     * Returns the addresses that answer on the way, the nearest first.
     *
     * @throws IOException if it cannot be followed
     */
    List<String> trace(String address) throws IOException;

    /** Returns what the DNS calls an address; that itself if it has no name. */
    default String name(String address) {
      return address;
    }
  }

  /**
   * Why a node is silent.
   *
   * @param router the first on the way that no longer answers; empty if there is none
   * @param sentence for people; empty if nothing is known
   */
  record Cause(String router, Message sentence) {
    static final Cause UNKNOWN = new Cause("", Message.EMPTY);
  }

  Routes(Tracer tracer) {
    this.tracer = tracer;
  }

  /** Returns the way to a node that is there; {@code known} if no better one is found. */
  List<String> learn(InetAddress node, List<String> known) {
    String address = node.getHostAddress();
    try {
      List<String> hops = tracer.trace(address);
      if (hops.contains(address)) {
        return hops;
      }
      // It has just gone, or its firewall keeps quiet.
      return known.contains(address)
          ? known
          : Stream.concat(hops.stream(), Stream.of(address)).toList();
    } catch (IOException e) {
      return known;
    }
  }

  /**
   * Looks for the cause.
   *
   * @param found those of other nodes a moment ago: routers answer few questions in a row
   */
  Cause cause(List<String> route, Collection<Cause> found) {
    if (route.isEmpty()) {
      return Cause.UNKNOWN;
    }
    return found.stream()
        .filter(it -> route.contains(it.router()))
        .findFirst()
        .orElseGet(() -> traced(route));
  }

  private Cause traced(List<String> route) {
    int own = route.size() - 1;
    List<String> answering;
    try {
      answering = tracer.trace(route.get(own));
    } catch (IOException e) {
      return Cause.UNKNOWN;
    }
    int first = answering.stream().mapToInt(route::indexOf).max().orElse(-1) + 1;
    if (first > own) {
      return new Cause("", Message.of("part-watch-address-answers"));
    } else if (first < own) {
      String router = route.get(first);
      return new Cause(router, Message.of("part-watch-router-down", named(router)));
    }
    return own == 0 ? Cause.UNKNOWN : new Cause("", Message.of("part-watch-routers-answer"));
  }

  private String named(String router) {
    String name = tracer.name(router);
    return name.equals(router) ? router : name + " (" + router + ")";
  }
}
