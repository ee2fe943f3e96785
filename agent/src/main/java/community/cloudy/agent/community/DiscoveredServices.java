package community.cloudy.agent.community;

import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.discovery.DistantServices;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.NodeRecord;
import community.cloudy.gossip.discovery.PortExposure;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Report;
import community.cloudy.gossip.discovery.witness.History;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The services as the discovery module knows them, and what other networks list. */
record DiscoveredServices(Discovery discovery, OtherNetworks others) implements Services {
  @Override
  public List<Service> all() {
    return each().toList();
  }

  @Override
  public Stream<Service> each() {
    return Stream.concat(discovery.eachService(), others.each());
  }

  @Override
  public Stream<Service> ofTypes(Set<String> types) {
    return Stream.concat(
        discovery.servicesOfTypes(types), others.each().filter(it -> it.hasType(types)));
  }

  @Override
  public Stream<Service> of(String node) {
    discovery.distant().fetch(List.of(node));
    return stored(node);
  }

  @Override
  public Optional<Service> one(String node, String id) {
    return discovery.service(node, id).or(() -> others.one(node, id));
  }

  @Override
  public List<ServiceSpec> own() {
    return discovery.own();
  }

  @Override
  public Optional<Report> report(String id) {
    return discovery.report(id);
  }

  @Override
  public Optional<History.Past> past(String id) {
    return discovery.past(id);
  }

  @Override
  public List<String> unseenByLegacyNodes() {
    return discovery.unseenByLegacyNodes();
  }

  @Override
  public void announce(ServiceSpec spec, boolean replace) {
    discovery.announce(spec, replace);
  }

  @Override
  public void withdraw(String id) {
    discovery.withdraw(id);
  }

  @Override
  public void push(String id, Health health) {
    discovery.push(id, health);
  }

  @Override
  public void tellRuns(Map<String, String> lines) {
    discovery.tellRuns(lines);
  }

  @Override
  public List<Map<String, String>> runs() {
    return discovery.runs();
  }

  @Override
  public List<Discovery.Pin> pins() {
    return discovery.pins();
  }

  @Override
  public void accept(String node, String fingerprint) {
    discovery.accept(node, fingerprint);
  }

  @Override
  public Map<String, Long> refusedSources() {
    return discovery.refusedSources();
  }

  @Override
  public Map<String, Long> metrics() {
    return discovery.metrics();
  }

  @Override
  public Optional<NodeRecord> node(String name) {
    return discovery.node(name);
  }

  @Override
  public void tellPorts(Map<String, String> lines, PortExposure ports) {
    discovery.tellPorts(lines, ports);
  }

  @Override
  public Stream<Service> stored(String node) {
    return Stream.concat(discovery.storedOf(node), imported().filter(it -> it.node().equals(node)));
  }

  @Override
  public Stream<Service> stored(Set<String> nodes, Set<String> types) {
    return Stream.concat(
        discovery.storedOf(nodes, types),
        imported().filter(it -> it.hasType(types) && nodes.contains(it.node())));
  }

  @Override
  public Optional<DistantServices> distant() {
    return Optional.of(discovery.distant());
  }

  @Override
  public Optional<NodeKey> pinned(String node) {
    return discovery.pinned(node);
  }

  @Override
  public Stream<Service> imported() {
    return others.each();
  }

  @Override
  public Set<String> remembered() {
    return discovery.remembered();
  }
}
