package community.cloudy.services.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.gossip.discovery.Health;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the node would list of a module. */
public final class Reported {
  private Reported() {}

  /** Returns its own issues and those of its subjects. */
  public static List<Issue> issues(ServiceInstance<?> module) {
    return Stream.concat(
            module.issues().stream(), statuses(module).flatMap(it -> it.issue().stream()))
        .toList();
  }

  /** Returns the state of a subject, by its printed form; empty if it is not listed. */
  public static Optional<Health.State> state(ServiceInstance<?> module, String subject) {
    return statuses(module)
        .filter(it -> it.subject().toString().equals(subject))
        .map(SubjectStatus::state)
        .findFirst();
  }

  /** Lets time pass for a subject whose probe has stopped; a last result may still arrive. */
  public static void awaitExpiry(TestContext context, ServiceInstance<?> module, String subject) {
    await()
        .untilAsserted(
            () -> {
              context.ageResults(Duration.ofHours(1));
              assertThat(state(module, subject)).contains(Health.State.UNKNOWN);
              assertThat(issues(module))
                  .anyMatch(
                      it -> it.subject().equals(subject) && it.code().equals(SubjectStatus.STALE));
            });
  }

  private static Stream<SubjectStatus> statuses(ServiceInstance<?> module) {
    return module.subjects().stream().flatMap(it -> it.statuses().stream());
  }
}
