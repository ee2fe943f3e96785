package community.cloudy.containers.data;

import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Takes the {@link Census} of places once, if possible in a helper container that runs anyway: to
 * start one takes longer than most counting. For one thread at a time.
 */
public final class Counting {
  private final List<Place> places;
  private final Exclusions excluded;
  private final Map<Place, Census> counted = new LinkedHashMap<>();

  public Counting(List<Place> places, Exclusions excluded) {
    this.excluded = excluded;
    this.places = List.copyOf(places);
  }

  public static Counting none() {
    return new Counting(List.of(), Exclusions.NONE);
  }

  /** Counts those that are not counted yet; {@code carrier} must see them. */
  public void in(Carrier carrier) throws IOException {
    for (Place place : missing()) {
      counted.put(place, Census.in(carrier, carrier.places().indexOf(place)));
    }
  }

  /** Does the same in a helper container of its own. */
  public void finish(Engine engine, Path pipes) throws IOException {
    counted.putAll(Census.of(engine, missing(), pipes, excluded));
  }

  private List<Place> missing() {
    return places.stream().filter(it -> !counted.containsKey(it)).toList();
  }

  /** Returns a copy of what is counted. */
  public Map<Place, Census> counted() {
    return new LinkedHashMap<>(counted);
  }
}
