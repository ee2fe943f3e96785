package community.cloudy.agent.health;

import community.cloudy.agent.peers.AgreementConfirmations;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.SubjectStatus;
import community.cloudy.services.spi.peer.Agreement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Says of each neighbour that this node relies on whether it still grants what was agreed. */
record AgreementFindings(
    Supplier<List<Agreement>> agreements, AgreementConfirmations confirmations) {
  private static final String NAME = "agreements";

  Check check(Instant now) {
    List<Agreement> all;
    try {
      all = agreements.get();
    } catch (ServiceException e) {
      // The checks of the state folder and of the peer port report an unreadable store.
      return Check.of(NAME, now, List.of()).notSeeing(it -> it.kind() == Kind.AGREEMENT);
    }
    confirmations.expect(all);
    Map<String, List<Agreement>> byNode =
        all.stream()
            .filter(it -> it.direction() == Agreement.Direction.OUTGOING && !it.amends())
            .collect(Collectors.groupingBy(Agreement::node, TreeMap::new, Collectors.toList()));
    List<Finding> subjects = new ArrayList<>();
    byNode.forEach(
        (node, own) ->
            lost(node, own, now).or(() -> confirmed(node, own)).ifPresent(subjects::add));
    return Check.of(NAME, now, subjects.stream().filter(Finding::isIssue).toList())
        .listing(subjects);
  }

  private static Optional<Finding> lost(String node, List<Agreement> own, Instant now) {
    List<String> kinds =
        own.stream().filter(Agreement::lost).map(Agreement::kind).distinct().sorted().toList();
    if (kinds.isEmpty()) {
      return Optional.empty();
    }
    Issue issue =
        Issue.failing(
                Kind.AGREEMENT.of(node).toString(),
                Message.of("agreement-lost", node, String.join(", ", kinds)),
                now)
            .withFix(Message.of("agreement-lost-fix", node, kinds.get(0)));
    return Optional.of(
        Finding.of(issue)
            .needing(kinds.size() == 1 ? List.of(Kind.MODULE.of(kinds.get(0))) : List.of()));
  }

  /** The worst of its agreements counts. Asking again after a loss is no recovery. */
  private Optional<Finding> confirmed(String node, List<Agreement> own) {
    return own.stream()
        .flatMap(it -> confirmations.status(it).stream())
        .max(
            Comparator.comparing((SubjectStatus it) -> it.issue().isPresent())
                .thenComparing(it -> it.state() != Health.State.OK))
        .map(
            it ->
                Finding.of(it, Map.of())
                    .about(Kind.AGREEMENT.of(node), it.observed())
                    .needing(List.of(Subject.NETWORK, Kind.GOSSIP.whole())));
  }
}
