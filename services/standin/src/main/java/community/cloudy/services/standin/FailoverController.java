package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.containers.data.Changes;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.standin.FailoverState.Consent;
import community.cloudy.services.standin.FailoverState.DivergedData;
import community.cloudy.services.standin.FailoverState.LeaderClaim;
import community.cloudy.services.standin.FailoverState.Phase;
import community.cloudy.services.standin.FailoverState.PromotionIntent;
import community.cloudy.services.standin.FailoverState.RehearsalResult;
import community.cloudy.services.standin.FailoverState.Replica;
import community.cloudy.services.standin.FailoverState.RoleState;
import community.cloudy.services.standin.RetryTracker.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/**
 * The failover state machine for one app on one node, primary or standby. Only {@link #step}
 * changes the phase, and one thread at a time calls it; all other methods are thread-safe. The
 * power may fail between any two lines, and the peer's status may be out of date.
 */
final class FailoverController {
  /** Timeouts are counted in ticks and never read from a clock, which may be wrong. */
  static final Duration TICK = Duration.ofSeconds(10);

  /** How long a restarted node waits for the peer's status before it starts the app without it. */
  private static final Duration STARTUP_WAIT = Duration.ofMinutes(2);

  /** How long a stopped app waits in a switchover for the peer to begin its promotion. */
  private static final Duration SWITCHOVER_TIMEOUT = Duration.ofMinutes(10);

  private final boolean isPrimary;
  private final FailoverStateStore stateStore;
  private final Apps apps;
  private final ReplicaStore replicas;
  private final RetryTracker retries;
  private final ReplicaPublisher publisher;
  private final StandbyMonitor standbyMonitor;
  private final LocalOutageDetector outage;
  private final AtomicLong ticks = new AtomicLong();
  private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
  private volatile Optional<PeerStatus> lastPeerStatus = Optional.empty();
  private volatile long lastHeartbeatAt;
  private volatile boolean isPeerAnswering;
  private volatile boolean isUnreachable;
  private volatile boolean switchoverRequested;
  private volatile boolean ended;
  private long waitsSince;

  /** An order from a person, queued until the next step. */
  sealed interface Command {}

  /** Promotes this node whatever the peer does; with {@code stays}, there is no failback. */
  record Promote(String by, boolean stays) implements Command {}

  /** After divergence, continues with this node's data ({@code own}) or with the peer's. */
  record ResolveDivergence(boolean own) implements Command {}

  /** Ends failover for the app. */
  record End() implements Command {}

  FailoverController(
      boolean isPrimary,
      FailoverStateStore stateStore,
      Apps apps,
      Parcel parcel,
      ReplicaStore.Fetcher fetcher,
      InstantSource clock) {
    this.isPrimary = isPrimary;
    this.stateStore = stateStore;
    this.apps = apps;
    retries = new RetryTracker(ticks::get);
    ReplicaProgress progress = new ReplicaProgress(() -> retries().madeProgress(Kind.REPLICATE));
    replicas = new ReplicaStore(stateStore, parcel, fetcher, progress, clock, ticks::get);
    publisher = new ReplicaPublisher(isPrimary, stateStore, apps, replicas, retries);
    outage = new LocalOutageDetector(apps, ticks::get);
    standbyMonitor = new StandbyMonitor(stateStore, apps, replicas, retries);
  }

  static long ticks(Duration time) {
    // Duration.dividedBy would calculate with BigDecimal.
    return time.toMillis() / TICK.toMillis();
  }

  /** Counts a tick, and whether gossip has the peer alive at it. */
  void tick(boolean isPeerAlive) {
    ticks.incrementAndGet();
    standbyMonitor.tick(isPeerAlive);
  }

  /** Records the result of a heartbeat: the peer's status, or empty if it did not answer. */
  void onHeartbeat(Optional<PeerStatus> status) {
    isPeerAnswering = status.isPresent();
    if (isPeerAnswering) {
      if (!status.map(PeerStatus::held).equals(lastPeerStatus.map(PeerStatus::held))) {
        // The fetch may have failed only because this replica replaced the old one.
        retries.reset(Kind.REPLICATE);
      }
      lastHeartbeatAt = replicas.now();
      lastPeerStatus = status;
      standbyMonitor.setPrimaryDown(status.orElseThrow().down());
    }
  }

