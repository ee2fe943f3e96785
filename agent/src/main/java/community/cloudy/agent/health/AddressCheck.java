package community.cloudy.agent.health;

import community.cloudy.agent.community.Community;
import community.cloudy.agent.config.GossipConfig;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.gossip.serf.OwnAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Map;
import java.util.Optional;

/** Says at which address others are told that this node is, and why. */
public record AddressCheck(Community community, GossipConfig config) {
  public Finding look() {
    OwnAddress own = community.ownAddress();
    Map<String, String> seen =
        Map.of("address", own.address().getHostAddress(), "link", own.link());
    Diagnosis diagnosis =
        switch (own.reason()) {
          case CONFIGURED ->
              isGone(own.address()) ? Diagnosis.ADDRESS_GONE : Diagnosis.ADDRESS_CONFIGURED;
          case MEMBERS -> Diagnosis.ADDRESS_MEMBERS;
          case DEFAULT_ROUTE -> Diagnosis.ADDRESS_ROUTE;
          case LEFT_OVER -> own.isMissing() ? Diagnosis.ADDRESS_MISSING : Diagnosis.ADDRESS_GUESSED;
        };
    return new Finding("address", diagnosis, seen);
  }

  /** An address given by gossip.advertise may be another machine's: a router's that forwards. */
  private boolean isGone(InetAddress address) {
    try {
      return config.advertise().isEmpty()
          // All of 127.0.0.0/8 is this machine's, though the interface lists one address.
          && !address.isLoopbackAddress()
          && NetworkInterface.getByInetAddress(address) == null;
    } catch (SocketException e) {
      return false;
    }
  }

  /**
   * Tells whether a link to other machines is up. A tunnel stays up when the link below it is gone.
   */
  static boolean hasNetwork() {
    try {
      return HostAddress.all().stream()
          .anyMatch(it -> it.use() == HostAddress.Use.OTHERS || it.outward());
    } catch (SocketException e) {
      // Java also throws if no interface has an address.
      return false;
    }
  }

  /** Returns a link that has an address but no connection, as when its cable is out. */
  static Optional<String> deadLink() {
    try {
      for (NetworkInterface link : NetworkInterface.networkInterfaces().toList()) {
        if (!link.isUp()
            && !link.isLoopback()
            && !HostAddress.isForContainers(link.getName())
            && link.inetAddresses().findAny().isPresent()) {
          return Optional.of(link.getName());
        }
      }
      return Optional.empty();
    } catch (SocketException e) {
      return Optional.empty();
    }
  }

  /** Returns it in English. */
  public String text() {
    return look().evidence().toString();
  }
}
