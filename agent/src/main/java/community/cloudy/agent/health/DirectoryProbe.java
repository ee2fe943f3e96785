package community.cloudy.agent.health;

import community.cloudy.auth.ldap.Directory;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import community.cloudy.services.spi.SubjectStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Probes the LDAP servers that no recent login has shown to work. Thread-safe. */
final class DirectoryProbe {
  /** Between two calls of {@link #probeDue}, and so between two probes of a server that fails. */
  static final Duration PERIOD = Duration.ofSeconds(30);

  private static final Duration STEADY = Duration.ofMinutes(5);

  /** Active Directory locks an account after a few wrong passwords, and boxes may share one. */
  private static final Duration AFTER_WRONG_PASSWORD = Duration.ofHours(1);

  private final Directory directory;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private final List<String> servers;
  private final ProbeResults results;
  private final Map<String, Last> last = new ConcurrentHashMap<>();

  private record Last(Directory.Result result, Instant observed, long nanos) {
    Duration pause() {
      if (result.failure().isEmpty()) {
        return STEADY;
      }
      return result.wrongPassword() ? AFTER_WRONG_PASSWORD : Duration.ZERO;
    }
  }

  DirectoryProbe(Directory directory, InstantSource clock, LongSupplier nanos) {
    this.directory = directory;
    this.clock = clock;
    this.nanos = nanos;
    servers = directory.servers().stream().map(Directory.ServerState::server).toList();
    results = new ProbeResults(Kind.DIRECTORY, STEADY, 1, clock, nanos);
    results.expect(servers);
    directory.onResult(it -> record(new Last(it, clock.instant(), nanos.getAsLong())));
  }

  private void record(Last seen) {
    String server = seen.result().server();
    last.put(server, seen);
    seen.result()
        .failure()
        .ifPresentOrElse(
            why ->
                results.failed(
                    server,
                    Issue.failing(Kind.DIRECTORY.of(server).toString(), why, seen.observed())),
            () -> results.ok(server, Message.of("doctor-ldap-answered")));
  }

  /** Probes the servers whose turn it is; blocks. */
  void probeDue() {
    for (String server : servers) {
      Last seen = last.get(server);
      if (seen == null || nanos.getAsLong() - seen.nanos() >= seen.pause().toNanos()) {
        directory.probe(server);
      } else if (seen.result().wrongPassword()) {
        record(seen);
      }
    }
  }

  /** Probes all servers; blocks. */
  void probe() {
    servers.forEach(directory::probe);
  }

  Check check() {
    List<Finding> all = results.statuses().stream().map(DirectoryProbe::finding).toList();
    return Check.of("ldap", clock.instant(), all).listing(all).needing(Subject.NETWORK);
  }

  private static Finding finding(SubjectStatus status) {
    Finding plain = Finding.of(status, Map.of());
    Diagnosis diagnosis =
        switch (status.state()) {
          case OK -> Diagnosis.LDAP_ANSWERED;
          case FAILING -> Diagnosis.LDAP_FAILING;
          case UNKNOWN -> Diagnosis.LDAP_UNUSED;
        };
    return plain.isStale()
        ? plain
        : new Finding(status.subject(), diagnosis, Map.of("reason", status.evidence().toString()))
            .about(status.subject(), plain.observed());
  }
}
