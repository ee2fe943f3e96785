package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.web.acme.PublicCertificate;
import community.cloudy.services.web.login.Doorkeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The reverse proxy's periodic work: certificates, relays and changes in the catalogue. */
final class Upkeep {
  private static final Duration RELAYS = Duration.ofSeconds(10);
  private static final Duration PERIOD = Duration.ofSeconds(2);
  // Among more nodes than this, other nodes' changes are followed once a minute.
  private static final int CROWD = 100;
  private static final int TICKS_A_MINUTE = 30;

  private final ModuleContext context;
  private final WebInstance web;
  private final AppliedConfig applied;
  private final Plan plan;
  private final Doorkeeper doorkeeper;
  private final PublicCertificate acme;
  private final AtomicBoolean dirty;
  private final SiteProbes sites;
  private volatile boolean isCrowded;
  private volatile SortedMap<String, Message> alerts = new TreeMap<>();
  private int ticks;

  private ModuleContext.Cancellable timer = () -> {};
  private ModuleContext.Cancellable listening = () -> {};
  private ModuleContext.Cancellable network = () -> {};

  Upkeep(
      ModuleContext context,
      WebInstance web,
      AppliedConfig applied,
      Plan plan,
      Doorkeeper doorkeeper,
      PublicCertificate acme,
      AtomicBoolean dirty) {
    this.context = context;
    this.web = web;
    this.applied = applied;
    this.plan = plan;
    this.doorkeeper = doorkeeper;
    this.acme = acme;
    this.dirty = dirty;
    sites = new SiteProbes(context, web, doorkeeper.healthPass());
  }

  SiteProbes sites() {
    return sites;
  }

  void start() {
    listening = context.catalogue().onNodeChange(this::heard);
    network = context.onNetworkChange(() -> dirty.set(true));
    timer = context.every(PERIOD, this::keepUp);
  }

  private void keepUp() {
    if (ticks % RELAYS.dividedBy(PERIOD) == 0) {
      doorkeeper.closeLostStreams(web.workload());
      web.outside().askRelays();
    }
    if (ticks % PublicCertificate.PERIOD.dividedBy(PERIOD) == 0) {
      acme.check(applied.settings().publicCertificate());
    }
    boolean isMinute = ticks++ % TICKS_A_MINUTE == 0;
    if (isMinute) {
      isCrowded = context.catalogue().nodes().size() > CROWD;
      doorkeeper.askAgain();
      alerts = web.outside().alerts();
      if (applied.own().isWanted(context.clock().instant(), applied.settings().root())) {
        Published.fetch(context, applied.own().key()).ifPresent(applied::take);
      }
      boolean led =
          new ServedNames(context).lead(web.label() + "." + applied.settings().zone().text());
      applied.learn(before -> before.led(led));
    }
    boolean isNews = dirty.getAndSet(false);
    if (isNews || isMinute || plan.isOther()) {
      applied.follow(isMinute);
      sites.checkSoon(isMinute);
    }
  }

  private void heard(Optional<String> node) {
    if (!isCrowded || node.map(context.node()::equals).orElse(true)) {
      dirty.set(true);
    }
  }

  SortedMap<String, Message> alerts() {
    return alerts;
  }

  void stop() {
    timer.close();
    sites.close();
    listening.close();
    network.close();
  }
}
