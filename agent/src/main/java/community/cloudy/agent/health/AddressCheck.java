package community.cloudy.agent.health;

import community.cloudy.agent.community.Community;
import community.cloudy.agent.config.GossipConfig;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.OwnAddress;
import java.net.InetAddress;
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
          case MEMBERS -> hasLivingMember() ? Diagnosis.ADDRESS_MEMBERS : unconfirmed();
          case DEFAULT_ROUTE -> Diagnosis.ADDRESS_ROUTE;
          case LEFT_OVER -> own.isMissing() ? Diagnosis.ADDRESS_MISSING : Diagnosis.ADDRESS_GUESSED;
        };
    return new Finding("address", diagnosis, seen);
  }

  /** An exchange with members that have all gone since says nothing about the present. */
  private boolean hasLivingMember() {
    String self = community.localMember().name();
    return community.members().stream()
        .anyMatch(it -> it.status() == MemberStatus.ALIVE && !it.name().equals(self));
  }

  private Diagnosis unconfirmed() {
    return HostNetwork.current()
            .find(community.listenAddress())
            .filter(HostAddress::outward)
            .isPresent()
        ? Diagnosis.ADDRESS_ROUTE
        : Diagnosis.ADDRESS_GUESSED;
  }

  /** An address given by gossip.advertise may be another machine's: a router's that forwards. */
  private boolean isGone(InetAddress address) {
    return config.advertise().isEmpty() && !HostNetwork.current().isOwn(address);
  }

  /**
   * Tells whether a link to other machines is up. A tunnel stays up when the link below it is gone.
   */
  static boolean hasNetwork() {
    return HostNetwork.current().addresses().stream()
        .anyMatch(it -> it.use() == HostAddress.Use.OTHERS || it.outward());
  }

  /** Returns a link that has an address but no connection, as when its cable is out. */
  static Optional<String> deadLink() {
    return HostNetwork.current().down().stream()
        .filter(it -> !it.address().isLoopbackAddress() && !HostAddress.isForContainers(it.link()))
        .map(HostAddress::link)
        .findFirst();
  }

  /** Returns it in English. */
  public String text() {
    return look().evidence().toString();
  }
}
