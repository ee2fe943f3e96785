package community.cloudy.services.web.acme;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.Workers;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Sentence;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.web.settings.PublicCertificateSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets and renews the node's wildcard certificate in the community's public zone. Thread-safe. */
public final class PublicCertificate implements AutoCloseable {
  /** The attribute by which a DNS server offers the zone, and a reverse proxy asks for a name. */
  public static final String ATTRIBUTE = "public_zone";

  /** How often {@link #check} is to be called. */
  public static final Duration PERIOD = Duration.ofSeconds(20);

  private static final Logger log = LoggerFactory.getLogger(PublicCertificate.class);
  private static final int SKIPPED_WHILE_HEALTHY = 14;
  private static final int RENEW_IN_LAST = 3;
  private static final int ALERT_IN_LAST = 6;

  private final ModuleContext context;
  private final Path folder;
  private final String label;
  private final Runnable renewed;
  private final StateFile<Issued> issued;
  private final StateFile<Attempts> attempts;
  private volatile Optional<Checked> checked = Optional.empty();
  private Optional<Thread> worker = Optional.empty();
  private int skipped;
  private boolean closed;

  private record Checked(PublicCertificateSettings settings, List<Message> problems) {}

  /** How far the node's public certificate is. */
  public record PublicCertificateState(
      @Doc("The node's name in the public zone; none while this is off.") Optional<String> name,
      @Doc("Whether the certificate is valid and served, and the name resolves to this node.")
          boolean ready,
      @Doc("When the certificate expires.") Optional<Instant> ends,
      @Doc("What is wrong, and what to do.") @Sentence Optional<Message> problem,
      @Doc("The public zones that the community's DNS servers offer.") List<String> zones) {}

  /** Reads what is kept in {@code folder}; {@code renewed} hears of each new certificate. */
  public PublicCertificate(ModuleContext context, Path folder, String label, Runnable renewed) {
    this.context = context;
    this.folder = folder;
    this.label = label;
    this.renewed = renewed;
    issued = new StateFile<>(folder.resolve("acme-certificate.json"), Issued.class, Issued.NONE);
    attempts =
        new StateFile<>(folder.resolve("acme-attempts.json"), Attempts.class, Attempts.none(""));
  }

  private Optional<String> name(PublicCertificateSettings settings) {
    return settings.zone().map(zone -> label + "." + zone.text());
  }

  /** Returns the certificate for these settings, which may have expired. */
  public Optional<Issued> issued(PublicCertificateSettings settings) {
    return Optional.of(issued.get()).filter(it -> name(settings).equals(Optional.of(it.name())));
  }

  private Optional<List<Message>> problems(PublicCertificateSettings settings) {
    return checked.filter(it -> it.settings().equals(settings)).map(Checked::problems);
  }

  /** Checks the name and orders a certificate if one is due, on a thread of its own. */
  public synchronized void check(PublicCertificateSettings settings) {
    boolean healthy = problems(settings).filter(List::isEmpty).isPresent() && !isDue(settings);
    if (closed
        || settings.zone().isEmpty()
        || worker.filter(Thread::isAlive).isPresent()
        || (healthy && skipped++ < SKIPPED_WHILE_HEALTHY)) {
      return;
    }
    skipped = 0;
    worker = Optional.of(new DaemonThreads("acme").newThread(() -> run(settings)));
    worker.get().start();
  }

  private boolean isDue(PublicCertificateSettings settings) {
    return issued(settings)
        .filter(
            it ->
                it.ca().equals(settings.ca())
                    && !it.isInLast(RENEW_IN_LAST, context.clock().instant()))
        .isEmpty();
  }

  private void run(PublicCertificateSettings settings) {
    ZoneServers servers = new ZoneServers(context, label, settings.zone().orElseThrow().text());
    List<Message> problems = new ArrayList<>();
    try {
      servers.resolutionProblem().ifPresent(problems::add);
      // The first certificate moves apps and the login to the name, so that must work before.
      if (isDue(settings) && (problems.isEmpty() || issued(settings).isPresent())) {
        order(settings, servers).filter(it -> !problems.contains(it)).ifPresent(problems::add);
      }
    } catch (RefusedException e) {
      problems.add(e.message());
    }
    Optional<Checked> before = checked;
    checked = Optional.of(new Checked(settings, problems));
    if (!before.equals(checked)) {
      context.changed();
    }
  }

  private Optional<Message> order(PublicCertificateSettings settings, ZoneServers servers) {
    String order =
        String.join(
            " ",
            servers.name(),
            settings.ca(),
            settings.email().orElse(""),
            settings.caRoot().map(Path::toString).orElse(""));
    Attempts before = attempts.get().order().equals(order) ? attempts.get() : Attempts.none(order);
    Instant now = context.clock().instant();
    if (!before.allows(now)) {
      return Optional.of(waiting(before));
    }
    Optional<Message> obstacle = Lego.obstacle(Lego.PROGRAM).or(servers::probe);
    if (obstacle.isPresent()) {
      return obstacle;
    }
    attempts.change(any -> before.begun(now));
    try {
      Issued fresh = new Lego(folder.resolve("lego"), settings, servers).order();
      issued.change(any -> fresh);
      attempts.change(it -> it.succeeded(fresh.lifetime(), now));
      log.info("Public certificate issued name={} until={}", fresh.name(), fresh.ends());
      renewed.run();
      return Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      log.warn("Public certificate not issued: {}", e.getMessage());
      return Optional.of(
          waiting(attempts.change(it -> it.failed(String.valueOf(e.getMessage()), now))));
    }
  }

  private static Message waiting(Attempts last) {
    String next = last.next().toString().substring(0, 16).replace('T', ' ');
    if (last.error().isEmpty()) {
      return Message.of("public-certificate-waits", next);
    }
    return last.isRateLimited()
        ? Message.of("public-certificate-rate-limited", next, last.error())
        : Message.of("public-certificate-failed", next, last.error());
  }

  /**
   * Returns what is wrong. It is a failure only once renewals have failed for half of their time.
   */
  public List<Issue> issues(PublicCertificateSettings settings) {
    Instant now = context.clock().instant();
    List<Issue> issues = new ArrayList<>();
    problems(settings)
        .orElse(List.of())
        .forEach(it -> issues.add(Issue.warning("public name", it, now)));
    issued(settings)
        .filter(it -> it.isInLast(ALERT_IN_LAST, now))
        .ifPresent(
            it ->
                issues.add(
                    Issue.failing(
                        "public certificate",
                        Message.of(
                            "public-certificate-expires",
                            it.name(),
                            it.ends().toString().substring(0, 10)),
                        now)));
    return issues;
  }

  /** Returns how far it is; {@code served} tells whether Caddy has the name. */
  public PublicCertificateState state(PublicCertificateSettings settings, boolean served) {
    Optional<Message> problem = issues(settings).stream().map(Issue::evidence).findFirst();
    return new PublicCertificateState(
        name(settings),
        served && problems(settings).isPresent() && problem.isEmpty(),
        issued(settings).map(Issued::ends),
        problem,
        ZoneServers.all(context).map(ZoneServers::zoneOf).distinct().sorted().toList());
  }

  /** Ends an order that is under way. */
  @Override
  public void close() {
    Optional<Thread> last;
    synchronized (this) {
      closed = true;
      last = worker;
    }
    last.ifPresent(Workers::close);
  }
}
