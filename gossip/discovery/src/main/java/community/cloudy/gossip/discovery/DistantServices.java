package community.cloudy.gossip.discovery;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.catalogue.Dads;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The services that a full catalogue leaves out. While everything fits, nothing here asks another
 * node. For any thread but the event loop.
 */
public final class DistantServices {
  private final LoopCalls loop;
  private final Dads dads;

  DistantServices(LoopCalls loop, Dads dads) {
    this.loop = loop;
    this.dads = dads;
  }

  /** Returns those of the nodes that are members whose services are not stored here. */
  public Set<String> among(Set<String> nodes) {
    return loop.call(
        () -> nodes.stream().filter(dads.retention()::isMissing).collect(Collectors.toSet()));
  }

  /** Stores the services of these nodes at any distance, instead of those named before. */
  public void keep(Set<String> nodes) {
    loop.call(
        () -> {
          dads.retention().require("agreements", nodes);
          return true;
        });
  }

  /** Fetches the services of distant nodes into the catalogue; waits up to 1.5 s. */
  public void fetch(List<String> nodes) {
    loop.lookUp(
        () ->
            CompletableFuture.allOf(
                nodes.stream().map(dads.lookup()::node).toArray(CompletableFuture<?>[]::new)));
  }

  /** Does the same for services with one of the types, if any is given, and all of the words. */
  public void search(List<String> types, List<String> words) {
    loop.lookUp(() -> dads.lookup().search(types, words));
  }

  /** Says which of these nodes' services are still unknown after a {@link #fetch}, if any are. */
  public Optional<Message> unanswered(List<String> nodes) {
    return Optional.of(loop.call(() -> dads.retention().missing(nodes)))
        .filter(it -> !it.isEmpty())
        .map(it -> Message.of("services-node-not-asked", String.join(", ", it)));
  }

  /** Says why the stored services with such types and words may not be all, if they may not. */
  public Optional<Message> incomplete(List<String> types, List<String> words) {
    int missing =
        loop.call(
            () ->
                dads.lookup().foundAll(types, words)
                    ? 0
                    : dads.retention().missing(List.of()).size());
    return missing == 0
        ? Optional.empty()
        : Optional.of(Message.of("services-incomplete", missing));
  }
}
