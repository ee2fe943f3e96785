package community.cloudy.services.spi;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeResultsTest {
  private final AtomicLong nanos = new AtomicLong();
  private final ProbeResults results =
      new ProbeResults(
          Subject.Kind.ZONE, Duration.ofMinutes(1), 2, InstantSource.system(), nanos::get);

  @ParameterizedTest
  @CsvSource({
    "0,UNKNOWN,",
    "14,UNKNOWN,",
    "15,UNKNOWN,probe-stale",
    "ok 3,OK,",
    "ok 4,UNKNOWN,",
    "ok 17,UNKNOWN,",
    "ok 18,UNKNOWN,probe-stale",
    "ok 18 ok,OK,",
    "ok fail,UNKNOWN,",
    "ok fail fail,FAILING,disk-is-full",
    "fail ok fail,UNKNOWN,",
    "fail fail 4,UNKNOWN,",
    "fail fail ok,OK,",
    "ok unsure 8 unsure 8 unsure,UNKNOWN,probe-stale",
    "20 ok unsure,UNKNOWN,",
    "ok readd,UNKNOWN,"
  })
  void aStatusFollowsFromResultsAndTheMinutesBetweenThem(
      String steps, Health.State state, String issue) {
    Message text = Message.of("disk-is-full");
    results.expect(List.of("a"));
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "ok" -> results.ok("a", text);
        case "fail" -> results.failed("a", Issue.failing("zone a", text, Instant.EPOCH));
        case "unsure" -> results.unknown("a", text);
        case "readd" -> {
          results.expect(List.of());
          results.ok("a", text);
          results.expect(List.of("a"));
        }
        default -> nanos.addAndGet(TimeUnit.MINUTES.toNanos(Long.parseLong(step)));
      }
    }
    assertThat(results.statuses()).map(SubjectStatus::state).containsExactly(state);
    assertThat(results.statuses().get(0).issue().map(Issue::code))
        .isEqualTo(Optional.ofNullable(issue));
  }

  @ParameterizedTest
  @CsvSource({
    "stack,STACK",
    "disk /a b,DISK",
    "ldap ldaps://x,DIRECTORY",
    "access to x,OTHER",
    "'zone ',OTHER",
    "' x',OTHER",
    "'',OTHER"
  })
  void aSubjectPrintsAsItWasRead(String printed, Subject.Kind kind) {
    assertThat(Subject.parse(printed)).hasToString(printed).returns(kind, Subject::kind);
  }
}
