package community.cloudy.agent.text;

import community.cloudy.base.Phrases;
import community.cloudy.services.spi.json.Phrasebook;
import community.cloudy.services.spi.json.Said;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the code of finished English by matching it against the {@link Phrases}. This is for texts
 * that carry no code: stored ones, and those from other nodes and plug-ins.
 *
 * <p>Of two sentences that fit, the one that says more is meant: "Could not {}: {}" fits much.
 */
public final class EnglishPhrasebook implements Phrasebook {
  private static final String VALUE = "{}";

  /** These fit too much, or make sense only inside another message. */
  private static final Pattern FRAGMENT = Pattern.compile("(action|doctor|part|subject)-");

  /** Reasons stand in sentences, and theirs in those. */
  private static final int DEEPEST = 4;

  private final Map<String, Said> whole = new HashMap<>();
  private final Map<Character, List<Known>> byFirst;
  private final List<Known> beginWithValue;

  /** Reads them. */
  public EnglishPhrasebook() {
    List<Known> all = new ArrayList<>();
    Phrases.all().forEach((code, sentence) -> add(code, sentence, all));
    all.sort(Comparator.comparingInt(Known::letters).reversed());
    beginWithValue = all.stream().filter(one -> one.start.isEmpty()).toList();
    byFirst =
        all.stream()
            .filter(one -> !one.start.isEmpty())
            .map(one -> one.start.charAt(0))
            .distinct()
            .collect(
                Collectors.toUnmodifiableMap(
                    first -> first,
                    first -> all.stream().filter(one -> one.mayBeginWith(first)).toList()));
  }

  private void add(String code, String sentence, List<Known> withValues) {
    if (FRAGMENT.matcher(code).lookingAt()) {
      return;
    }
    if (sentence.contains(VALUE)) {
      withValues.add(Known.of(code, sentence));
    } else {
      whole.putIfAbsent(sentence, new Said(code, List.of()));
    }
  }

  @Override
  public Optional<Said> find(String text) {
    return find(text, DEEPEST);
  }

  private Optional<Said> find(String text, int depth) {
    if (text.isEmpty() || depth == 0) {
      return Optional.empty();
    }
    Said same = whole.get(text);
    if (same != null) {
      return Optional.of(same);
    }
    for (Known one : byFirst.getOrDefault(text.charAt(0), beginWithValue)) {
      List<String> values = one.valuesIn(text);
      if (!values.isEmpty()) {
        return Optional.of(
            new Said(
                one.code,
                values.stream()
                    .map(value -> new Said.Value(value, find(value, depth - 1)))
                    .toList()));
      }
    }
    return Optional.empty();
  }

  /** A sentence as what is the same in it each time; a value stands between any two parts. */
  private record Known(String code, String start, List<String> middle, String end) {
    static Known of(String code, String sentence) {
      List<String> parts = List.of(sentence.split(Pattern.quote(VALUE), -1));
      int last = parts.size() - 1;
      return new Known(code, parts.get(0), parts.subList(1, last), parts.get(last));
    }

    int letters() {
      return start.length() + middle.stream().mapToInt(String::length).sum() + end.length();
    }

    boolean mayBeginWith(char letter) {
      return start.isEmpty() || start.charAt(0) == letter;
    }

    /** Returns the values in a text, each as short as can be; none if it is another sentence. */
    List<String> valuesIn(String text) {
      if (!text.startsWith(start) || !text.endsWith(end)) {
        return List.of();
      }
      List<String> values = new ArrayList<>(middle.size() + 1);
      int from = start.length();
      for (String part : middle) {
        int at = text.indexOf(part, from);
        if (at < 0) {
          return List.of();
        }
        values.add(text.substring(from, at));
        from = at + part.length();
      }
      int last = text.length() - end.length();
      if (from > last) {
        return List.of();
      }
      values.add(text.substring(from, last));
      return values;
    }
  }
}
