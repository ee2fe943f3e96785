package community.cloudy.agent.api;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.base.Message;
import community.cloudy.containers.network.HostNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.util.function.Supplier;

/**
 * Refuses callers who sit in a container on this machine: an app must not manage the node that runs
 * it. Docker gives its bridges known names; virtual machines may call.
 */
final class ContainerGate {

  private final Supplier<HostNetwork> network;

  /** Asks {@code network}, at every call, what this machine has. */
  ContainerGate(Supplier<HostNetwork> network) {
    this.network = network;
  }

  /** Returns what this machine has now, or else what it last had. */
  static HostNetwork ofThisMachine() {
    try {
      return HostNetwork.read();
    } catch (IOException e) {
      return HostNetwork.current();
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
    if (network.get().isDocker(caller)) {
      throw new ApiException(ProblemCode.FORBIDDEN, Message.of("api-closed-to-containers"));
    }
  }
}
