package community.cloudy.agent.revocation;

import static java.nio.charset.StandardCharsets.UTF_8;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.store.Sha256;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The verified votes that a node has heard, and what they decide. Not thread-safe. */
final class Votes {
  /** Of owners and of revokers each, so that made-up owners cannot crowd out the revokers. */
  private static final int MOST = 500;

  private record Ballot(Vote.Motion motion, NodeKey signer) {}

  private final Set<String> revokers;
  private final Map<Ballot, Vote> votes = new LinkedHashMap<>();

  /** Makes an empty one; {@code revokers} are fingerprints. */
  Votes(Set<String> revokers) {
    this.revokers = Set.copyOf(revokers);
  }

  boolean isRevoker(NodeKey key) {
    return revokers.contains(key.fingerprint());
  }

  /** Returns how many revokers must agree: more than half, and never one alone. */
  int quorum() {
    return Math.max(2, revokers.size() / 2 + 1);
  }

  /** Returns a hash by which nodes see whether they list the same revokers. */
  String revokersHash() {
    return Sha256.of(String.join(",", new TreeSet<>(revokers)).getBytes(UTF_8));
  }

  /** Keeps a vote if it is valid; tells whether it is kept now. */
  boolean add(Vote vote) {
    Ballot ballot = new Ballot(vote.motion(), vote.signed().signer());
    if (!votes.containsKey(ballot)
        && (vote.isByOwner() || isRevoker(ballot.signer()))
        && all().filter(it -> it.isByOwner() == vote.isByOwner()).count() < MOST
        && vote.isGenuine()) {
      restore(vote);
    }
    return votes.containsKey(ballot);
  }

  /** Keeps a vote that was verified before a restart. */
  void restore(Vote vote) {
    votes.put(new Ballot(vote.motion(), vote.signed().signer()), vote);
  }

  Stream<Vote> all() {
    return votes.values().stream();
  }

  /** Returns how many revokers have voted for each motion, those in {@code revoked} left out. */
  Map<Vote.Motion, Integer> count(Set<NodeKey> revoked) {
    Map<Vote.Motion, Integer> counts = new LinkedHashMap<>();
    votes.keySet().stream()
        .filter(it -> isRevoker(it.signer()) && !revoked.contains(it.signer()))
        .forEach(it -> counts.merge(it.motion(), 1, Integer::sum));
    return counts;
  }

  /** Returns the motions that are carried. */
  List<Vote.Motion> carried(Set<NodeKey> revoked) {
    return Stream.concat(
            all().filter(Vote::isByOwner).map(Vote::motion),
            count(revoked).entrySet().stream()
                .filter(it -> it.getValue() >= quorum())
                .map(Map.Entry::getKey))
        .toList();
  }
}
