package community.cloudy.agent.api;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.base.Message;
import community.cloudy.gossip.serf.HostAddress;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Refuses callers who sit in a container on this machine: an app must not manage the node that runs
 * it. Docker gives its bridges known names; virtual machines may call.
 */
final class ContainerGate {

  private final Supplier<List<HostAddress>> addresses;

  /** Asks {@code addresses}, at every call, what this machine has. */
  ContainerGate(Supplier<List<HostAddress>> addresses) {
    this.addresses = addresses;
  }

  /** Returns what this machine has now. */
  static List<HostAddress> ofThisMachine() {
    try {
      return HostAddress.all();
    } catch (SocketException e) {
      return List.of();
    }
  }

  /**
   * Checks where a caller is.
   *
   * @throws ApiException if that is a network of containers
   */
  void check(InetAddress caller) {
    if (caller.isLoopbackAddress()) {
      return;
    }
    if (addresses.get().stream()
        .anyMatch(own -> HostAddress.isDockerBridge(own.link()) && own.isNextTo(caller))) {
      throw new ApiException(ProblemCode.FORBIDDEN, Message.of("api-closed-to-containers"));
    }
  }
}
