package community.cloudy.services.squid.conf;

import community.cloudy.services.spi.blocklist.BlockedNames;
import community.cloudy.services.squid.login.Marks;
import community.cloudy.services.squid.settings.Place;
import community.cloudy.services.squid.settings.Ports;
import community.cloudy.services.squid.settings.Refusal;
import community.cloudy.services.squid.settings.SquidSettings;
import community.cloudy.settings.Network;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who may go where. What is never allowed stands before the first thing that is. */
final class Rules {
  private static final List<String> NEVER =
      List.of(
          "0.0.0.0/8",
          "127.0.0.0/8",
          "169.254.0.0/16",
          "224.0.0.0/4",
          "240.0.0.0/4",
          "::",
          "::1",
          "fe80::/10",
          "ff00::/8");
  private static final List<String> HOMES =
      Network.POSSIBLE_HOMES.stream().map(Network::cidr).toList();

  private final SquidSettings settings;
  private final Surroundings around;
  private final Lines lines;
  private int notes;

  Rules(SquidSettings settings, Surroundings around, Lines lines) {
    this.settings = settings;
    this.around = around;
    this.lines = lines;
  }

  void write(String included) {
    lines.blank();
    never();
    node();
    denied();
    ports();
    from();
    named("include").included(included);
    onlyTo();
    if (settings.needsLogin()) {
      people();
    }
    refused();
    // Only the owner's rules on replies can refuse after this.
    named("include")
        .add("reply_header_add Cloudy-Rule \"%err_code %{cloudy_rule}note\" localhost")
        .add("http_access allow all")
        .add("http_access deny all")
        .add("icp_access deny all")
        .add("htcp_access deny all")
        .blank();
  }

  /**
   * Notes on each request that gets this far whose rules follow, so that the last note names the
   * setting that refused it. The line itself never matches.
   */
  private Lines named(String setting) {
    String acl = "cloudy_note" + ++notes;
    return lines
        .add("acl " + acl + " annotate_transaction cloudy_rule=" + setting)
        .add("http_access deny " + acl + " !all");
  }

  private void never() {
    named("built-in").add("http_access allow localhost manager").add("http_access deny manager");
    blocklists();
    named("built-in")
        .add("http_access deny to_localhost")
        .list("acl cloudy_never dst", words(NEVER))
        .list("acl cloudy_never dst", words(around.containers()))
        .add("http_access deny cloudy_never");
  }

  /** Ahead of the rules on addresses, so that a blocked name is not even resolved. */
  private void blocklists() {
    List<Place> exceptions =
        settings.destinations().blocklistExceptions().stream()
            .map(it -> new Place("." + it.text()))
            .toList();
    String unless =
        domains(exceptions, "acl cloudy_unblocked dstdomain -n")
            .map(any -> " !cloudy_unblocked")
            .orElse("");
    int number = 0;
    for (BlockedNames list : around.blocklists()) {
      String acl = "cloudy_blocklist_" + ++number;
      // With the digest, another version of the list is another configuration.
      named("destinations.blocklists")
          .comment(list.sha256())
          .add("acl " + acl + " dstdomain -n \"" + Word.of(list.file()).text() + "\"")
          .add("http_access deny " + acl + unless);
    }
  }

  /** Of this node, only what it serves on purpose. */
  private void node() {
    if (around.addresses().isEmpty()) {
      return;
    }
    named("destinations.own_ports")
        .list("acl cloudy_node dst", words(around.addresses()))
        .list("acl cloudy_node_ports port", ports(settings.destinations().ownPorts()))
        .add("http_access deny cloudy_node !cloudy_node_ports");
  }

  private void denied() {
    if (!settings.destinations().homes()) {
      named("destinations.homes")
          .list("acl cloudy_homes dst", words(HOMES))
          .list("acl cloudy_homes dst", words(around.homes()))
          .add("http_access deny cloudy_homes");
    }
    named("destinations.deny");
    networks(settings.destinations().deny(), "acl cloudy_denied dst")
        .ifPresent(named -> lines.add("http_access deny cloudy_denied"));
    domains(settings.destinations().deny(), "acl cloudy_denied_names dstdomain -n")
        .ifPresent(named -> lines.add("http_access deny cloudy_denied_names"));
  }

  private void ports() {
    named("destinations.ports")
        .list("acl cloudy_ports port", ports(settings.destinations().ports()))
        .add("http_access deny !cloudy_ports");
    named("destinations.connect_ports")
        .list("acl cloudy_tunnels port", ports(settings.destinations().connectPorts()))
        .add("http_access deny CONNECT !cloudy_tunnels");
  }

