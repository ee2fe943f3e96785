package community.cloudy.agent.modules;

import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.SubjectStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How a module is.
 *
 * @param descriptor what it is
 * @param config how it is set; empty if the configuration does not name it
 * @param phase where it is in its life
 * @param status how its service is; why not, if it does not run
 * @param since when phase and health became so
 * @param issues all that is wrong with it, its own failing health included
 * @param idle whether it has nothing to do yet
 * @param subjects how each of its zones, folders or the like is
 */
public record ModuleState(
    Descriptor descriptor,
    Optional<ModuleConfig> config,
    Phase phase,
    Status status,
    Instant since,
    List<Issue> issues,
    boolean idle,
    List<SubjectStatus> subjects) {
  /** Copies the lists. */
  public ModuleState {
    issues = List.copyOf(issues);
    subjects = List.copyOf(subjects);
  }

  /**
   * Returns its health for the owner. Neighbours are told that of {@link #status}, because a
   * service that still answers must not be hidden from them.
   */
  public Health.State health() {
    return failure().isPresent() ? Health.State.FAILING : status.health().state();
  }

  /** Returns the evidence of {@link #health}. */
  public Message evidence() {
    return failure().map(Issue::evidence).orElseGet(() -> status.health().message());
  }

  /** Tells whether it is seen to work, or has nothing to do. */
  public boolean isOk() {
    return health() == Health.State.OK || (idle && health() == Health.State.UNKNOWN);
  }

  private Optional<Issue> failure() {
    return issues.stream().filter(it -> it.severity() == Issue.Severity.FAILING).findFirst();
  }

  /** Where a module is in its life. */
  public enum Phase {
    /** The configuration does not want it. */
    DISABLED,
    /** Somebody has stopped it for now. */
    STOPPED,
    /** It could not start, and will try again. */
    WAITING,
    /** It is at work. */
    RUNNING
  }
}
