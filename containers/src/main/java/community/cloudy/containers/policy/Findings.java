package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import community.cloudy.containers.policy.Grant.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Collects what is refused, so that a person can mend a file in one round. */
final class Findings {
  /** Why a key is refused that no rule knows. */
  static final Message UNKNOWN = Message.of("policy-key-unknown");

  private static final int MOST = 1000;

  private final Function<Key, MergedModel.Place> places;
  private final Exceptions exceptions;
  private final List<Refusal> refusals = new ArrayList<>();

  /** Collects refusals that name no file or line. */
  Findings(Exceptions exceptions) {
    this(key -> new MergedModel.Place("", 0), exceptions);
  }

  Findings(Function<Key, MergedModel.Place> places, Exceptions exceptions) {
    this.places = places;
    this.exceptions = exceptions;
  }

  List<Refusal> refusals() {
    return List.copyOf(refusals);
  }

  void refuse(Key key, Message reason, Message remedy) {
    refuse(key, reason, remedy, List.of());
  }

  private void refuse(Key key, Message reason, Message remedy, List<Grant> grants) {
    if (refusals.size() < MOST) {
      MergedModel.Place place = places.apply(key);
      refusals.add(new Refusal(key.toString(), place.file(), place.line(), reason, remedy, grants));
    }
  }

  /** Refuses what {@code grant} lifts; {@code instead} says what else can be done. */
  void refuse(Key key, Message reason, Message instead, Grant grant) {
    Message remedy = Message.of("fix-or-ask-for-grant", instead, grant);
    refuse(key, reason, remedy, List.of(grant));
  }

  /** Refuses unless an admin granted exactly this. */
  void refuseUngranted(Key key, Message reason, Kind kind, String value) {
    refuseUngranted(key, reason, Message.of("part-take-it-out"), kind, value);
  }

  /** Refuses unless an admin granted exactly this; what no exception can name nobody grants. */
  void refuseUngranted(Key key, Message reason, Message instead, Kind kind, String value) {
    if (!Grant.isOne(kind, value)) {
      refuse(key, reason, Message.of("part-sentence", instead));
    } else if (!exceptions.allow(kind, value)) {
      refuse(key, reason, instead, new Grant(kind, value));
    }
  }

  void unknown(Key key) {
    refuse(key, UNKNOWN, Message.of("fix-take-it-out"));
  }

  void malformed(Key key, Message wanted) {
    refuse(key, Message.of("part-policy-is-not", wanted), Message.of("fix-write-it-so"));
  }
}
