package community.cloudy.services.graphs.incident;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the cause among devices that are down. Those that are next to each other and went down
 * together are one outage, whose cause is the one nearest to what still answers.
 */
final class Causes {
  private final Topology topology;
  private final Predicate<String> answers;
  private final Map<String, Long> down;
  private final long together;
  private final Map<String, String> causes = new HashMap<>();

  private Causes(
      Topology topology, Predicate<String> answers, Map<String, Long> down, long together) {
    this.topology = topology;
    this.answers = answers;
    this.down = down;
    this.together = together;
  }

  /**
   * Returns for each device that is behind another the id of that.
   *
   * @param down since when each is, in seconds
   * @param together by how many seconds the begins of one outage differ at most
   * @param behind what a person has written, which counts first
   */
  static Map<String, String> of(
      Topology topology,
      Predicate<String> answers,
      Map<String, Long> down,
      long together,
      Map<String, String> behind) {
    Causes found = new Causes(topology, answers, down, together);
    Set<String> open = new TreeSet<>(down.keySet());
    for (String device : down.keySet()) {
      for (String at = behind.get(device); at != null; at = behind.get(at)) {
        if (down.containsKey(at)) {
          found.causes.put(device, at);
          open.remove(device);
        }
      }
    }
    while (!open.isEmpty()) {
      found.blame(found.outage(open));
    }
    // What a person has put behind a device is behind that one's cause, too.
    Map<String, String> first = Map.copyOf(found.causes);
    found.causes.replaceAll((device, cause) -> first.getOrDefault(cause, cause));
    return found.causes;
  }

  /** Takes the devices of one outage out of those that are open. */
  private List<String> outage(Set<String> open) {
    List<String> outage = new ArrayList<>(List.of(open.iterator().next()));
    open.remove(outage.get(0));
    for (int i = 0; i < outage.size(); i++) {
      long since = down.getOrDefault(outage.get(i), 0L);
      for (String next : topology.around(outage.get(i))) {
        if (Math.abs(down.getOrDefault(next, 0L) - since) <= together && open.remove(next)) {
          outage.add(next);
        }
      }
    }
    return outage;
  }

  /** Where several or none are next to one that answers, it is that with the most neighbours. */
  private void blame(List<String> outage) {
    String cause =
        Collections.max(
            outage,
            Comparator.comparing((String it) -> topology.around(it).stream().anyMatch(answers))
                .thenComparing(it -> topology.around(it).size()));
    outage.stream().filter(it -> !it.equals(cause)).forEach(it -> causes.put(it, cause));
  }
}
