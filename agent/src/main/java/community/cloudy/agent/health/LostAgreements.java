package community.cloudy.agent.health;

import community.cloudy.agent.alerts.Outcome;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.peer.Agreement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reports each neighbour that no longer grants what this node relied on. */
record LostAgreements(Supplier<List<Agreement>> agreements) {
  private static final String NAME = "agreements";

  Check check(Instant now) {
    List<Finding> found;
    try {
      found = findings(now);
    } catch (ServiceException e) {
      // The checks of the state folder and of the peer port report an unreadable store.
      return Check.run(
          NAME,
          now,
          List::of,
          it -> Check.nameIn(it, NAME).isPresent() ? Outcome.UNRESOLVED : Outcome.PASSES);
    }
    return Check.run(
        NAME,
        now,
        () -> found,
        subject -> Check.nameIn(subject, NAME).map(this::outcome).orElse(Outcome.PASSES));
  }

  private List<Finding> findings(Instant now) {
    Map<String, List<Agreement>> byNode =
        agreements.get().stream()
            .filter(Agreement::lost)
            .collect(Collectors.groupingBy(Agreement::node, TreeMap::new, Collectors.toList()));
    return byNode.entrySet().stream().map(it -> finding(it.getKey(), it.getValue(), now)).toList();
  }

  private static Finding finding(String node, List<Agreement> lost, Instant now) {
    List<String> kinds = lost.stream().map(Agreement::kind).distinct().sorted().toList();
    return Finding.of(
            Issue.failing(
                    NAME + " " + node,
                    Message.of("agreement-lost", node, String.join(", ", kinds)),
                    now)
                .withFix(Message.of("agreement-lost-fix", node, kinds.get(0))))
        .needing(kinds.size() == 1 ? List.of("module " + kinds.get(0)) : List.of());
  }

  /** Neither asking again nor accepting the loss is a recovery. */
  private Outcome outcome(String node) {
    List<Agreement> own =
        agreements.get().stream()
            .filter(it -> it.node().equals(node))
            .filter(it -> it.direction() == Agreement.Direction.OUTGOING && !it.amends())
            .toList();
    if (own.stream().anyMatch(it -> it.state() == Agreement.State.ASKED)) {
      return Outcome.UNRESOLVED;
    }
    return !own.isEmpty() && own.stream().allMatch(Agreement::granted)
        ? Outcome.PASSES
        : Outcome.REMOVED;
  }
}
