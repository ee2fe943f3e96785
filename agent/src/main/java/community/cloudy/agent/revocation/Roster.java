package community.cloudy.agent.revocation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.json.Json;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The other nodes to which a gossip key can be sealed. It outlasts announcements and Serf's list of
 * members, which forget a node within days. Not thread-safe.
 */
final class Roster {
  static final String SEAL = "seal";
  static final String PROOF = "proof";
  static final String REVOKERS = "revokers";

  /** Keeps a message within its limit. */
  private static final int MOST = 4000;

  private final Map<NodeKey, Entry> entries = new TreeMap<>();

  /**
   * One node.
   *
   * @param seal its public X25519 key
   * @param revokers the hash of its list of revokers
   * @param proof of the gossip key that it has, or that is sealed to it
   * @param at where it was last seen
   * @param since when this node first heard of it
   */
  record Entry(
      String node,
      NodeKey key,
      String seal,
      String revokers,
      String proof,
      Optional<Endpoint> at,
      Instant since) {
    boolean hasOneOf(List<Bytes> keys) {
      return keys.stream().anyMatch(it -> SignedText.proof(it, key).equals(proof));
    }

    private Entry with(String newProof, Optional<Endpoint> place) {
      return new Entry(node, key, seal, revokers, newProof, place, since);
    }
  }

  /**
   * Takes a node's record if it proves a current key: one signed under a former key admits nobody.
   */
  void learn(Announcement said, List<Bytes> keys, Instant now) {
    Map<String, String> told = said.offer().orElseThrow().attributes();
    Optional<Entry> known = find(said.key());
    Entry entry =
        new Entry(
            said.node(),
            said.key(),
            told.getOrDefault(SEAL, ""),
            told.getOrDefault(REVOKERS, ""),
            told.getOrDefault(PROOF, ""),
            known.flatMap(Entry::at),
            known.map(Entry::since).orElse(now));
    if ((known.isPresent() || entries.size() < MOST) && entry.hasOneOf(keys)) {
      entries.put(entry.key(), entry);
    }
  }

  void seenAt(NodeKey key, Endpoint at) {
    entries.computeIfPresent(key, (same, it) -> it.with(it.proof(), Optional.of(at)));
  }

  /** Keeps only the recipients of a new gossip key. */
  void rekeyed(Set<NodeKey> recipients, Bytes gossipKey) {
    entries.keySet().retainAll(recipients);
    entries.replaceAll((key, it) -> it.with(SignedText.proof(gossipKey, key), it.at()));
  }

  void removeIf(Predicate<Entry> gone) {
    entries.values().removeIf(gone);
  }

  Optional<Entry> find(NodeKey key) {
    return Optional.ofNullable(entries.get(key));
  }

  /**
   * Returns the nodes that have one of the keys. One that a change by hand has cut off stays out.
   */
  List<Entry> holding(List<Bytes> keys) {
    return entries.values().stream().filter(it -> it.hasOneOf(keys)).toList();
  }

  ArrayNode json() {
    ArrayNode all = Json.array();
    for (Entry it : entries.values()) {
      ObjectNode json =
          all.addObject()
              .put("node", it.node())
              .put("key", SignedText.hex(it.key()))
              .put(SEAL, it.seal())
              .put(REVOKERS, it.revokers())
              .put(PROOF, it.proof())
              .put("since", it.since().getEpochSecond());
      it.at().ifPresent(at -> put(json, at));
    }
    return all;
  }

  void restore(JsonNode json) {
    NodeKey key = SignedText.key(json.path("key").asText());
    entries.put(
        key,
        new Entry(
            json.path("node").asText(),
            key,
            json.path(SEAL).asText(),
            json.path(REVOKERS).asText(),
            json.path(PROOF).asText(),
            endpoint(json),
            Instant.ofEpochSecond(json.path("since").asLong())));
  }

  static void put(ObjectNode json, Endpoint at) {
    json.put("address", HexFormat.of().formatHex(at.address().array())).put("port", at.port());
  }

  static Optional<Endpoint> endpoint(JsonNode json) {
    return Optional.ofNullable(json.get("address"))
        .map(
            hex ->
                new Endpoint(
                    Bytes.wrap(HexFormat.of().parseHex(hex.asText())), json.path("port").asInt()));
  }
}