  void submit(Command command) {
    retries.reset();
    commands.add(command);
  }

  /** Requests a switchover to the peer, or cancels one while the app still runs here. */
  void requestSwitchover(boolean wanted) {
    if (wanted) {
      retries.reset();
    }
    switchoverRequested = wanted;
  }

  /** Does the work of the current phase, which may take hours. */
  void step() {
    Optional<PeerStatus> theirs = peerStatus();
    if (isPrimary && state().terms().promise().hasStandby()) {
      outage.check(stack(), retries.reason(Kind.REPLICATE).isPresent());
    }
    if (state().place().consent() != Consent.KEPT) {
      theirs.map(status -> status.turn().claim()).ifPresent(this::adoptClaim);
    }
    for (Command command = commands.peek(); command != null && !ended; command = commands.peek()) {
      try {
        execute(command);
      } finally {
        commands.remove();
      }
    }
    if (ended) {
      return;
    }
    switch (state().place().consent()) {
      case ASKED -> {}
      case NO -> retries.runIfDue(Kind.CLEAN_UP, this::refuse);
      case KEPT -> retries.runIfDue(Kind.CLEAN_UP, this::finishTakingOwnership);
      case YES -> act(theirs.filter(status -> status.turn().claim().equals(claim())));
    }
  }

  /**
   * The peer's status counts only if it has the same claim as this node, so the caller filters it.
   */
  private void act(Optional<PeerStatus> theirs) {
    Optional<Apps.Awaited> awaited =
        awaited().filter(any -> phase() != Phase.STARTS && phase() != Phase.LOSES);
    if (awaited.isPresent() && recover(awaited.get(), theirs)) {
      return;
    }
    switch (phase()) {
      case FOLLOWS, SHOWS, TORN -> follow(theirs);
      case STARTS -> promote();
      case WRITES -> lead(theirs.filter(status -> status.turn().phase().isFollower()));
      case STOPS -> stopForSwitchover();
      case YIELDS -> awaitSwitchover(theirs);
      case LOSES -> retries.runIfDue(Kind.DEMOTE, this::demote);
    }
  }

  private Optional<Apps.Awaited> awaited() {
    return isPrimary ? apps.awaited(stack()) : Optional.empty();
  }

  /**
   * Gets the newest data for a primary that was restored on a new box, whose stored phase may be
   * out of date. Returns false if the standby leads, so that a failback brings them.
   */
  private boolean recover(Apps.Awaited awaited, Optional<PeerStatus> theirs) {
    if (isAwaitingPeer() || isOutdated()) {
      return true;
    }
    // The backup comes first: it has the host folders, and must not replace newer data later.
    boolean isRestoring = awaited.hasBackup() && awaited.restored().isEmpty();
    if (!claim().isPrimary()) {
      if (retries.run(Kind.RUN, this::fence) && theirs.isPresent() && claim().stays()) {
        apps.acceptRestored(stack());
      }
      return isRestoring;
    }
    // It starts nothing yet, but the node would stop waiting for this module.
    retries.run(Kind.RUN, () -> apps.keepUp(stack()));
    if (isRestoring) {
      return true;
    }
    long restored = awaited.restored().map(Instant::getEpochSecond).orElse(Long.MIN_VALUE);
    Optional<PeerStatus> newer =
        theirs
            .filter(it -> it.consent() == Consent.YES && it.held().exists())
            .filter(it -> !it.held().copy().id().equals(state().turn().declined()))
            .filter(it -> replicas.madeAt(it) > restored);
    if (newer.isPresent()) {
      retries.runIfDue(
          Kind.REPLICATE,
          () -> {
            replicas.fetch(newer.get(), false);
            beginPromotion(new PromotionIntent("", claim().stays(), false));
          });
    } else if (awaited.restored().isPresent()) {
      beginPromotion(new PromotionIntent("", claim().stays(), true));
    }
    return true;
  }

