package community.cloudy.gossip.discovery;

import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.discovery.catalogue.Statements;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What nodes say of themselves in records that are listed as no service. */
final class OwnStatements {

  private final String self;
  private final LoopCalls loop;
  private final Dads dads;
  private Map<String, String> keyLines = Map.of();
  private Map<String, String> peerLines = Map.of();

  OwnStatements(String self, LoopCalls loop, Dads dads) {
    this.self = self;
    this.loop = loop;
    this.dads = dads;
  }

  void tellRuns(Map<String, String> lines) {
    state(Statements.RUNS, "Versions that run here", lines);
  }

  synchronized void tellKeys(Map<String, String> lines) {
    keyLines = Map.copyOf(lines);
    Map<String, String> all = new TreeMap<>(keyLines);
    all.putAll(peerLines);
    state(Statements.KEYS, "Public keys of this node", all);
  }

  List<Announcement> keys() {
    return loop.call(() -> dads.known(Statements.KEYS)).stream()
        .map(Dads.Known::announcement)
        .toList();
  }

  List<Map<String, String>> runs() {
    return loop.call(() -> dads.known(Statements.RUNS)).stream()
        .map(Dads.Known::announcement)
        .filter(said -> Statements.isRuns(said) && !said.node().equals(self))
        .<Map<String, String>>map(said -> said.offer().orElseThrow().attributes())
        .toList();
  }

  synchronized void tellPorts(Map<String, String> lines) {
    peerLines = Map.copyOf(lines);
    tellKeys(keyLines);
  }

  /** Returns what a key tells by {@link #tellKeys}; on the event loop. */
  Map<String, String> attributes(NodeKey key) {
    return dads.known(key, Statements.KEYS)
        .flatMap(it -> it.announcement().offer())
        .<Map<String, String>>map(Announcement.Offer::attributes)
        .orElse(Map.of());
  }

  private void state(String id, String title, Map<String, String> lines) {
    TreeMap<String, String> attributes = new TreeMap<>(lines);
    attributes.put("guests", "no");
    Announcement.Offer offer =
        new Announcement.Offer(
            id,
            title,
            "",
            List.of(new ServiceEndpoint("tcp", "", 7946, "")),
            attributes,
            Health.unchecked());
    loop.call(() -> lines.isEmpty() ? dads.withdraw(id) : dads.announce(id, offer));
  }
}
