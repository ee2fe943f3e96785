package community.cloudy.containers.compose;

import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.Yaml;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Which services of a project its profiles start. */
final class Profiles {
  static final String VARIABLE = "COMPOSE_PROFILES";

  private Profiles() {}

  /** Returns the profiles that the variables turn on. */
  static List<String> active(Variables variables) {
    return Stream.of(variables.get(VARIABLE).orElse("").split(",", -1))
        .map(String::strip)
        .filter(it -> !it.isEmpty())
        .toList();
  }

  /** Returns the model with only the services that are started, and without their profiles. */
  static MergedModel selected(MergedModel merged, Variables variables) {
    Yaml.Fields model = merged.model();
    List<String> active = active(variables);
    Yaml.Fields all = model.object("services");
    Map<String, Yaml.Field> started = new LinkedHashMap<>(all.fields());
    started.keySet().removeIf(name -> !isStarted(all.object(name), active));
    Yaml plain =
        Each.field(
            new Yaml.Fields(all.line(), started), it -> Each.without(it, Set.of("profiles")));
    return merged.with((Yaml.Fields) Each.at(model, "services", old -> plain));
  }

  /** Returns the further profiles that start the services {@code wanted}, and the fewest others. */
  static List<String> starting(Yaml.Fields model, Collection<String> active, Set<String> wanted) {
    Yaml.Fields all = model.object("services");
    Set<String> more = new TreeSet<>();
    for (String name : new TreeSet<>(wanted)) {
      if (!isStarted(all.object(name), active) && !isStarted(all.object(name), more)) {
        Comparator<String> byOthers =
            Comparator.comparingLong(
                profile ->
                    all.fields().keySet().stream()
                        .filter(
                            it ->
                                !wanted.contains(it)
                                    && all.object(it).texts("profiles").contains(profile))
                        .count());
        more.add(Collections.min(all.object(name).texts("profiles"), byOthers));
      }
    }
    return List.copyOf(more);
  }

  private static boolean isStarted(Yaml.Fields service, Collection<String> active) {
    List<String> profiles = service.texts("profiles");
    return profiles.isEmpty() || active.contains("*") || !Collections.disjoint(profiles, active);
  }
}
