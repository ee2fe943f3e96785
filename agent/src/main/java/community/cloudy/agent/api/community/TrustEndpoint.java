package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.Services;
import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.peer.Agreement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Tells whose key each node's name belongs to, and lets a person accept another. */
final class TrustEndpoint {
  private final Services services;

  private final Community community;
  private final Supplier<List<Agreement>> agreements;

  TrustEndpoint(Community community, Supplier<List<Agreement>> agreements) {
    this.agreements = agreements;
    this.community = community;
    services = community.services();
  }

  record Trust(List<TrustedNode> nodes, List<RefusedSource> refused) {}

  record TrustedNode(
      String node,
      String keyFingerprint,
      boolean trusted,
      boolean revoked,
      @Doc("Of another key that signs with this name.") Optional<String> claimedFingerprint,
      @Doc("While another key claims the name: the kinds of agreements with the pinned one.")
          List<String> agreements) {}

  private TrustedNode describe(Discovery.Pin pin) {
    boolean revoked = community.revoked().containsKey(pin.key());
    // Nobody is to give this node's own name away; the doctor reports such a claim.
    Optional<NodeKey> claimed =
        pin.claimed().filter(any -> !pin.node().equals(community.localMember().name()));
    return new TrustedNode(
        pin.node(),
        pin.key().fingerprint(),
        pin.trusted() && !revoked,
        revoked,
        claimed.map(NodeKey::fingerprint),
        claimed.stream()
            .flatMap(any -> agreements.get().stream())
            .filter(it -> it.pursued() && it.key().equals(pin.key().fingerprint()))
            .map(Agreement::kind)
            .distinct()
            .sorted()
            .toList());
  }

  record RefusedSource(String address, long count) {}

  record TrustAccept(String node, @Doc(pattern = "[0-9a-f]{64}") String keyFingerprint) {}

  Reply answer() {
    return Reply.json(
        new Trust(
            services.pins().stream().map(this::describe).toList(),
            services.refusedSources().entrySet().stream()
                .map(source -> new RefusedSource(source.getKey(), source.getValue()))
                .toList()));
  }

  CompletableFuture<Reply> accept(Call call) {
    TrustAccept asked = call.body().as(TrustAccept.class);
    Runnable accept = () -> services.accept(asked.node(), asked.keyFingerprint());
    community.revocations().ifPresentOrElse(it -> it.accept(asked.node(), accept), accept);
    return Reply.now(asked);
  }
}
