package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.snmp.Question.Manner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.VariableBinding;

/**
 * Asks each device as it understands, and remembers that. Many radios know nothing but version 1,
 * and some devices fail at GETBULK; whoever asks here need not know. Used by the polling thread.
 */
final class AdaptiveAsker implements Asker {
  /** How often a device that spoke 2c may answer version 1 alone, and that is a lost packet. */
  private static final int LOSSES = 2;

  /** So often a device of version 1 is tried by 2c at first, and then once in so many times. */
  private static final int PROBES = 24;

  private final Asker network;
  private final Map<String, Integer> lossesLeft = new HashMap<>();
  private final Map<String, Integer> probes = new HashMap<>();
  private final Set<String> probing = new HashSet<>();
  private final Map<String, Manner> known = new HashMap<>();

  /** Objects that devices of version 1 do not have, so that each refuses for them but once. */
  private final Map<String, Set<OID>> absent = new HashMap<>();

  AdaptiveAsker(Asker network) {
    this.network = network;
  }

  @Override
  public CompletableFuture<Answer> ask(Device device, Question question) {
    Manner manner = known.get(device.id());
    if (manner == null) {
      return first(device, question);
    } else if (manner == Manner.OLD) {
      if (question.oids().contains(Oids.IF_NUMBER)) {
        probe(device);
      }
      return old(device, question, missing(device, question))
          .thenApply(answer -> heard(device, answer));
    }
    return network
        .ask(device, question.by(manner))
        .thenCompose(
            answer ->
                manner == Manner.USUAL && question.repetitions() > 0 && isNoAnswer(answer)
                    ? single(device, question, answer)
                    : CompletableFuture.completedFuture(heard(device, answer)));
  }

  /** Tries 2c beside a visit, which does not wait for it: its answer may only have been lost. */
  private void probe(Device device) {
    String id = device.id();
    if (probing.contains(id)) {
      return;
    }
    int count = probes.getOrDefault(id, 0);
    probes.put(id, count + 1);
    if (count < PROBES || count % PROBES == 0) {
      probing.add(id);
      var unused =
          network
              .ask(device, new Question(List.of(Oids.UPTIME), 0, false))
              .thenAccept(
                  answer -> {
                    probing.remove(id);
                    if (answer instanceof Answer.Values) {
                      speaksAsUsual(device);
                    }
                  });
    }
  }

  private void speaksAsUsual(Device device) {
    known.put(device.id(), Manner.USUAL);
    lossesLeft.put(device.id(), LOSSES);
    probes.remove(device.id());
  }

  private boolean isLoss(Device device) {
    int left = lossesLeft.getOrDefault(device.id(), 0);
    lossesLeft.put(device.id(), Math.max(0, left - 1));
    return left > 0;
  }

  private static boolean isNoAnswer(Answer answer) {
    return !(answer instanceof Answer.Values);
  }

  /** Who is silent may be another device, or another software, when it speaks again. */
  private Answer heard(Device device, Answer answer) {
    if (answer instanceof Answer.Silence) {
      known.remove(device.id());
      absent.remove(device.id());
    }
    return answer;
  }

  /** Both versions at once, so that a device that is off is not waited for twice. */
  private CompletableFuture<Answer> first(Device device, Question question) {
    CompletableFuture<Answer> old = old(device, question, missing(device, question));
    return network
        .ask(device, question)
        .thenCompose(
            answer -> {
              if (!(answer instanceof Answer.Silence)) {
                speaksAsUsual(device);
                return CompletableFuture.completedFuture(answer);
              }
              return old.thenApply(
                  other -> {
                    if (other instanceof Answer.Values && !isLoss(device)) {
                      known.put(device.id(), Manner.OLD);
                      return other;
                    }
                    return answer;
                  });
            });
  }

  private CompletableFuture<Answer> single(Device device, Question question, Answer refusal) {
    return network
        .ask(device, question.by(Manner.SINGLE))
        .thenApply(
            answer -> {
              if (isNoAnswer(answer)) {
                return refusal;
              }
              known.put(device.id(), Manner.SINGLE);
              return answer;
            });
  }

  /** What version 1 cannot say need not be asked for. */
  private Set<Integer> missing(Device device, Question question) {
    Set<OID> gone = Optional.ofNullable(absent.get(device.id())).orElse(Set.of());
    Set<Integer> missing = new HashSet<>();
    for (int i = 0; i < question.oids().size(); i++) {
      OID oid = question.oids().get(i);
      boolean isGone = question.repetitions() == 0 && gone.contains(oid);
      if (isGone || oid.startsWith(Oids.IF_WIDE_IN) || oid.startsWith(Oids.IF_WIDE_OUT)) {
        missing.add(i);
      }
    }
    return missing;
  }

  /** Asks without what is missing, until there is an answer for all the rest. */
  private CompletableFuture<Answer> old(Device device, Question question, Set<Integer> missing) {
    List<Integer> places = new ArrayList<>();
    List<OID> oids = new ArrayList<>();
    for (int i = 0; i < question.oids().size(); i++) {
      if (!missing.contains(i)) {
        places.add(i);
        oids.add(question.oids().get(i));
      }
    }
    if (oids.isEmpty()) {
      return CompletableFuture.completedFuture(whole(question, places, List.of()));
    }
    return network
        .ask(device, question.of(oids).by(Manner.OLD))
        .thenCompose(
            answer -> {
              if (answer instanceof Answer.Missing one && one.place() < oids.size()) {
                Set<Integer> more = new HashSet<>(missing);
                OID end = oids.get(one.place());
                if (question.repetitions() == 0) {
                  absent.computeIfAbsent(device.id(), any -> new HashSet<>()).add(end);
                }
                for (int i = 0; i < oids.size(); i++) {
                  // If nothing comes after one, nothing comes after those behind it.
                  if (i == one.place()
                      || (question.repetitions() > 0 && oids.get(i).compareTo(end) > 0)) {
                    more.add(places.get(i));
                  }
                }
                return old(device, question, more);
              }
              return CompletableFuture.completedFuture(
                  answer instanceof Answer.Values values
                      ? whole(question, places, values.all())
                      : answer);
            });
  }

  private static Answer whole(
      Question question, List<Integer> places, List<VariableBinding> values) {
    Null nothing = question.repetitions() > 0 ? Null.endOfMibView : Null.noSuchInstance;
    List<VariableBinding> all = new ArrayList<>();
    question.oids().forEach(oid -> all.add(new VariableBinding(oid, nothing)));
    for (int i = 0; i < Math.min(places.size(), values.size()); i++) {
      all.set(places.get(i), values.get(i));
    }
    return new Answer.Values(all);
  }
}
