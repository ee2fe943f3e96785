package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.services.bind.named.ServedZone;
import community.cloudy.services.bind.settings.View;
import community.cloudy.services.bind.zone.Zone;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.Subject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.xbill.DNS.Name;

/**
 * Asks for the SOA record of each zone that this node is the primary of: named answers before it
 * has loaded them, and runs on without one that it cannot load. Thread-safe.
 */
final class PrimaryZones {
  static final Duration PERIOD = Duration.ofMinutes(1);

  /** There may be thousands from each of these, so they are one subject, and are asked in turns. */
  private static final Set<String> GENERATED = Set.of("guifi", "reverse");

  private static final int AT_ONCE = 16;

  private final ModuleContext context;
  private final Bind bind;
  private final ProbeResults results;
  private final Map<String, Group> groups = new TreeMap<>();
  private List<Zone> planned = List.of();
  private Optional<List<ServedZone>> listed = Optional.empty();
  private volatile Optional<Name> unserved = Optional.empty();

  /** The zones of one subject. Its turn stays at a zone until that is served. */
  private static final class Group {
    final List<Zone> zones = new ArrayList<>();
    int next;
    int due;
    boolean failsModule;
  }

  PrimaryZones(ModuleContext context, Bind bind) {
    this.context = context;
    this.bind = bind;
    results = context.probeResults(Subject.Kind.ZONE, PERIOD, 2);
  }

  ProbeResults results() {
    return results;
  }

  /** Returns a zone of the community that is not served. */
  Optional<Name> unserved() {
    return unserved;
  }

  void checkAll() {
    check(Integer.MAX_VALUE);
  }

  void checkSome() {
    check(AT_ONCE);
  }

  /** Takes the subjects from the settings in use; somebody else's named has other zones. */
  synchronized void expect() {
    List<Zone> zones = bind.inUse().plan().zones();
    if (context.mode() == RunMode.EXTERNAL || zones.equals(planned)) {
      return;
    }
    planned = zones;
    groups.clear();
    for (Zone zone : zones) {
      if (zone instanceof Zone.Primary || zone instanceof Zone.Dynamic) {
        String name =
            GENERATED.contains(zone.origin())
                ? "from " + zone.origin()
                : zone.name().toString(true);
        groups.computeIfAbsent(name, any -> new Group()).zones.add(zone);
      }
    }
    results.expect(groups.keySet());
  }

  /** Asks only for those that are still due, because one was not served. */
  void checkUnserved() {
    if (unserved.isPresent() || results.isConfirming()) {
      check(0);
    }
  }

  private synchronized void check(int most) {
    expect();
    groups.values().forEach(it -> it.due = Math.max(it.due, Math.min(most, it.zones.size())));
    for (var group : groups.entrySet()) {
      try {
        check(group.getKey(), group.getValue());
      } catch (IOException e) {
        results.unknown(group.getKey(), Message.from(e));
        if (group.getValue().zones.get(group.getValue().next).view().includes(View.INTERNAL)) {
          break; // Each of the others would cost a time-out, too.
        }
      }
    }
    listed = Optional.empty();
    Optional<Name> before = unserved;
    unserved =
        groups.values().stream()
            .filter(it -> it.failsModule)
            .map(it -> it.zones.get(it.next).name())
            .findFirst();
    if (!unserved.equals(before)) {
      context.changed();
    }
  }

  private void check(String name, Group group) throws IOException {
    if (group.due == 0) {
      return;
    }
    for (; group.due > 0; group.due--) {
      Zone zone = group.zones.get(group.next);
      if (!isServed(zone)) {
        // The catalogue's zones are rebuilt, and fail the module only if that does not help.
        group.failsModule = zone instanceof Zone.Primary && zone.view().includes(View.INTERNAL);
        results.failed(name, issue(name, zone));
        return;
      }
      group.failsModule = false;
      group.next = (group.next + 1) % group.zones.size();
    }
    results.ok(name, Message.of("dns-zone-served"));
  }

  /** The module's own failure sends the alert for a zone of the community. */
  private Issue issue(String name, Zone zone) {
    String subject = Subject.Kind.ZONE.of(name).toString();
    Message why = Message.of("dns-zone-not-loaded", zone.name().toString(true));
    Instant now = context.clock().instant();
    return (zone.view().includes(View.INTERNAL)
            ? Issue.warning(subject, why, now)
            : Issue.failing(subject, why, now))
        .withFix(Message.of("fix-see-module-log", "dns"));
  }

  /** This node cannot query the external view, so named's own list answers for that. */
  private boolean isServed(Zone zone) throws IOException {
    if (zone.view().includes(View.INTERNAL)) {
      return bind.dns().soa(zone.name()).isPresent();
    }
    if (listed.isEmpty()) {
      listed = Optional.of(ServedZone.read(bind.inUse().settings().statisticsPort()));
    }
    if (listed.get().isEmpty()) {
      throw new IOException(Message.of("dns-zones-unlisted").toString());
    }
    String name = zone.name().toString(true);
    return listed.get().stream()
        .anyMatch(
            it ->
                it.name().equalsIgnoreCase(name) && it.view().equals("external") && it.isLoaded());
  }
}
