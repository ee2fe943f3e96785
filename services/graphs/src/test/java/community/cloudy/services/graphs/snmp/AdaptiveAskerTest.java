package community.cloudy.services.graphs.snmp;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.snmp.Question.Manner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/** Devices that do not speak as most do. */
final class AdaptiveAskerTest {
  private static final Device DEVICE =
      new Device("1", "", "", Optional.empty(), Optional.empty(), List.of(), true, List.of());

  private final FakeAgent agent = new FakeAgent();
  private final List<Question> heard = new ArrayList<>();

  @BeforeEach
  void aDeviceWithTwoPorts() {
    agent.interfaces(Map.of(1, "a", 2, "b"), false);
    agent.uptime(5);
  }

  private CompletableFuture<Answer> answer(Question question) {
    return agent.ask(DEVICE, new Question(question.oids(), question.repetitions(), true));
  }

  /** Knows version 1 alone, which refuses all for one object that is not there. */
  private CompletableFuture<Answer> old(Device device, Question question) {
    heard.add(question);
    if (question.manner() != Manner.OLD) {
      return CompletableFuture.completedFuture(new Answer.Silence());
    }
    Question single = new Question(question.oids(), Math.min(1, question.repetitions()), true);
    return answer(single)
        .thenApply(
            answer -> {
              List<VariableBinding> values = ((Answer.Values) answer).all();
              for (int i = 0; i < values.size(); i++) {
                if (values.get(i).getVariable() instanceof Null) {
                  return new Answer.Missing(i);
                }
              }
              return answer;
            });
  }

  private static SortedMap<Integer, Map<OID, Variable>> walk(Asker asker) {
    return Walk.table(asker, DEVICE, Interface.COLUMNS, 10).join();
  }

  @Test
  void asksByVersion1WhoUnderstandsNothingElse() {
    AdaptiveAsker adaptive = new AdaptiveAsker(this::old);
    Question system =
        Question.get(List.of(Oids.UPTIME, Oids.at(Oids.IF_ALIAS, 9), Oids.SYSTEM_NAME));
    for (int i = 0; i < 2; i++) {
      heard.clear();
      List<VariableBinding> values = ((Answer.Values) adaptive.ask(DEVICE, system).join()).all();
      assertThat(values).extracting(VariableBinding::getOid).isEqualTo(system.oids());
      assertThat(values.get(1).getVariable()).isEqualTo(Null.noSuchInstance);
      assertThat(values.get(2).getVariable()).hasToString("fake");
    }
    assertThat(heard).as("once that is known").hasSize(1);
    assertThat(walk(adaptive))
        .hasSize(2)
        .allSatisfy((i, row) -> assertThat(row).hasSizeBetween(7, 8));
    assertThat(heard).filteredOn(question -> question.manner() != Manner.OLD).isEmpty();
  }

  @Test
  void doesNotAskVersion1ForCountersThatItCannotSay() {
    AdaptiveAsker adaptive = new AdaptiveAsker(this::old);
    Question counters = Question.get(List.of(Oids.at(Oids.IF_WIDE_IN, 1), Oids.at(Oids.IF_IN, 1)));
    List<VariableBinding> values = ((Answer.Values) adaptive.ask(DEVICE, counters).join()).all();
    assertThat(values.get(0).getVariable()).isEqualTo(Null.noSuchInstance);
    assertThat(Interface.isNumber(values.get(1).getVariable())).isTrue();
    assertThat(heard).hasSize(2);
  }

  @Test
  void asksOneRowAtATimeWhereManyFail() {
    AdaptiveAsker adaptive =
        new AdaptiveAsker(
            (device, question) -> {
              heard.add(question);
              boolean bulk = question.repetitions() > 0 && question.manner() == Manner.USUAL;
              return bulk || question.manner() == Manner.OLD
                  ? CompletableFuture.completedFuture(new Answer.Silence())
                  : answer(
                      new Question(question.oids(), Math.min(1, question.repetitions()), true));
            });
    adaptive.ask(DEVICE, Question.get(List.of(Oids.UPTIME))).join();
    assertThat(walk(adaptive)).hasSize(2);
    assertThat(heard)
        .filteredOn(question -> question.repetitions() > 0 && question.manner() == Manner.USUAL)
        .as("the first alone")
        .hasSize(1);
  }

  @Test
  void readsATableInPartsWhereAnswersMustBeSmall() {
    agent.most = 3;
    agent.dropsWhatIsTooBig = true;
    assertThat(walk(agent)).hasSize(2).allSatisfy((i, row) -> assertThat(row).hasSizeBetween(7, 8));
  }

  @Test
  void aDeviceThatIsOffIsNotWaitedForTwice() {
    AdaptiveAsker adaptive =
        new AdaptiveAsker(
            (device, question) -> {
              heard.add(question);
              return CompletableFuture.completedFuture(new Answer.Silence());
            });
    assertThat(adaptive.ask(DEVICE, Question.get(List.of(Oids.UPTIME))).join())
        .isEqualTo(new Answer.Silence());
    assertThat(heard).extracting(Question::manner).containsExactly(Manner.OLD, Manner.USUAL);
  }

  private boolean hasWideCounters(AdaptiveAsker adaptive) {
    List<OID> counters = List.of(Oids.UPTIME, Oids.IF_NUMBER, Oids.at(Oids.IF_WIDE_IN, 1));
    return adaptive.ask(DEVICE, Question.get(counters)).join() instanceof Answer.Values values
        && Interface.isNumber(values.all().get(2).getVariable());
  }

  /** Speaks both versions; so many answers of 2c are lost. */
  private AdaptiveAsker losing(AtomicInteger lost) {
    agent.count(1, 5, 5, true);
    return new AdaptiveAsker(
        (device, question) ->
            question.manner() == Manner.OLD || lost.getAndDecrement() > 0
                ? old(device, question)
                : answer(question));
  }

  @Test
  void aLostFirstAnswerMakesNoDeviceVersion1ForGood() {
    AdaptiveAsker adaptive = losing(new AtomicInteger(1));
    assertThat(hasWideCounters(adaptive)).isFalse();
    hasWideCounters(adaptive);

    assertThat(hasWideCounters(adaptive)).isTrue();
  }

  @Test
  void keepsAVersionThatWorkedUntilOnlyTheOtherAnswersAgainAndAgain() {
    AtomicInteger lost = new AtomicInteger();
    AdaptiveAsker adaptive = losing(lost);
    Question uptime = Question.get(List.of(Oids.UPTIME));
    assertThat(hasWideCounters(adaptive)).isTrue();

    lost.set(100);
    for (int i = 0; i < 3; i++) {
      assertThat(adaptive.ask(DEVICE, uptime).join()).isInstanceOf(Answer.Silence.class);
    }
    assertThat(adaptive.ask(DEVICE, uptime).join()).isInstanceOf(Answer.Values.class);
  }
}
