package community.cloudy.services.bind.named;

import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.services.bind.settings.BindSettings;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.settings.Network;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Split DNS: devices on the box's home network get its address there for its own names. All their
 * other questions are forwarded to the internal view.
 *
 * @param zone this node's name in the community's zone
 * @param carried the addresses of those of its apps that run on another node, by label
 */
public record HouseholdView(String zone, HostAddress lan, Map<String, InetAddress> carried) {
  static final String FILE = "zones/household.zone";

  /**
   * Returns one for a box behind NAT, or for one with apps and a home network beside the
   * community's.
   */
  public static Optional<HouseholdView> of(BindSettings settings, ModuleContext context) {
    if (!settings.catalogue().enabled() || context.address().isLoopbackAddress()) {
      return Optional.empty();
    }
    HostNetwork host = HostNetwork.current();
    return host.addresses().stream()
        .filter(it -> it.use() == HostAddress.Use.OTHERS && !it.isNextTo(context.address()))
        .filter(
            it ->
                it.address().equals(context.listenAddress())
                    || (host.homesBeside(context.address()).contains(it)
                        && (context.doorway().isPresent()
                            || !context.containerServices().isEmpty())))
        // The view recurses, which only the community's networks may.
        .filter(
            it ->
                settings.networks().stream()
                    .anyMatch(
                        allowed -> allowed.holds(it.address()) && allowed.length() <= it.prefix()))
        .max(Comparator.comparing(it -> it.address().equals(context.listenAddress())))
        .flatMap(
            lan ->
                Labels.ofNode(context.node())
                    .map(
                        label ->
                            new HouseholdView(
                                label + "." + settings.catalogue().zone().text(),
                                lan,
                                carriedAway(context))));
  }

  private static Map<String, InetAddress> carriedAway(ModuleContext context) {
    Catalogue catalogue = context.catalogue();
    Map<String, InetAddress> carried = new TreeMap<>();
    for (Delegation one :
        Delegation.among(Delegation.announcedTo(context.node(), catalogue), catalogue).keySet()) {
      if (one.node().equals(context.node())) {
        catalogue
            .address(one.to())
            .ifPresent(at -> one.labels().forEach(label -> carried.put(label, at)));
      }
    }
    return carried;
  }

  void write(Conf conf, BindSettings settings, Path folder) {
    conf.begin("view", Conf.quoted("household"));
    conf.line("match-clients", Conf.list(Conf.network(new Network(lan.address(), lan.prefix()))));
    conf.line("match-recursive-only yes").line("recursion yes");
    conf.line("dnssec-validation no").line("empty-zones-enable no").line("max-cache-size 2m");
    conf.line("forward only")
        .line("forwarders", Conf.list(new Conf.Token("127.0.0.1 port " + settings.port())));
    String node = zone.substring(0, zone.indexOf('.') + 1);
    Stream.concat(
            Stream.of(zone), settings.catalogue().publicZone().map(it -> node + it.text()).stream())
        .forEach(
            name ->
                conf.begin("zone", Conf.quoted(name))
                    .line("type primary")
                    .line("file", Conf.path(folder.resolve(FILE)))
                    .end());
    conf.end();
  }

  String zoneFile(BindSettings settings) {
    StringBuilder text =
        new StringBuilder(
            "$TTL %1$d\n@ SOA @ hostmaster 1 1d 1h 1w %1$d\n@ NS @\n"
                .formatted(settings.catalogue().ttl().toSeconds()));
    Map<String, InetAddress> names = new TreeMap<>(carried);
    names.put("@", lan.address());
    names.put("*", lan.address());
    names.forEach(
        (name, at) ->
            text.append(
                "%s %s %s\n"
                    .formatted(
                        name, at instanceof Inet4Address ? "A" : "AAAA", at.getHostAddress())));
    return text.toString();
  }
}
