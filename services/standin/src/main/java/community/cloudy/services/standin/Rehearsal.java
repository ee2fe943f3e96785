package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.standin.Attempts.Kind;
import community.cloudy.services.standin.Pact.Proof;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Finds out on the standby whether people could use an app if its own node died now. {@link #step}
 * is called by one thread at a time; all else from any.
 */
final class Rehearsal {
  private static final Duration BETWEEN_STARTS = Duration.ofDays(1);
  private static final long BETWEEN_CHECKS = Seat.looks(Duration.ofMinutes(1));

  private final Ledger ledger;
  private final Apps apps;
  private final Copies copies;
  private final Attempts attempts;
  private volatile Optional<Supplier<Doorway>> proxy = Optional.empty();
  private volatile boolean isVisiting;
  private volatile Optional<Terms.Names> checked = Optional.empty();
  private volatile String link = "";
  private volatile String obstacle = "";
  private Proof tried = Proof.NONE;
  private long steps;
  private boolean hasFailed;

  /**
   * What the app's own node is told.
   *
   * @param supported false from older releases, which only start the replica
   * @param current whether the present version, names and accounts have been rehearsed
   * @param blocker why people could not use it; empty if nothing is known against it
   * @param link where the owner can take the app over; empty without HTTPS
   */
  record Report(boolean supported, boolean current, String blocker, String link) {
    private static final Pattern LINK = Pattern.compile("https://[a-z0-9.:-]{1,240}/");
    static final Report NONE = new Report(false, false, "", "");

    Report {
      blocker = Printable.cut(Printable.plain(blocker), 600);
      link = LINK.matcher(link).matches() ? link : "";
    }
  }

  Rehearsal(Ledger ledger, Apps apps, Copies copies, Attempts attempts) {
    this.ledger = ledger;
    this.apps = apps;
    this.copies = copies;
    this.attempts = attempts;
  }

  /** {@code updated} returns the reverse proxy once that serves the app as it is now, or throws. */
  void useProxy(Supplier<Doorway> updated) {
    proxy = Optional.of(updated);
  }

  void step() {
    Pact pact = ledger.get();
    if (steps++ % BETWEEN_CHECKS == 0 || !obstacle.isEmpty() || !isChecked(pact)) {
      check(pact);
    }
    boolean isOld = Math.abs(copies.now() - pact.proof().at()) > BETWEEN_STARTS.toSeconds();
    boolean isDue = !covers(pact.proof(), pact) || (isOld && pact.isFollowed());
    if (!isDue || !covers(tried, pact)) {
      attempts.forget(Kind.PROVE);
    }
    if (isDue) {
      tried = proof(pact, 0);
      hasFailed = !attempts.inTime(Kind.PROVE, () -> rehearse(pact));
    }
  }

  /** An app without a site, or one that is only to be moved, is started and no more. */
  private Optional<Doorway> proxyFor(Pact pact) {
    return proxy
        .filter(any -> pact.terms().promise().standsIn() && !pact.terms().names().sites().isEmpty())
        .map(Supplier::get);
  }

  private void check(Pact pact) {
    String stack = pact.place().stack();
    try {
      Optional<Doorway> door = proxyFor(pact);
      link = door.flatMap(it -> it.standbyPage(stack)).orElse("");
      Optional<Message> found =
          apps.canRun()
              ? door.flatMap(it -> it.check(stack))
              : Optional.of(Message.of("standin-cannot-run", pact.terms().neighbour().node()));
      if (found.isEmpty() && !obstacle.isEmpty()) {
        attempts.forget(Kind.PROVE);
      }
      obstacle = found.map(Message::toString).orElse("");
    } catch (RefusedException e) {
      obstacle = Message.from(e).toString();
    }
    checked = Optional.of(pact.terms().names());
  }

  private void rehearse(Pact pact) {
    String stack = pact.place().stack();
    // An app with single sign-on asks its issuer while it starts.
    if (!pact.terms().names().logins().issuer().isEmpty()) {
      var unused = proxy.map(Supplier::get);
    }
    long begun = System.nanoTime();
    Proof proof;
    try {
      copies.parcel().show(pact.held().copy(), stack, Progress.NONE);
      proof = proof(pact, Duration.ofNanos(System.nanoTime() - begun).toSeconds() + 1);
      isVisiting = !pact.terms().names().certificate().isEmpty();
      Optional<Message> problem =
          isVisiting ? proxyFor(pact).flatMap(it -> it.visit(stack)) : Optional.empty();
      if (problem.isPresent()) {
        throw new ServiceException(ServiceException.Code.FAILED, problem.get());
      }
    } finally {
      isVisiting = false;
      apps.hide(stack);
    }
    // The start may have used what was unpacked a day ago: this reads all of the replica again.
    copies.parcel().keepUnpacked(pact.held().copy());
    copies.parcel().retain(pact.held().copy());
    ledger.change(it -> it.with(proof));
  }

  private Proof proof(Pact pact, long seconds) {
    return new Proof(
        seconds, copies.now(), pact.held().copy().files(), pact.held(), names(pact), false);
  }

  /** A changed password needs no new start; the check covers it. */
  private static String names(Pact pact) {
    Terms.Names names = pact.terms().names();
    String all =
        names.certificate()
            + names.logins().issuer()
            + names.logins().accounts().isEmpty()
            + pact.terms().promise().standsIn();
    return Sha256.of(all.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean covers(Proof proof, Pact pact) {
    return proof.held().copy().sameVersion(pact.held().copy()) && proof.names().equals(names(pact));
  }

  private boolean isChecked(Pact pact) {
    return checked.equals(Optional.of(pact.terms().names()));
  }

  /** Tells whether the proxy is to serve the replica, although no name leads there. */
  boolean isVisiting() {
    return isVisiting;
  }

  boolean hasFailed() {
    return hasFailed;
  }

  Report report() {
    Pact pact = ledger.get();
    String blocker =
        obstacle.isEmpty()
            ? attempts.reason(Kind.SHOW, Kind.NAMES, Kind.COPY, Kind.PROVE).orElse("")
            : obstacle;
    return new Report(true, covers(pact.proof(), pact) && isChecked(pact), blocker, link);
  }
}