  private void adoptClaim(LeaderClaim theirs) {
    if (theirs.number() > claim().number()) {
      boolean mustDemote = theirs.isPrimary() != isPrimary && !phase().isFollower();
      switchoverRequested &= !mustDemote;
      retries.reset();
      stateStore.change(
          it -> it.with(it.turn().withClaim(theirs).withPhase(mustDemote ? Phase.LOSES : phase())));
    }
  }

  private void execute(Command command) {
    if (command instanceof End) {
      ended = retries.run(Kind.CLEAN_UP, this::end);
    } else if (command instanceof ResolveDivergence choice && phase() == Phase.TORN) {
      stateStore.change(
          it ->
              it.with(
                  it.turn()
                      .withIntent(new PromotionIntent("", false, choice.own()))
                      .withPhase(Phase.FOLLOWS)));
    } else if (command instanceof Promote promotion && phase().isFollower()) {
      Replica replica = state().held();
      boolean prefersOwn =
          awaited()
              .map(it -> it.restored().isPresent() && !replicas.parcel().has(replica.copy()))
              .orElse(
                  phase() == Phase.TORN
                      || state().turn().intent().own()
                      || replica.isFromPrimary());
      beginPromotion(
          new PromotionIntent(
              promotion.by(), promotion.stays(), isPrimary && prefersOwn && apps.has(stack())));
    }
  }

  private void beginPromotion(PromotionIntent intent) {
    stateStore.change(it -> it.with(it.turn().withIntent(intent).withPhase(Phase.STARTS)));
  }

  private void lead(Optional<PeerStatus> theirs) {
    if (isAwaitingPeer() || isOutdated()) {
      return;
    }
    if (!apps.has(stack())) {
      retries.runIfDue(Kind.RUN, this::failStackMissing);
    } else {
      retries.run(Kind.RUN, () -> apps.keepUp(stack()));
    }
    theirs
        .filter(status -> status.consent() == Consent.YES)
        .ifPresent(
            status ->
                retries.runIfDue(
                    Kind.REPLICATE, () -> publisher.step(status, switchoverRequested)));
  }

  private void failStackMissing() {
    throw new ServiceException(
        ServiceException.Code.NOT_FOUND, Message.of("standin-stack-gone", stack()));
  }

  private void stopForSwitchover() {
    boolean isPacked =
        retries.run(
            Kind.SWITCHOVER,
            () -> {
              fence();
              replicas.pack(it -> it.with(Phase.YIELDS));
            });
    waitsSince = ticks.get();
    if (!isPacked && phase() == Phase.STOPS) {
      abortSwitchover();
    }
  }

  private void awaitSwitchover(Optional<PeerStatus> theirs) {
    retries.run(Kind.RUN, this::fence);
    Optional<PeerStatus> declined =
        theirs.filter(
            status ->
                status.turn().declined().equals(state().held().copy().id())
                    || status.consent() != Consent.YES);
    if (theirs.filter(status -> status.turn().phase() == Phase.STARTS).isPresent()) {
      waitsSince = ticks.get();
    } else if (declined.isPresent() || ticks.get() - waitsSince > ticks(SWITCHOVER_TIMEOUT)) {
      String why = theirs.map(PeerStatus::problem).orElse("It does not answer.");
      retries.fail(
          Kind.SWITCHOVER, Message.of("standin-not-taken", peerName(), stack(), why).toString());
      abortSwitchover();
    }
  }

  /** Resumes under a higher epoch, because the peer may have been promoted after all. */
  private void abortSwitchover() {
    switchoverRequested = false;
    beginPromotion(new PromotionIntent(claim().by(), claim().stays(), true));
  }

