package community.cloudy.services.bind.live;

import community.cloudy.gossip.discovery.Availability;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the nearest healthy node of those that offer the same. The choice stays until another is
 * clearly nearer: an estimate that wavers is no reason to send people to and fro.
 */
final class Nearest {
  private static final double CLEARLY = 0.7;

  private final Map<String, String> chosen = new HashMap<>();

  /**
   * Returns the one of {@code places}, all of one type; empty if none is offered. One that nobody
   * could check is taken only if there is none that works.
   */
  Optional<Place> of(String type, List<Place> places) {
    List<Place> good =
        places.stream().filter(it -> it.availability() == Availability.HEALTHY).toList();
    List<Place> candidates = good.isEmpty() ? Place.offered(places).toList() : good;
    Optional<Place> nearest = candidates.stream().min(Comparator.comparingLong(Place::nanos));
    Optional<Place> before =
        candidates.stream().filter(p -> p.host().equals(chosen.get(type))).findFirst();
    Optional<Place> choice =
        before.filter(p -> nearest.orElseThrow().nanos() >= CLEARLY * p.nanos()).or(() -> nearest);
    choice.ifPresentOrElse(place -> chosen.put(type, place.host()), () -> chosen.remove(type));
    return choice;
  }
}
