package community.cloudy.gossip.discovery;

import community.cloudy.gossip.discovery.health.Target;
import community.cloudy.gossip.serf.Serf;
import community.cloudy.gossip.serf.wire.Bytes;

/** Where the check of a service goes: nowhere but where the service is announced to be. */
final class Checks {
  private Checks() {}

  static Target target(ServiceSpec spec, Serf serf) {
    ServiceEndpoint first = spec.offer().endpoints().get(0);
    String host =
        first.host().isEmpty()
            ? Listing.host(Bytes.wrap(serf.listenAddress().getAddress()))
            : first.host();
    return new Target(host, first.port());
  }

  /** Tells whether the service is on this machine, without looking up a name. */
  static boolean isLocal(ServiceSpec spec, Serf serf) {
    String host = spec.offer().endpoints().get(0).host();
    return host.matches("|localhost|::1|127\\.[0-9.]+")
        || Listing.isSame(host, Listing.host(serf.localMember().endpoint().address()));
  }
}