  private void promote() {
    PromotionIntent intent = state().turn().intent();
    Replica replica = state().held();
    AtomicReference<Replica> used = new AtomicReference<>(replica);
    boolean isReady =
        retries.run(
            Kind.PROMOTE,
            () -> {
              if (!intent.own()) {
                used.set(
                    isPrimary || intent.stays()
                        ? restore(replica)
                        : standbyMonitor.startReplica(Long.MAX_VALUE, this::restore));
              } else if (claim().isPrimary() != isPrimary
                  && replica.exists()
                  && !replica.isFromPrimary()) {
                replicas.keep(replica.copy());
              }
            });
    if (!isReady) {
      stateStore.change(
          it ->
              it.with(
                  new RoleState(
                      claim(), Phase.FOLLOWS, intent, it.turn().wrote(), replica.copy().id())));
      return;
    }
    if (intent.own()) {
      // These are the app's only data, so the promotion goes on even if it is unhealthy.
      retries.run(Kind.RUN, () -> apps.up(stack()));
    }
    if (isPrimary && !claim().isPrimary()) {
      // The newest backup lacks the standby's writes, and may be of a rejected side.
      apps.backUpSoon(stack());
    }
    int number = claim().number() + (claim().isPrimary() == isPrimary ? 2 : 1);
    LeaderClaim mine =
        new LeaderClaim(
            number,
            intent.by(),
            Objects.requireNonNull(used.get()).copy().changes().fingerprint(),
            intent.stays());
    retries.reset(Kind.SERVE_READ_ONLY, Kind.REHEARSE, Kind.REPLICATE);
    stateStore.change(
        it -> it.with(new RoleState(mine, Phase.WRITES, PromotionIntent.NONE, number, "")));
  }

  private Replica restore(Replica replica) {
    if (!state().place().owns() && apps.has(stack())) {
      throw new ServiceException(
          ServiceException.Code.CONFLICT, Message.of("standin-name-taken", stack()));
    }
    if (!replica.equals(state().held())) {
      // The newest replica does not start, but it has data that now exist nowhere else.
      replicas.keep(state().held().copy());
    }
    stateStore.change(it -> it.withOwnership(true));
    replicas.parcel().start(replica.copy(), stack(), Progress.NONE);
    return replica;
  }

  /**
   * Fences the app, and backs up any data that the new leader did not start from. A standby also
   * packs them as a replica, so that they reach the primary.
   */
  private void demote() {
    fence();
    boolean has = state().place().owns() && apps.has(stack()) && awaited().isEmpty();
    Changes mine = has ? apps.changes(stack()) : Changes.NONE;
    if (!has
        || mine.fingerprint().equals(claim().base())
        || (isPrimary && replicas.hasSameContent(mine))) {
      stateStore.change(
          it -> it.with(it.turn().withIntent(PromotionIntent.NONE).withPhase(Phase.FOLLOWS)));
      return;
    }
    String backup = apps.setAside(stack());
    UnaryOperator<FailoverState> noted =
        it ->
            it.with(new DivergedData(mine, it.aside().backups()).and(backup))
                .with(
                    it.turn()
                        .withIntent(PromotionIntent.NONE)
                        .withPhase(isPrimary ? Phase.TORN : Phase.FOLLOWS));
    if (isPrimary) {
      stateStore.change(noted);
    } else {
      replicas.pack(noted);
    }
  }

  private void fence() {
    if (state().place().owns()) {
      apps.hold(stack(), Message.of("standin-held", stack(), peerName()).toString());
    }
  }

  private void follow(Optional<PeerStatus> theirs) {
    retries.run(Kind.RUN, this::retire);
    Optional<PeerStatus> leader =
        theirs.filter(
            status -> status.consent() == Consent.YES && claim().isPrimary() != isPrimary);
    leader
        .filter(status -> status.held().serial() > state().held().serial())
        .ifPresent(status -> retries.runIfDue(Kind.REPLICATE, () -> replicas.fetch(status, false)));
    RoleState turn = state().turn();
    if (leader.filter(this::isSwitchoverOffered).isPresent() && turn.phase() != Phase.TORN) {
      beginPromotion(new PromotionIntent("", !isPrimary, isPrimary && turn.intent().own()));
    } else if (!isPrimary && state().held().exists() && !state().place().owns()) {
      standbyMonitor.step();
    }
  }

  private boolean isSwitchoverOffered(PeerStatus theirs) {
    Replica replica = state().held();
    return theirs.turn().phase() == Phase.YIELDS
        && theirs.held().serial() == replica.serial()
        && !state().turn().declined().equals(replica.copy().id());
  }

