package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.api.call.Caller;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class IncomingTest {
  private static final int LARGE = 3 << 20;
  private static final Caller OWNER = caller("ana", Role.ADMIN);

  private final Incoming incoming = new Incoming(48 << 20);

  private static Caller caller(String login, Role role) {
    Person person = new Person(login, login, role, Person.Means.LOCAL);
    return new Caller(Optional.of(person), Optional.empty(), Optional.empty());
  }

  private long admitted(Caller caller, int length) {
    return IntStream.range(0, 100).filter(i -> incoming.admit(caller, length).isPresent()).count();
  }

  @Test
  void largeBodiesShareTheRoomAndShortOnesAlwaysPass() {
    Runnable first = incoming.admit(OWNER, LARGE).orElseThrow();

    assertThat(admitted(OWNER, LARGE)).isEqualTo(2);
    assertThat(admitted(OWNER, 2048)).isEqualTo(100);
    first.run();
    assertThat(admitted(OWNER, LARGE)).isEqualTo(1);
  }

  @Test
  void aTenantAndStrangersLeaveRoomForTheOwner() {
    Caller stranger = new Caller(Optional.empty(), Optional.empty(), Optional.empty());

    assertThat(admitted(caller("pau", Role.TENANT), LARGE)).isEqualTo(1);
    assertThat(admitted(stranger, 64 * 1024)).isEqualTo(5);
    assertThat(admitted(OWNER, LARGE)).isEqualTo(1);
  }
}
