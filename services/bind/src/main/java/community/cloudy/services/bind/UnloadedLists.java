package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.services.bind.named.Dns;
import community.cloudy.services.bind.named.PolicyZones;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.blocklist.BlockedNames;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Finds blocklists that named was given and has not loaded: it runs on without. Thread-safe. */
final class UnloadedLists {
  private final ProbeResults results;

  UnloadedLists(ModuleContext context) {
    // A list counts at the second check in a row, because a long one takes a while.
    results = context.probeResults(Subject.Kind.OTHER, Subdomains.PERIOD, 2);
  }

  ProbeResults results() {
    return results;
  }

  void check(List<BlockedNames> lists, Dns dns, Instant now) {
    results.expect(lists.stream().map(UnloadedLists::subject).toList());
    for (BlockedNames list : lists) {
      String subject = subject(list);
      if (isLoaded(list, dns)) {
        results.ok(subject, Message.of("dns-zone-served"));
      } else {
        results.failed(
            subject,
            Issue.warning(subject, Message.of("dns-blocklist-unloaded", list.source()), now));
      }
    }
  }

  private static String subject(BlockedNames list) {
    return "bind.blocklists " + list.source();
  }

  private static boolean isLoaded(BlockedNames list, Dns dns) {
    try {
      return dns.serial(PolicyZones.zone(list)).isPresent();
    } catch (IOException e) {
      return false;
    }
  }
}
