package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.standin.FailoverState.RehearsalResult;
import community.cloudy.services.standin.RetryTracker.Kind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Tests on the standby whether people could use an app if the primary failed now. One thread at a
 * time calls {@link #step}; all other methods are thread-safe.
 */
final class FailoverRehearsal {
  private static final Duration BETWEEN_STARTS = Duration.ofDays(1);
  private static final long BETWEEN_CHECKS = FailoverController.ticks(Duration.ofMinutes(1));

  private final FailoverStateStore stateStore;
  private final Apps apps;
  private final ReplicaStore replicas;
  private final RetryTracker retries;
  private volatile Optional<Supplier<Doorway>> proxy = Optional.empty();
  private volatile boolean isVisiting;
  private volatile Optional<FailoverTerms.Names> checked = Optional.empty();
  private volatile String link = "";
  private volatile String obstacle = "";
  private RehearsalResult tried = RehearsalResult.NONE;
  private long steps;
  private boolean hasFailed;

  /**
   * The readiness that the standby reports to the primary, as JSON with these keys.
   *
   * @param supported true; without it, a primary of the last release sends no accounts
   * @param current whether the present version, names and accounts have been rehearsed
   * @param blocker why people could not use the app; empty if no reason is known
   * @param link where the owner can promote the standby; empty without HTTPS
   */
  record Report(boolean supported, boolean current, String blocker, String link) {
    private static final Pattern LINK = Pattern.compile("https://[a-z0-9.:-]{1,240}/");
    static final Report NONE = new Report(true, false, "", "");

    Report {
      blocker = Printable.cut(Printable.plain(blocker), 600);
      link = LINK.matcher(link).matches() ? link : "";
    }
  }

  FailoverRehearsal(
      FailoverStateStore stateStore, Apps apps, ReplicaStore replicas, RetryTracker retries) {
    this.stateStore = stateStore;
    this.apps = apps;
    this.replicas = replicas;
    this.retries = retries;
  }

  /** {@code updated} returns the reverse proxy once that serves the app as it is now, or throws. */
  void useProxy(Supplier<Doorway> updated) {
    proxy = Optional.of(updated);
  }

  void step() {
    FailoverState state = stateStore.get();
    if (steps++ % BETWEEN_CHECKS == 0 || !obstacle.isEmpty() || !isChecked(state)) {
      check(state);
    }
    boolean isOld = Math.abs(replicas.now() - state.proof().at()) > BETWEEN_STARTS.toSeconds();
    boolean isDue = !covers(state.proof(), state) || (isOld && state.isReplicated());
    if (!isDue || !covers(tried, state)) {
      retries.reset(Kind.REHEARSE);
    }
    if (isDue) {
      tried = proof(state, 0);
      hasFailed = !retries.runIfDue(Kind.REHEARSE, () -> rehearse(state));
    }
  }

  /** An app without a site, or one that is only to be moved, is started but not visited. */
  private Optional<Doorway> proxyFor(FailoverState state) {
    return proxy
        .filter(
            any -> state.terms().promise().hasStandby() && !state.terms().names().sites().isEmpty())
        .map(Supplier::get);
  }

  private void check(FailoverState state) {
    String stack = state.place().stack();
    try {
      Optional<Doorway> reverseProxy = proxyFor(state);
      link = reverseProxy.flatMap(it -> it.standbyPage(stack)).orElse("");
      Optional<Message> found =
          apps.canRun()
              ? reverseProxy.flatMap(it -> it.check(stack))
              : Optional.of(Message.of("standin-cannot-run", state.terms().neighbour().node()));
      if (found.isEmpty() && !obstacle.isEmpty()) {
        retries.reset(Kind.REHEARSE);
      }
      obstacle = found.map(Message::toString).orElse("");
    } catch (RefusedException e) {
      obstacle = Message.from(e).toString();
    }
    checked = Optional.of(state.terms().names());
  }

  private void rehearse(FailoverState state) {
    String stack = state.place().stack();
    // An app with single sign-on asks its issuer while it starts.
    if (!state.terms().names().logins().issuer().isEmpty()) {
      var unused = proxy.map(Supplier::get);
    }
    long begun = System.nanoTime();
    RehearsalResult proof;
    try {
      replicas.parcel().show(state.held().copy(), stack, Progress.NONE);
      proof = proof(state, Duration.ofNanos(System.nanoTime() - begun).toSeconds() + 1);
      isVisiting = !state.terms().names().certificate().isEmpty();
      Optional<Message> problem =
          isVisiting ? proxyFor(state).flatMap(it -> it.visit(stack)) : Optional.empty();
      if (problem.isPresent()) {
        throw new ServiceException(ServiceException.Code.FAILED, problem.get());
      }
    } finally {
      isVisiting = false;
      apps.hide(stack);
    }
    // The start may have used what was unpacked a day ago: this reads all of the replica again.
    replicas.parcel().keepUnpacked(state.held().copy());
    replicas.parcel().retain(state.held().copy());
    stateStore.change(it -> it.with(proof));
  }

  private RehearsalResult proof(FailoverState state, long seconds) {
    return new RehearsalResult(
        seconds, replicas.now(), state.held().copy().files(), state.held(), names(state), false);
  }

  /** A changed password needs no new start; the check covers it. */
  private static String names(FailoverState state) {
    FailoverTerms.Names names = state.terms().names();
    String all =
        names.certificate()
            + names.logins().issuer()
            + names.logins().accounts().isEmpty()
            + state.terms().promise().hasStandby();
    return Sha256.of(all.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean covers(RehearsalResult proof, FailoverState state) {
    return proof.held().copy().sameVersion(state.held().copy())
        && proof.names().equals(names(state));
  }

  private boolean isChecked(FailoverState state) {
    return checked.equals(Optional.of(state.terms().names()));
  }

  /** Tells whether the proxy is to serve the replica, although no name leads there. */
  boolean isVisiting() {
    return isVisiting;
  }

  boolean hasFailed() {
    return hasFailed;
  }

  Report report() {
    FailoverState state = stateStore.get();
    String blocker =
        obstacle.isEmpty()
            ? retries
                .reason(Kind.SERVE_READ_ONLY, Kind.ROUTING, Kind.REPLICATE, Kind.REHEARSE)
                .orElse("")
            : obstacle;
    return new Report(true, covers(state.proof(), state) && isChecked(state), blocker, link);
  }
}
