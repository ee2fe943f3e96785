package community.cloudy.agent.cli;

import community.cloudy.agent.invite.SharedSettings;
import community.cloudy.agent.setup.Surroundings;
import community.cloudy.agent.setup.Trial;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.Identifiers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What setup makes of each answer; refuses what the agent would refuse, in its words. */
final class SetupReadings {
  private static final int PORT = 7946;
  private static final int LABEL = 63;
  private static final Pattern WITH_PORT = Pattern.compile("([^:]*|\\[.*])\\h*:\\h*([0-9]+)");

  private SetupReadings() {}

  /** Returns a value if the agent would take it for {@code key}. */
  static <T> T tried(String key, T value) {
    refuse(Map.of(key, value), "");
    return value;
  }

  private static void refuse(Map<String, Object> settings, String remedy) {
    List<String> problems = Trial.problems(settings);
    if (!problems.isEmpty()) {
      throw new CliException(Cloudy.WRONG_USE, String.join("\n", problems) + remedy);
    }
  }

  static String nodeName(String text) {
    String like = Identifiers.of(text, LABEL);
    refuse(Map.of("node.name", text), like.isEmpty() ? "" : " Such as " + like + ".");
    return text;
  }

  /** Reads an interface, an address or {@code host:port}. */
  static String place(String text, Surroundings around) {
    Matcher written = WITH_PORT.matcher(text);
    boolean hasPort = written.matches();
    String card = hasPort ? written.group(1).strip() : text;
    String host =
        card.equalsIgnoreCase("all") ? "0.0.0.0" : around.addresses().getOrDefault(card, card);
    if (!hasPort && !isAddress(host)) {
      throw new CliException(
          Cloudy.WRONG_USE,
          ("%s is neither an address nor an interface with an address: %s. For the host"
                  + " %s write %s:%d.")
              .formatted(text, String.join(", ", around.addresses().keySet()), text, text, PORT));
    }
    String bare = host.replaceFirst("^\\[(.*)]$", "$1");
    String place =
        (bare.contains(":") ? "[" + bare + "]" : bare) + ":" + (hasPort ? written.group(2) : PORT);
    return tried("gossip.bind", place);
  }

  private static boolean isAddress(String host) {
    try {
      Hosts.address(host);
      return true;
    } catch (IllegalArgumentException e) {
      return host.equalsIgnoreCase("localhost");
    }
  }

  static List<String> directory(List<String> servers, SharedSettings shared) {
    // The base is asked for next.
    return servers.isEmpty() ? servers : directory(servers, "dc=example", shared, servers);
  }

  static String directoryBase(List<String> servers, String base, SharedSettings shared) {
    return directory(servers, base, shared, base);
  }

  private static <T> T directory(
      List<String> servers, String base, SharedSettings shared, T answer) {
    Map<String, Object> settings = new HashMap<>(Map.of("auth.ldap.servers", servers));
    shared
        .ldap()
        .forEach(
            (key, value) -> settings.put("auth.ldap." + key, value.equals("true") ? true : value));
    if (!base.isEmpty()) {
      settings.put("auth.ldap.base", base);
    }
    refuse(settings, "");
    return answer;
  }

  /** Reads the LDAP group of the household; empty for {@code none}. */
  static Optional<String> familyGroup(String text) {
    return text.equalsIgnoreCase("none")
        ? Optional.empty()
        : Optional.of(tried("auth.roles.guest", List.of(text)).get(0));
  }

  /** Reads where the engine's socket is; empty for {@code none}. */
  static Optional<Path> engine(String text) {
    if (text.equalsIgnoreCase("none")) {
      return Optional.empty();
    }
    String path = text.replaceFirst("^unix://", "");
    tried("containers.engine", "unix://" + path);
    return Optional.of(Path.of(path));
  }
}
