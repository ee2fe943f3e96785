package community.cloudy.containers.stacks;

import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Addresses of published ports that nobody wrote: the policy had put the node's address there. They
 * are taken out again before a version is used, for the node may have another address by now.
 */
final class DerivedAddresses {
  private static final Pattern PORT =
      Pattern.compile("(\\[[0-9a-fA-F:.]+\\]|[0-9]+(?:\\.[0-9]+){3}):(.*)");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)");

  private DerivedAddresses() {}

  /** Returns {@code run} without those addresses that none of {@code files} names. */
  static Yaml.Fields dropped(Yaml.Fields run, StackFiles files) {
    Yaml.Fields services = run.object("services");
    Map<String, Yaml.Field> changed = new LinkedHashMap<>(services.fields());
    for (String name : services.fields().keySet()) {
      Yaml.Fields service = services.object(name);
      if (service.get("ports").orElse(null) instanceof Yaml.Items ports) {
        List<Yaml> plain = new ArrayList<>();
        ports.items().forEach(port -> plain.add(dropped(port, files)));
        Map<String, Yaml.Field> fields = new LinkedHashMap<>(service.fields());
        fields.put("ports", new Yaml.Field(0, new Yaml.Items(0, plain)));
        changed.put(name, new Yaml.Field(0, new Yaml.Fields(0, fields)));
      }
    }
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(run.fields());
    whole.put("services", new Yaml.Field(0, new Yaml.Fields(0, changed)));
    return new Yaml.Fields(0, whole);
  }

  /** Returns the addresses on which {@code run} publishes ports. */
  static Set<String> of(Yaml.Fields run) {
    Set<String> addresses = new HashSet<>();
    Yaml.Fields services = run.object("services");
    for (String name : services.fields().keySet()) {
      if (services.object(name).get("ports").orElse(null) instanceof Yaml.Items ports) {
        for (Yaml port : ports.items()) {
          Matcher parts = PORT.matcher(Yaml.text(port).orElse(""));
          if (parts.matches()) {
            addresses.add(parts.group(1).replaceAll("[\\[\\]]", ""));
          }
        }
      }
    }
    return addresses;
  }

  private static Yaml dropped(Yaml port, StackFiles files) {
    String text = Yaml.text(port).orElse("");
    Matcher parts = PORT.matcher(text);
    if (!parts.matches()) {
      return port;
    }
    String address = parts.group(1).replaceAll("[\\[\\]]", "");
    // As an address alone or before two ports; a registry may have the same one.
    Pattern alone =
        Pattern.compile(
            "(?<![0-9.])" + Pattern.quote(address) + "(?=\\]?:[^:/\\s]*:|[\"'\\s\\]},]|$)");
    boolean written =
        composeTexts(files).anyMatch(content -> alone.matcher(content).find())
            || isInPortVariable(address, files);
    return written ? port : Yaml.quoted(parts.group(2));
  }

  private static Stream<String> composeTexts(StackFiles files) {
    return files.content().entrySet().stream()
        .filter(file -> !file.getKey().equals(StackFiles.ENV))
        .map(file -> new String(file.getValue(), StandardCharsets.UTF_8));
  }

  /** The node puts its address into other variables too: those it supplies, and a store's host. */
  private static boolean isInPortVariable(String address, StackFiles files) {
    Pattern named = Pattern.compile("(?<![0-9.])" + Pattern.quote(address) + "(?![0-9.])");
    String own = StackHooks.SUPPLIED_PART.matcher(files.env()).replaceAll("");
    Map<String, String> naming = new HashMap<>(EnvFile.read(own));
    naming.values().removeIf(value -> !named.matcher(value).find());
    return !naming.isEmpty()
        && composeTexts(files)
            .flatMap(DerivedAddresses::portTexts)
            .flatMap(text -> VARIABLE.matcher(text).results())
            .anyMatch(it -> naming.containsKey(it.group(1)));
  }

  private static Stream<String> portTexts(String file) {
    try {
      return portTexts(YamlReader.readTagged("", file), false);
    } catch (PolicyException e) {
      // It is no Compose file.
      return Stream.empty();
    }
  }

  private static Stream<String> portTexts(Yaml value, boolean inPorts) {
    if (value instanceof Yaml.Fields fields) {
      return fields.fields().entrySet().stream()
          .flatMap(it -> portTexts(it.getValue().value(), inPorts || it.getKey().equals("ports")));
    }
    return value instanceof Yaml.Items items
        ? items.items().stream().flatMap(item -> portTexts(item, inPorts))
        : Yaml.text(value).filter(any -> inPorts).stream();
  }
}
