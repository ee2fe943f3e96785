package community.cloudy.services.web.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.AccountReference;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Terminal;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says who may open a site behind the front door. */
@Command(
    name = "allow",
    description = {
      "Restricts a site to the given users and groups.",
      "They replace its list. Without any, shows the current rule."
    })
final class WebAllowCommand implements Runnable {
  static final String CONFIG = "/v1/modules/web/config";

  private final Terminal cloudy;

  @Parameters(
      index = "0",
      paramLabel = "SITE",
      description = "The site's title, the first label of its host name, or its stack's name.")
  private String site = "";

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "LOGIN",
      description = "The users to allow.")
  private List<String> logins = new ArrayList<>();

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description =
          "A group to allow: an LDAP DN, or guest, tenant, viewer, operator or admin. May be repeated.")
  private List<String> groups = new ArrayList<>();

  @Option(
      names = "--people",
      description =
          "Allows every account except tenants and friends; on a tenant's site, also that tenant.")
  private boolean people;

  @Option(names = "--everybody", description = "Allows everybody, without a login.")
  private boolean everybody;

  @Option(names = "--add", description = "Adds them to the site's list, instead of replacing it.")
  private boolean add;

  @Option(
      names = "--keep-open",
      description = "Makes it private also if its own port cannot be closed.")
  private boolean keepOpen;

  WebAllowCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    boolean some = !logins.isEmpty() || !groups.isEmpty();
    if ((some ? 1 : 0) + (people ? 1 : 0) + (everybody ? 1 : 0) > 1) {
      throw new CliException(
          Terminal.WRONG_USE, "Specify only one of: logins and groups, --people, or --everybody.");
    }
    if (site.contains("/") && named(cloudy, site).isEmpty()) {
      throw new CliException(
          Terminal.WRONG_USE,
          "A rule applies to a whole site, not to a path. Name the site alone.");
    } else if (everybody && named(cloudy, site).isEmpty()) {
      cloudy.print(set(site), "Removed the rule for " + site + ", which had no site.");
      return;
    }
    JsonNode found = found(cloudy, site);
    List<String> dropped = admitted(found);
    if (add) {
      keepListed(found);
    }
    if (some || people || everybody) {
      set(found.path("id").asText());
      awaitPorts(found);
      // Its name may have gone with its labels, or have come with them.
      found = found(cloudy, found.path("id").asText());
    }
    cloudy.print(found, said(found));
    dropped.removeAll(admitted(found));
    if (some && !dropped.isEmpty()) {
      cloudy
          .err()
          .println("No longer listed: " + String.join("; ", dropped) + ". --add keeps a list.");
    }
    for (JsonNode login : found.path("unknown_logins")) {
      cloudy
          .err()
          .println(
              "No account is called "
                  + login.asText()
                  + ". Correct the name, or add the account with cloudy user add.");
    }
    if (found.has("allow")) {
      warnOfPorts(found);
    }
  }

  private void keepListed(JsonNode found) {
    if (!found.has("allow") || (logins.isEmpty() && groups.isEmpty())) {
      throw new CliException(Terminal.WRONG_USE, "--add needs names, and a site that is private.");
    }
    if (admitted(found).isEmpty()) {
      groups.add("guest");
    }
    logins = with(found.path("allow").path("logins"), logins);
    groups = with(found.path("allow").path("groups"), groups);
  }

  private static List<String> with(JsonNode listed, List<String> more) {
    return Stream.concat(listed.valueStream().map(JsonNode::asText), more.stream())
        .distinct()
        .toList();
  }

  /** The stack's containers are recreated, to close its ports or to open them again. */
  private void awaitPorts(JsonNode site) {
    if (ports(site).path("pending").asBoolean()) {
      JsonNode unused =
          new FollowedJob(cloudy)
              .await(cloudy.client().post(portsPath(site), JsonNodeFactory.instance.objectNode()));
    }
  }

  private void warnOfPorts(JsonNode site) {
    JsonNode ports = ports(site);
    List<String> closed = inState(ports, "closed");
    List<String> open = inState(ports, "exposed", "exception");
    String see = ". See: cloudy stack ports " + site.path("stack").asText();
    if (!closed.isEmpty()) {
      cloudy.err().println("Closed to the network: port " + String.join(", ", closed) + see);
    }
    if (!open.isEmpty()) {
      cloudy.err().println("Open without the box's login: port " + String.join(", ", open) + see);
    }
    if (site.has("url") && !site.has("home") && !site.path("url").asText().startsWith("https:")) {
      cloudy
          .err()
          .println(
              "Nobody can sign in yet. Turn on HTTPS, or run: cloudy module config reverse-proxy home.enabled=true");
    }
  }

  private static List<String> inState(JsonNode ports, String... states) {
    return ports
        .path("ports")
        .valueStream()
        .filter(it -> List.of(states).contains(it.path("state").asText()))
        .map(it -> it.path("port").asText())
        .toList();
  }

  /** A site may be no container's, or that of a single container. */
  private JsonNode ports(JsonNode site) {
    try {
      return site.has("stack") ? cloudy.client().get(portsPath(site)) : MissingNode.getInstance();
    } catch (CliException e) {
      if (!e.is("not-found")) {
        throw e;
      }
      return MissingNode.getInstance();
    }
  }

  private static String portsPath(JsonNode site) {
    return new RequestPath("/v1/stacks").at(site.path("stack").asText()) + "/ports";
  }

  private JsonNode set(String id) {
    ObjectNode rule = JsonNodeFactory.instance.objectNode().put("everybody", everybody);
    if (keepOpen) {
      rule.put("keep_open", true);
    }
    logins.forEach(rule.putArray("logins")::add);
    groups.forEach(rule.putArray("groups")::add);
    return cloudy.client().put(new RequestPath("/v1/modules/web/sites").at(id) + "/access", rule);
  }

  /** Returns the sites with that id, name or address; if there are none, those with that title. */
  private static List<JsonNode> named(Terminal cloudy, String site) {
    List<JsonNode> found = new ArrayList<>();
    List<JsonNode> titled = new ArrayList<>();
    JsonNode all = cloudy.client().get("/v1/modules/web/sites");
    for (JsonNode one : all.path("sites")) {
      String url = one.path("url").asText();
      List<String> names =
          new ArrayList<>(
              List.of(one.path("id").asText(), url, url.replaceAll("^https?://|[:/].*", "")));
      one.path("names").forEach(name -> names.add(name.asText()));
      if (names.stream().anyMatch(site::equalsIgnoreCase)) {
        found.add(one);
      } else if (composed(one.path("title").asText()).equalsIgnoreCase(composed(site))) {
        titled.add(one);
      }
    }
    if (found.isEmpty() && titled.isEmpty()) {
      return all.path("unserved")
          .valueStream()
          .filter(
              it ->
                  site.equals(it.path("id").asText())
                      || site.equalsIgnoreCase(it.path("stack").asText()))
          .toList();
    }
    return found.isEmpty() ? titled : found;
  }

  private static String composed(String text) {
    return Normalizer.normalize(text.strip(), Normalizer.Form.NFKC);
  }

  /** Returns the site that somebody has named. */
  static JsonNode found(Terminal cloudy, String site) {
    List<JsonNode> found = named(cloudy, site);
    if (found.size() != 1) {
      throw new CliException(
          Terminal.FAILED,
          found.isEmpty()
              ? "There is no site " + site + " here. See: cloudy reverse-proxy sites"
              : "Both %s and %s are called %s. Specify one by its id."
                  .formatted(
                      found.get(0).path("id").asText(), found.get(1).path("id").asText(), site));
    }
    return found.get(0);
  }

  static String said(JsonNode site) {
    return site.path("own_login").asBoolean()
        ? rule(site)
            + ". Anybody on the home network reaches it at "
            + site.path("home").asText()
            + ", where only the app's own login protects it."
        : rule(site);
  }

  /** The API shows an account that is gone by its id, because its name may be another's by now. */
  private static List<String> admitted(JsonNode site) {
    List<String> names = new ArrayList<>();
    JsonNode rule = site.path("allow");
    rule.path("logins")
        .forEach(
            it ->
                names.add(
                    AccountReference.parse(it.asText())
                        .map(one -> one.label() + " (not an account here)")
                        .orElse(it.asText())));
    rule.path("groups")
        .forEach(
            group ->
                names.add(
                    group.asText().equals("guest")
                        ? "the household"
                        : "members of " + group.asText()));
    return names;
  }

  private static String rule(JsonNode site) {
    String url = site.path(site.has("url") ? "url" : "stack").asText();
    if (site.has("home") && !url.startsWith("https:")) {
      // Its name takes no password without HTTPS.
      url = site.path("home").asText();
    }
    if (!site.has("allow")) {
      return "Everybody may open " + url;
    } else if (site.path("closed").asBoolean()) {
      return "Nobody may open " + url + ": its rule is missing, or names nobody on this node.";
    }
    List<String> names = admitted(site);
    return names.isEmpty()
        ? "The household, without friends and tenants who do not own it, may open " + url
        : "These may open " + url + ": " + String.join("; ", names);
  }
}