  private void from() {
    List<String> networks =
        settings.who().networksOrUsual().stream().map(Network::toString).toList();
    named("who.networks")
        .list("acl cloudy_networks src", words(networks))
        .list("acl cloudy_networks_there dst", words(networks))
        .add("http_access deny !cloudy_networks");
  }

  private void onlyTo() {
    List<Place> allowed = settings.destinations().allow();
    if (allowed.isEmpty()) {
      return;
    }
    StringBuilder rule = new StringBuilder("http_access deny");
    networks(allowed, "acl cloudy_allowed dst").ifPresent(any -> rule.append(" !cloudy_allowed"));
    domains(allowed, "acl cloudy_allowed_names dstdomain -n")
        .ifPresent(any -> rule.append(" !cloudy_allowed_names"));
    named("destinations.allow").add(rule.toString());
  }

  private void people() {
    lines.add("acl cloudy_people proxy_auth REQUIRED").add("http_access deny !cloudy_people");
    around.federation().ifPresent(this::federation);
    People chosen = new People("cloudy_chosen", settings.who().logins(), settings.who().groups());
    chosen.write(lines);
    if (chosen.areAll()) {
      named("who.logins")
          .add("acl cloudy_outsiders" + People.NOTE, new Word(Marks.OUTSIDER))
          .add("http_access deny cloudy_outsiders");
    } else {
      named(chosen.logins().isEmpty() ? "who.groups" : "who.logins")
          .add("http_access deny !cloudy_chosen");
    }
  }

  /** What only some may not do, or nobody at some times, once it is known who asks. */
  private void refused() {
    int number = 0;
    for (Refusal no : settings.refuse()) {
      named("refuse." + number++);
      String name = "cloudy_refused" + number;
      String rule =
          "http_access deny"
              + new Scope(name, no.networks(), no.logins(), no.groups(), no.times()).write(lines);
      networks(no.places(), "acl " + name + "_places dst")
          .ifPresent(named -> lines.add(rule + " " + name + "_places"));
      domains(no.places(), "acl " + name + "_names dstdomain -n")
          .ifPresent(named -> lines.add(rule + " " + name + "_names"));
      if (no.places().isEmpty()) {
        lines.add(rule);
      }
    }
  }

  /** Who is at home at a proxy that keeps its people may not use this one. */
  private void federation(FederationList list) {
    named("federation");
    int own = settings.federation().proxy() > 0 ? settings.federation().proxy() : list.own();
    FederationList.Mode mode = list.modes().getOrDefault(own, FederationList.Mode.PRIVATE);
    if (!mode.takesOthers() || !settings.federation().accept()) {
      lines
          .add("acl cloudy_own" + People.NOTE, new Word(Marks.home(own)))
          .add("http_access deny !cloudy_own");
      return;
    }
    List<String> kept =
        list.modes().entrySet().stream()
            .filter(entry -> entry.getKey() != own && !entry.getValue().sendsOut())
            .map(entry -> Marks.home(entry.getKey()))
            .toList();
    if (!kept.isEmpty()) {
      lines.list("acl cloudy_kept" + People.NOTE, words(kept)).add("http_access deny cloudy_kept");
    }
  }

  private Optional<Lines> networks(List<Place> places, String list) {
    return written(list, places.stream().filter(Place::isNetwork).map(Place::text));
  }

  /** Squid refuses a list with a name that a domain in it holds already. */
  private Optional<Lines> domains(List<Place> places, String list) {
    Set<String> names =
        places.stream()
            .filter(place -> !place.isNetwork())
            .map(Place::text)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    return written(list, names.stream().filter(name -> !isHeld(name, names)));
  }

  private static boolean isHeld(String name, Set<String> names) {
    for (int dot = name.indexOf('.', 1); dot >= 0; dot = name.indexOf('.', dot + 1)) {
      if (names.contains(name.substring(dot))) {
        return true;
      }
    }
    return !name.startsWith(".") && names.contains("." + name);
  }

  private Optional<Lines> written(String list, Stream<String> places) {
    List<Word> words = places.map(Word::new).toList();
    return words.isEmpty() ? Optional.empty() : Optional.of(lines.list(list, words));
  }

  private static List<Word> words(Collection<String> texts) {
    return texts.stream().map(Word::new).toList();
  }

  private static List<Word> ports(List<Ports> ports) {
    return ports.stream().map(some -> new Word(some.text())).toList();
  }
}