  /**
   * The primary keeps its old stack, fenced; the standby removes its own, which it no longer needs.
   */
  private void retire() {
    fence();
    if (!isPrimary && state().place().owns()) {
      if (apps.has(stack())) {
        if (!state().turn().declined().isEmpty()) {
          // A promotion that was interrupted, and then failed, may have accepted writes.
          String backup = apps.setAside(stack());
          stateStore.change(it -> it.with(it.aside().and(backup)));
        }
        apps.remove(stack());
      }
      apps.letGo(stack());
      stateStore.change(it -> it.withOwnership(false));
    }
  }

  private void refuse() {
    stateStore.change(it -> it.with(it.terms().with(it.terms().names().withoutAccounts())));
    cleanUp();
  }

  private void cleanUp() {
    if (state().held().exists()) {
      end();
      Phase next = phase().isFollower() ? Phase.FOLLOWS : Phase.WRITES;
      stateStore.change(it -> it.with(Replica.NONE).with(RehearsalResult.NONE).with(next));
    }
  }

  /** Once the standby owns the app for good, only its host names and access rules remain here. */
  private void finishTakingOwnership() {
    cleanUp();
    ended = !apps.has(stack());
  }

  private void end() {
    if (!stack().isEmpty()) {
      apps.removeShown(stack());
      if (state().place().owns()) {
        apps.letGo(stack());
      }
    }
    replicas.parcel().delete();
  }

  boolean isPrimary() {
    return isPrimary;
  }

  FailoverStateStore stateStore() {
    return stateStore;
  }

  FailoverState state() {
    return stateStore.get();
  }

  Phase phase() {
    return state().turn().phase();
  }

  LeaderClaim claim() {
    return state().turn().claim();
  }

  String stack() {
    return state().place().stack();
  }

  FailoverTerms.Party peer() {
    return isPrimary ? state().terms().neighbour() : state().terms().home();
  }

  String peerName() {
    return peer().node();
  }

  ReplicaStore replicas() {
    return replicas;
  }

  StandbyMonitor standbyMonitor() {
    return standbyMonitor;
  }

  RetryTracker retries() {
    return retries;
  }

  /** Returns the peer's status; empty if the last heartbeat failed. */
  Optional<PeerStatus> peerStatus() {
    return isPeerAnswering ? lastPeerStatus : Optional.empty();
  }

  /** Returns the last status received since this agent started, even if heartbeats now fail. */
  Optional<PeerStatus> lastPeerStatus() {
    return lastPeerStatus;
  }

  /** Returns when that status arrived, in Unix time. */
  long lastHeartbeatAt() {
    return lastHeartbeatAt;
  }

  boolean isDown() {
    return outage.isDown();
  }

  /** Records whether neighbours have found that they cannot connect to this node. */
  void setUnreachable(boolean now) {
    isUnreachable = now;
  }

  /**
   * Tells whether the app has a standby and runs on this primary, which only its household can
   * reach.
   */
  boolean isUnreachable() {
    return isUnreachable
        && isPrimary
        && claim().isPrimary()
        && state().terms().promise().hasStandby();
  }

  boolean isSwitchoverRequested() {
    return switchoverRequested;
  }

  boolean hasPendingCommand() {
    return !commands.isEmpty();
  }

  /** Tells whether failover has ended for the app, and the cleanup is done. */
  boolean isEnded() {
    return ended;
  }

  /** Tells whether the app waits for the peer's first status before it starts. */
  boolean isAwaitingPeer() {
    return lastPeerStatus.isEmpty() && state().held().exists() && ticks.get() < ticks(STARTUP_WAIT);
  }

  /** Tells whether the peer has reported a promotion that no step has acted on yet. */
  boolean isOutdated() {
    return lastPeerStatus
        .filter(status -> status.turn().claim().number() > claim().number())
        .isPresent();
  }

  /** Returns the status that the peer fetches in its heartbeat. */
  PeerStatus ownStatus(String proxyKey) {
    boolean wants =
        isPrimary
            && phase() == Phase.FOLLOWS
            && (!claim().stays() || state().turn().intent().own())
            && retries.isDue(Kind.PROMOTE)
            && !isDown();
    return new PeerStatus(
        state(),
        wants,
        proxyKey,
        retries.problem(),
        replicas.now(),
        isDown(),
        standbyMonitor.rehearsal().report(),
        replicas.progress().text());
  }
}
