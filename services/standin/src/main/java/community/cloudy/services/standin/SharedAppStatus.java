package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.containers.data.Changes;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Sentence;
import community.cloudy.services.standin.FailoverState.Consent;
import community.cloudy.services.standin.FailoverState.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of an app that two nodes share, as the API returns it. Components and enum constants
 * are part of the API: {@code home} is the primary, {@code neighbour} the standby, and {@code
 * number} the epoch.
 */
@Doc(name = "SharedApp")
record SharedAppStatus(
    String app,
    @Doc("The node whose app it is.") String home,
    @Doc("The standby node, or the node that it was moved to.") String neighbour,
    @Doc("Whether this node is its home.") boolean own,
    @Doc("Its name on this node; none before the neighbour has agreed.") Optional<String> stack,
    State state,
    @Doc("The size of its data when the neighbour was asked.") long bytes,
    @Doc("Whether the other node answers.") boolean heard,
    @Doc("The outage length in minutes that triggers failover; absent if it is only moved.")
        Optional<Long> silenceMinutes,
    @Doc("The maximum age of a replica that is served automatically.") Optional<Long> maxAgeMinutes,
    @Doc("Whether temporary writes to the replica are allowed, and discarded.") boolean throwAway,
    @Doc("Who may enable writes besides its owner.") List<String> deputies,
    @Doc("The time of the neighbour's replica.") Optional<Instant> asOf,
    @Doc("How long the neighbour last took to start the replica.") Optional<Long> restoreSeconds,
    @Doc("Whether its host name and HTTPS also work on the standby node.") boolean named,
    @Doc("Increases each time another node becomes the writable one.") int number,
    @Doc("The deputy who opened it.") Optional<String> openedBy,
    @Doc("After a split brain: the last changes on each node.") List<Version> versions,
    @Doc("Backups on this node that keep what the running app lacks.") List<String> kept,
    @Sentence Optional<String> problem,
    @Doc("Whether writes are enabled after the outage without a password.") boolean writable,
    @Doc("When the neighbour last rehearsed it with success.") Optional<Instant> rehearsed,
    @Doc("The neighbour's page for it, where the owner can take it over.") Optional<String> link,
    @Doc("The progress of the current replica transfer.") @Sentence Optional<String> transfer) {

  @Doc(name = "SharedAppState")
  enum State {
    /** The standby's owner has not answered. */
    ASKED,
    REFUSED,
    /** The standby has not rehearsed the replica yet. */
    PREPARING,
    READY,
    /** A rehearsal or the replication has failed; the problem says why. */
    NOT_READY,
    /** The app runs on the primary and can be moved, but has no failover. */
    MOVABLE,
    /** The standby's replica is older than the owner allows for automatic failover. */
    STALE,
    /** The standby does not answer, so its readiness is unknown. */
    UNHEARD,
    /** This node has restarted, and waits for the peer's status before it starts the app. */
    ASKING,
    SHOWN,
    /** Failed over: the standby is promoted and accepts writes. */
    CARRIED,
    MOVED,
    /** The app is stopped for a promotion, a demotion or a switchover. */
    CHANGING,
    /** Diverged: both nodes accepted writes, and a person must choose. */
    TORN,
    /** The standby has taken ownership of the app. */
    KEPT,
    /** Neither node runs it. */
    NOWHERE
  }

  /** The data on one node. */
  @Doc(name = "SharedVersion")
  record Version(
      String node, Optional<Instant> changed, @Doc("The newest few.") List<String> files) {
    static Version of(String node, Changes changes) {
      return new Version(node, time(changes.last()), changes.files());
    }
  }

  static SharedAppStatus of(FailoverController controller) {
    FailoverState stored = controller.state();
    FailoverTerms terms = stored.terms();
    FailoverTerms.Policy policy = terms.promise();
    StandbyReadiness readiness = new StandbyReadiness(controller);
    Optional<FailoverState> standby = readiness.standby();
    State state = state(controller);
    Optional<FailoverTerms.Policy> made =
        Optional.of(policy).filter(FailoverTerms.Policy::hasStandby);
    return new SharedAppStatus(
        terms.app(),
        terms.home().node(),
        terms.neighbour().node(),
        controller.isPrimary(),
        text(controller.stack()),
        state,
        terms.bytes(),
        controller.peerStatus().isPresent(),
        made.map(it -> it.silence() / 60),
        made.map(it -> it.maxAge() / 60),
        policy.throwAway(),
        policy.deputyNames(),
        asOf(controller),
        standby.map(it -> it.proof().seconds()).filter(seconds -> seconds > 0),
        !terms.names().certificate().isEmpty(),
        controller.claim().number(),
        text(controller.claim().by()),
        controller.phase() == Phase.TORN ? versions(controller) : List.of(),
        stored.aside().backups(),
        state == State.NOT_READY ? readiness.blocker() : failure(controller),
        policy.writable(),
        standby
            .map(FailoverState::proof)
            .filter(it -> it.held().exists())
            .flatMap(it -> time(it.at())),
        text(readiness.report().link()),
        text(controller.replicas().progress().text())
            .or(() -> controller.peerStatus().flatMap(it -> text(it.transfer()))));
  }

  /** Prefers the standby's status, which describes its data before its replica has arrived. */
  private static List<Version> versions(FailoverController controller) {
    FailoverState.Replica theirs =
        controller.lastPeerStatus().map(PeerStatus::held).orElse(controller.state().held());
    return List.of(
        Version.of(controller.state().terms().home().node(), controller.state().aside().mine()),
        Version.of(
            controller.peerName(),
            theirs.isFromPrimary() ? Changes.NONE : theirs.copy().changes()));
  }

  /** Returns the current failure of either node. */
  static Optional<String> failure(FailoverController controller) {
    return text(controller.retries().problem())
        .or(
            () ->
                controller
                    .peerStatus()
                    .flatMap(status -> text(status.problem()))
                    .map(it -> controller.peerName() + ": " + it));
  }

  private static Optional<String> text(String text) {
    return Optional.of(text).filter(it -> !it.isEmpty());
  }

  private static Optional<Instant> time(long second) {
    return Optional.of(second).filter(it -> it > 0 && it < 1L << 37).map(Instant::ofEpochSecond);
  }

  /** Returns the time of the standby's replica by this node's clock, whatever the peer's says. */
  private static Optional<Instant> asOf(FailoverController controller) {
    FailoverState.Replica mine = controller.state().held();
    if (!controller.isPrimary()) {
      return time(mine.made());
    }
    return controller
        .lastPeerStatus()
        .filter(status -> status.held().exists())
        .flatMap(
            status ->
                time(
                    status.held().serial() == mine.serial()
                        ? mine.made()
                        : controller.lastHeartbeatAt()
                            - Math.max(0, status.now() - status.held().made())));
  }

  private static State state(FailoverController controller) {
    Optional<FailoverState> theirs = controller.lastPeerStatus().map(PeerStatus::pact);
    Consent consent =
        controller.isPrimary()
            ? theirs.map(it -> it.place().consent()).orElse(Consent.YES)
            : controller.state().place().consent();
    if (consent != Consent.YES) {
      return consent == Consent.KEPT
          ? State.KEPT
          : consent == Consent.NO ? State.REFUSED : State.ASKED;
    } else if (controller.isOutdated()) {
      return State.CHANGING;
    }
    boolean isAway = !controller.claim().isPrimary();
    boolean bothFollow =
        controller
            .peerStatus()
            .map(PeerStatus::turn)
            .filter(turn -> turn.phase().isFollower() && turn.claim().equals(controller.claim()))
            .isPresent();
    return switch (controller.phase()) {
      case STARTS, STOPS, YIELDS, LOSES -> State.CHANGING;
      case SHOWS -> State.SHOWN;
      case TORN -> State.TORN;
      case WRITES ->
          controller.isAwaitingPeer()
              ? State.ASKING
              : isAway ? away(controller) : new StandbyReadiness(controller).state();
      case FOLLOWS ->
          bothFollow
              ? State.NOWHERE
              : isAway ? away(controller) : new StandbyReadiness(controller).state();
    };
  }

  private static State away(FailoverController controller) {
    return controller.claim().stays() ? State.MOVED : State.CARRIED;
  }

  /** Returns the alert for this node's owner; empty while nobody needs to act. */
  Optional<Message> alert() {
    return switch (state) {
      case STALE -> Optional.of(Message.of("standin-stale", app, neighbour));
      case NOT_READY ->
          Optional.of(
              Message.of("standin-not-ready", neighbour, app, Message.uncoded(problem.orElse(""))));
      case SHOWN ->
          own
              ? Optional.of(Message.of("standin-handed-over", neighbour, app))
              : Optional.of(Message.of("standin-shown", home, app));
      case TORN -> Optional.of(Message.of("standin-torn", app, neighbour));
      case REFUSED -> Optional.of(Message.of("standin-refused", neighbour, app)).filter(any -> own);
      case NOWHERE -> Optional.of(Message.of("standin-nowhere", home, neighbour, app));
      default -> problem.map(Message::uncoded);
    };
  }
}
