package community.cloudy.agent.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CloneWitnessTest {
  /** Each letter is a call by that start of an agent, and the clone that it is told of. */
  @ParameterizedTest
  @CsvSource({
    "aabbcdefghijkk, --------------",
    "aababab, ---baba",
    "ababaaaaaaa, --babbbbb--",
    "abacac, --b-ba"
  })
  void namesRunsThatTakeTurnsUntilOneIsGone(String calls, String told) {
    AtomicLong now = new AtomicLong();
    CloneWitness witness = new CloneWitness(now::get);
    StringBuilder answers = new StringBuilder();
    for (String run : calls.chars().mapToObj(Character::toString).toList()) {
      now.addAndGet(CloneCheck.PERIOD.toNanos() / 2);
      assertThat(witness.called("another key", "z", "z")).isEmpty();
      answers.append(witness.called("key", run, run).orElse("-"));
    }
    assertThat(answers).hasToString(told);
  }
}
