package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.services.bind.Configuration.InUse;
import community.cloudy.services.bind.named.Dns;
import community.cloudy.services.bind.named.ServedZone;
import community.cloudy.services.bind.settings.Server;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Subject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/** Finds secondary zones that are not served, or will expire because their primary is silent. */
final class SecondaryZones {
  static final Duration PERIOD = Duration.ofSeconds(15);

  // BIND's limits for the timers of an SOA record.
  private static final long MIN_REFRESH_SECONDS = 300;
  private static final long MAX_EXPIRE_SECONDS = Duration.ofDays(24 * 7).toSeconds();

  /** Zones as they were first seen with their present expiry, before any retry. */
  private final Map<String, ServedZone> refreshed = new TreeMap<>();

  private final ProbeResults results;
  private final boolean isForeign;

  SecondaryZones(ModuleContext context) {
    // A zone counts at the second check in a row, because its first transfer takes a moment.
    results = context.probeResults(Subject.Kind.ZONE, PERIOD, 2);
    isForeign = context.mode() == RunMode.EXTERNAL;
  }

  ProbeResults results() {
    return results;
  }

  synchronized void check(InUse used, Dns dns, Instant now) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    used.plan().zones().stream()
        .filter(it -> it instanceof Zone.Secondary && !isForeign)
        .forEach(it -> names.add(it.name().toString(true)));
    try {
      List<ServedZone> all = served(used);
      Map<String, Optional<Issue>> found = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      for (ServedZone zone : all) {
        if (zone.type().equals("secondary") || zone.type().equals("slave")) {
          found.merge(
              zone.name(), issue(zone, used, dns, now), (one, other) -> one.or(() -> other));
        }
      }
      names.addAll(found.keySet());
      results.expect(names);
      for (String name : names) {
        Optional<Issue> issue = found.computeIfAbsent(name, it -> Optional.of(dead(it, used, now)));
        if (all.isEmpty()) {
          results.unknown(name, Message.of("dns-zones-unlisted"));
        } else if (issue.isPresent()) {
          results.failed(name, issue.get().withFix(Message.of("dns-secondary-fix")));
        } else {
          results.ok(name, Message.of("dns-zone-served"));
        }
      }
    } catch (IOException e) {
      // Only named knows the zones of followed servers and included files.
      results.statuses().forEach(it -> names.add(it.subject().name()));
      results.expect(names);
      names.forEach(name -> results.unknown(name, Message.from(e)));
    }
  }

  private static Issue dead(String zone, InUse used, Instant now) {
    return Issue.failing(
        "zone " + zone, Message.of("dns-secondary-dead", zone, primaries(zone, used)), now);
  }

  /** Does not ask a named that can have no secondary zone. */
  private static List<ServedZone> served(InUse used) throws IOException {
    boolean mayHaveAny =
        !used.settings().follow().isEmpty()
            || !used.own().used().isEmpty()
            || used.plan().zones().stream().anyMatch(Zone.Secondary.class::isInstance);
    return mayHaveAny ? ServedZone.read(used.settings().statisticsPort()) : List.of();
  }

  private Optional<Issue> issue(ServedZone zone, InUse used, Dns dns, Instant now)
      throws IOException {
    String subject = "zone " + zone.name();
    if (!zone.isLoaded()) {
      return Optional.of(dead(zone.name(), used, now));
    }
    Optional<SOARecord> soa =
        zone.view().equals("internal")
            ? dns.soa(Name.fromString(zone.name(), Name.root))
            : Optional.empty();
    // Half of the time from when a refresh is due until the zone expires.
    long margin = soa.map(SecondaryZones::graceSeconds).orElseGet(() -> seenGraceSeconds(zone)) / 2;
    return zone.expires()
        .filter(at -> now.plusSeconds(margin).isAfter(at))
        .map(
            at ->
                Issue.warning(
                    subject,
                    Message.of(
                        "dns-secondary-expires", zone.name(), at, primaries(zone.name(), used)),
                    now));
  }

  /** BIND also lengthens a short expiry, but a primary's answer takes that back (RFC 7314). */
  private static long graceSeconds(SOARecord soa) {
    return Math.min(soa.getExpire(), MAX_EXPIRE_SECONDS)
        - Math.max(soa.getRefresh(), MIN_REFRESH_SECONDS);
  }

  /** For the external view, whose SOA records cannot be asked for. */
  private long seenGraceSeconds(ServedZone zone) {
    ServedZone first =
        refreshed.merge(
            zone.name(), zone, (old, now) -> old.expires().equals(now.expires()) ? old : now);
    return first
        .refresh()
        .flatMap(due -> first.expires().map(end -> Duration.between(due, end).toSeconds()))
        .orElse(0L);
  }

  /** A zone that is not in the plan comes from a followed server or from an included file. */
  private static String primaries(String zone, InUse used) {
    List<Server> servers =
        used.plan().zones().stream()
            .filter(
                it ->
                    it instanceof Zone.Secondary && it.name().toString(true).equalsIgnoreCase(zone))
            .map(it -> ((Zone.Secondary) it).primaries())
            .findFirst()
            .orElseGet(() -> used.settings().follow().stream().map(it -> it.server()).toList());
    return servers.isEmpty()
        ? "include"
        : servers.stream().map(Server::text).collect(Collectors.joining(", "));
  }
}
