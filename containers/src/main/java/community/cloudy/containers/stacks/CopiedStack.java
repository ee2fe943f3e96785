package community.cloudy.containers.stacks;

import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.ScratchPlaces;
import community.cloudy.containers.policy.Declared;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.model.TriedStack;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A stack whose files are another's, beside which it runs: names that only one may have are left to
 * the other, and ports that are taken are moved to the next one that is free.
 */
final class CopiedStack {
  private static final Pattern PORT =
      Pattern.compile("((?:\\[[0-9a-fA-F:.]+\\]|[0-9]+(?:\\.[0-9]+){3}):)?([0-9]{1,5}):(.+)");
  private static final int MAX_PORT = 65535;

  private CopiedStack() {}

  /**
   * Returns what a stack has of its resolved model: all of it, unless it is a copy or a trial.
   *
   * @param folder where the stack's own files are, by the model
   */
  static Yaml.Fields adapted(
      Yaml.Fields model, Journal journal, Path folder, Function<String, Optional<byte[]>> files) {
    Yaml.Fields copied = journal.copy() ? of(model, journal.ports()) : model;
    return journal.trial()
        ? TriedStack.of(
            copied, folder, journal.shown(), ScratchPlaces.among(files), LinkedFolders.among(files))
        : copied;
  }

  /** Returns the resolved model with names and ports of its own. */
  static Yaml.Fields of(Yaml.Fields model, Map<String, String> ports) {
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(model.fields());
    Map<String, Yaml.Field> services = new LinkedHashMap<>();
    Yaml.Fields all = model.object("services");
    for (String name : all.fields().keySet()) {
      Map<String, Yaml.Field> fields = new LinkedHashMap<>(all.object(name).fields());
      fields.remove("container_name");
      if (all.object(name).get("ports").orElse(null) instanceof Yaml.Items items) {
        List<Yaml> moved = new ArrayList<>();
        items.items().forEach(port -> moved.add(moved(port, ports)));
        fields.put("ports", new Yaml.Field(0, new Yaml.Items(0, moved)));
      }
      services.put(name, new Yaml.Field(0, new Yaml.Fields(0, fields)));
    }
    whole.put("services", new Yaml.Field(0, new Yaml.Fields(0, services)));
    for (String part : List.of("volumes", "networks")) {
      if (model.get(part).isPresent()) {
        whole.put(part, new Yaml.Field(0, nameless(model.object(part))));
      }
    }
    return new Yaml.Fields(0, whole);
  }

  private static Yaml.Fields nameless(Yaml.Fields declared) {
    Map<String, Yaml.Field> all = new LinkedHashMap<>();
    for (String name : declared.fields().keySet()) {
      Map<String, Yaml.Field> fields = new LinkedHashMap<>(declared.object(name).fields());
      if (!new Declared(name, declared.object(name)).isExternal()) {
        fields.remove("name");
      }
      all.put(name, new Yaml.Field(0, new Yaml.Fields(0, fields)));
    }
    return new Yaml.Fields(0, all);
  }

  private static Yaml moved(Yaml port, Map<String, String> ports) {
    if (port instanceof Yaml.Fields fields) {
      Map<String, Yaml.Field> changed = new LinkedHashMap<>(fields.fields());
      fields
          .text("published")
          .map(ports::get)
          .ifPresent(to -> changed.put("published", new Yaml.Field(0, Yaml.quoted(to))));
      return new Yaml.Fields(0, changed);
    }
    Matcher parts = PORT.matcher(Yaml.text(port).orElse(""));
    if (!parts.matches() || !ports.containsKey(parts.group(2))) {
      return port;
    }
    String address = parts.group(1) == null ? "" : parts.group(1);
    return Yaml.quoted(address + ports.get(parts.group(2)) + ":" + parts.group(3));
  }

  /** Tells whether a port can be had on an address. */
  @FunctionalInterface
  interface Free {
    boolean test(String address, int port);
  }

  /** Returns the names that a model gives to containers. */
  static List<String> names(Yaml.Fields model) {
    Yaml.Fields services = model.object("services");
    return services.fields().keySet().stream()
        .flatMap(name -> services.object(name).text("container_name").stream())
        .toList();
  }

  private static String address(@Nullable String before) {
    return before == null ? "" : before.replaceAll("[\\[\\]]|:$", "");
  }

  /** Returns where the ports that a judged model publishes have to go. */
  static Map<String, String> ports(Yaml.Fields model, Free free) {
    Map<String, String> moved = new TreeMap<>();
    List<Integer> given = new ArrayList<>();
    Yaml.Fields services = model.object("services");
    for (String name : services.fields().keySet()) {
      if (services.object(name).get("ports").orElse(null) instanceof Yaml.Items items) {
        for (Yaml item : items.items()) {
          Matcher parts = PORT.matcher(Yaml.text(item).orElse(""));
          if (parts.matches() && !moved.containsKey(parts.group(2))) {
            int port = Integer.parseInt(parts.group(2));
            String address = address(parts.group(1));
            int to = port;
            while (to < MAX_PORT && (given.contains(to) || !free.test(address, to))) {
              to++;
            }
            given.add(to);
            if (to != port) {
              moved.put(parts.group(2), Integer.toString(to));
            }
          }
        }
      }
    }
    return moved;
  }
}
