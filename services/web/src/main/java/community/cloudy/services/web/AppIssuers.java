package community.cloudy.services.web;

import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.settings.WebSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host names of the OpenID issuers that this node's apps have. An app keeps its first one,
 * because it knows people by it. The stack's own files say which, so that it travels with backups;
 * this is what the proxy remembers of them. Thread-safe.
 */
final class AppIssuers {
  private static final Pattern ISSUER =
      Pattern.compile(
          "https://(?=[^:/]{1,200}[:/])([a-z0-9-]{1,63}(?:\\.[a-z0-9-]{1,63}){1,8})(?::[0-9]{1,5})?/\\.cloudy/openid");

  private final StateFile<Stored> file;

  record Stored(Map<String, String> hosts) {}

  AppIssuers(Path folder) {
    file = new StateFile<>(folder.resolve("issuers.json"), Stored.class, new Stored(Map.of()));
  }

  /** Returns the issuer at a host name. */
  static String url(String host, Door door) {
    return new Door.Base(host, true).url("", door.httpPort(), door.httpsPort()) + ".cloudy/openid";
  }

  /** Tells whether the proxy has a certificate for that name which browsers accept. */
  static boolean isCertified(String host, List<Door.Base> bases) {
    return bases.contains(new Door.Base(host, true));
  }

  /** Returns the test for a host that takes no name from a site or from another node's app. */
  static Predicate<String> usable(
      List<Door.Base> bases, WebSettings settings, List<Doorway.Lodger> lodgers) {
    return host ->
        bases.stream().anyMatch(it -> it.name().equals(host))
            || (bases.stream().noneMatch(it -> host.endsWith("." + it.name()))
                && !host.matches(".+\\..+\\." + Pattern.quote(settings.zone().text()))
                && !settings.outside().all().contains(host)
                && lodgers.stream()
                    .flatMap(it -> StandbyLogins.issuerHost(it, bases).stream())
                    .noneMatch(host::equals));
  }

  Optional<String> host(String stack) {
    return Optional.ofNullable(file.get().hosts().get(stack));
  }

  Set<String> hosts() {
    return new TreeSet<>(file.get().hosts().values());
  }

  /** Stores and returns the first usable host: of {@code issuer}, of before, or {@code usual}. */
  synchronized String keep(String stack, String issuer, Predicate<String> usable, String usual) {
    String host =
        Optional.of(ISSUER.matcher(issuer))
            .filter(Matcher::matches)
            .map(it -> it.group(1))
            .filter(usable)
            .or(() -> host(stack).filter(usable))
            .orElse(usual);
    Map<String, String> hosts = new TreeMap<>(file.get().hosts());
    hosts.put(stack, host);
    file.change(any -> new Stored(hosts));
    return host;
  }
}
