package community.cloudy.services.copies.neighbours;

import community.cloudy.services.spi.json.Sentence;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What came of work.
 *
 * @param visits the same of a round, by neighbour
 * @param lacking the places of a round that did not get all copies
 */
public record Outcome(
    @Sentence String said, @Sentence Map<String, String> visits, List<String> lacking) {
  /** Returns one of work that was done whole. */
  public Outcome(String said, Map<String, String> visits) {
    this(said, visits, List.of());
  }

  static Outcome of(String said) {
    return new Outcome(said, Map.of());
  }

  static Outcome of(Map<String, String> visits, List<String> lacking) {
    String lines =
        visits.entrySet().stream()
            .map(one -> one.getKey() + ": " + one.getValue())
            .collect(Collectors.joining("\n"));
    return new Outcome(lines, visits, lacking);
  }
}
