package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds what ties a stack to this box. */
final class Obstacles {
  private static final Pattern SUPPLIED =
      Pattern.compile(Pattern.quote(StackHooks.SUPPLIED) + "\\h*\\R(?:CLOUDY_.*\\R?){0,200}");

  private Obstacles() {}

  /**
   * Leaves out the addresses that only the node has put into a stack's files: another node supplies
   * its own.
   */
  static List<String> notSupplied(List<String> addresses, StackFiles files) {
    String all =
        files.content().values().stream()
            .map(it -> new String(it, StandardCharsets.UTF_8))
            .collect(Collectors.joining("\n"));
    String rest = SUPPLIED.matcher(all).replaceAll("");
    return addresses.stream().filter(it -> mentions(rest, it) || !mentions(all, it)).toList();
  }

  /**
   * Returns them.
   *
   * @param addresses by which this box is known, and no other
   */
  static List<Obstacle> of(Yaml.Fields run, DataPlan plan, List<String> addresses) {
    List<Obstacle> found = new ArrayList<>();

    Yaml.Fields services = run.object("services");
    for (String name : services.fields().keySet()) {
      Yaml.Fields service = services.object(name);
      if (service.get("devices").isPresent()
          || service.text("privileged").equals(Optional.of("true"))) {
        found.add(new Obstacle(Message.of("obstacle-devices", name).toString(), true));
      }
      if (service.text("network_mode").equals(Optional.of("host"))) {
        found.add(new Obstacle(Message.of("obstacle-network", name).toString(), true));
      }

      for (String address : addresses) {
        if (mentions(service, address)) {

          found.add(new Obstacle(Message.of("obstacle-address", name, address).toString(), false));
        }
      }
    }
    plan.notReplicated()
        .forEach(it -> found.add(new Obstacle(Message.of("obstacle-left", it).toString(), false)));
    return found;
  }

  private static boolean mentions(Yaml.Fields service, String address) {
    Map<String, Yaml.Field> settings = new TreeMap<>(service.fields());
    settings.keySet().retainAll(Set.of("environment", "command", "extra_hosts"));
    return mentions(YamlWriter.write(new Yaml.Fields(0, settings)), address);
  }

  /** A name below the box's does not count: those of the app go along. */
  private static boolean mentions(String text, String address) {
    Pattern alone = Pattern.compile("(?<![\\w.-])" + Pattern.quote(address) + "(?![\\w-]|\\.\\w)");
    return alone.matcher(text).find();
  }
}
