package community.cloudy.agent.config;

import community.cloudy.auth.Secret;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.gossip.serf.Profile;
import community.cloudy.settings.HostPort;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.Network;
import community.cloudy.settings.Problems;
import community.cloudy.settings.Section;
import community.cloudy.settings.Values;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Binds a tree to the records: the one list of keys and their defaults. */
final class Binding {
  private static final int GOSSIP = 7946;
  private static final int RPC = 7373;
  private static final int API = 7000;
  private static final int PUBLIC = 80;
  private static final int MAX_LABEL = 255;
  private static final Duration SHORTEST_MEMORY = Duration.ofMinutes(1);
  private static final Duration LONGEST_MEMORY = Duration.ofDays(365);

  private Binding() {}

  static AgentConfig agent(Section top, Problems problems, Map<String, ConfigValue> values) {
    Section node = top.section("node");
    List<Network> networks = node.list("networks", Network::parse);
    NodeConfig self = node(node);
    AgentConfig config =
        new AgentConfig(
            self,
            gossip(top.section("gossip")),
            discovery(top.section("discovery")),
            api(top.section("api")),
            AuthBinding.auth(top.section("auth")),
            ContainersBinding.containers(top.section("containers")),
            ModulesBinding.modules(top, networks, problems, values),
            AlertsBinding.alerts(top.section("alerts")),
            publicPage(top.section("public_page")),
            log(top.section("log")),
            peerPort(top.section("peers")),
            AnnouncementsBinding.announcements(top, self));
    top.end();
    return config;
  }

  private static NodeConfig node(Section node) {
    NodeConfig config =
        new NodeConfig(
            node.optional("name", NodeConfig::checkedName),
            node.value("data", Path.of("/var/lib/cloudy"), Binding::path),
            node.value("community", "", text -> upTo(128, text)),
            node.optional("latitude", text -> Values.number(text, -90, 90)),
            node.optional("longitude", text -> Values.number(text, -180, 180)));
    node.end();
    return config;
  }

  private static GossipConfig gossip(Section gossip) {
    HostPort bind =
        gossip.value("bind", new HostPort("0.0.0.0", GOSSIP), text -> HostPort.parse(text, GOSSIP));
    Optional<HostPort> advertise =
        gossip.optional("advertise", text -> HostPort.parse(text, GOSSIP));
    List<String> join = gossip.list("join", Binding::joinAddress);
    Profile profile =
        gossip.value("profile", Profile.LAN, text -> Values.choice(Profile.class, text));
    List<Secret> keys = keys(gossip);
    boolean isClosed = keys.isEmpty() && join.isEmpty() && !gossip.has("bind");
    GossipConfig config =
        new GossipConfig(
            bind,
            advertise,
            join,
            profile,
            keys,
            gossip.optional("keyring_file", Binding::path),
            Stream.of("encrypt_key_file", "keyring_file", "rpc_auth_file")
                .flatMap(key -> gossip.optional(key, Binding::path).stream())
                .collect(Collectors.toSet()),
            gossip.value("label", "", text -> upTo(MAX_LABEL, text)),
            gossip.flag("compression", true),
            gossip.optional("rpc", text -> HostPort.parse(text, RPC)),
            gossip.optional("rpc_auth_file", text -> KeyFile.secret(path(text))),
            gossip.texts("tags"),
            gossip.flag("leave_on_stop", true),
            gossip.flag("verify_incoming", true),
            gossip.flag("verify_outgoing", true),
            Optional.of(gossip.list("cidrs", Binding::network))
                .filter(it -> !it.isEmpty() || !isClosed)
                .orElse(GossipConfig.LOOPBACK),
            gossip.valueOr("reconnect_timeout", "24h", Binding::memory));
    gossip.end();
    return config;
  }

  private static Optional<Integer> peerPort(Section peers) {
    Optional<Integer> port = peers.optional("port", text -> (int) Values.whole(text, 1, 0xffff));
    peers.end();
    return port;
  }

  private static Duration memory(String text) {
    Duration time = Values.time(text);
    if (time.compareTo(SHORTEST_MEMORY) < 0 || time.compareTo(LONGEST_MEMORY) > 0) {
      throw new InvalidValueException(Message.of("long-time-bounds"));
    }
    return time;
  }

  private static String network(String text) {
    return Network.parse(text).cidr();
  }

  private static List<Secret> keys(Section gossip) {
    Optional<List<Secret>> single =
        gossip.optional("encrypt_key_file", text -> KeyFile.key(path(text)));
    Optional<List<Secret>> ring =
        gossip.optional("keyring_file", text -> KeyFile.keyring(path(text)));
    if (single.isPresent() && ring.isPresent()) {
      gossip.problem("keyring_file", "cannot be used with encrypt_key_file. Keep one of them");
    }
    return ring.or(() -> single).orElse(List.of());
  }

  private static DiscoveryConfig discovery(Section discovery) {
    DiscoveryConfig config =
        new DiscoveryConfig(
            discovery.flag("legacy_tag", true),
            discovery.flag("mdns", true),
            Set.copyOf(discovery.list("trusted_keys", Binding::fingerprint)),
            discovery.valueOr("hide_after", "2h", Values::time),
            discovery.flag("witness", true),
            discovery.flag("tell_runs", true),
            discovery.listOr(
                "lists", List.of("/var/run/services_olsr", DiscoveryConfig.AREDN), Binding::list),
            Set.copyOf(discovery.list("revokers", Binding::fingerprint)));
    if (config.revokers().size() == 1) {
      discovery.problem(
          "revokers", "must list two nodes or more: one node alone cannot revoke another");
    }
    discovery.end();
    return config;
  }

  private static String list(String place) {
    boolean isUrl = place.matches("https?://.+") && URI.create(place).getHost() != null;
    if (!isUrl && !place.startsWith("/")) {
      throw new InvalidValueException(Message.of("url-or-path-form"));
    }
    return place;
  }

  private static ApiConfig api(Section api) {
    ApiConfig config =
        new ApiConfig(
            api.optional(
                "listen",
                Optional.of(new HostPort("127.0.0.1", API)),
                text -> HostPort.parse(text, API)),
            api.optional(
                "socket",
                Optional.of(Path.of("/run/cloudy/cloudy.sock")),
                text -> ApiConfig.checkedSocket(path(text))),
            api.list("hosts", HostPort::host),
            api.list("operators", Binding::account),
            tls(api, api.section("tls")),
            api.flag("insecure", false),
            api.flag("from_containers", false),
            Set.copyOf(api.listOr("metrics_from", List.of("127.0.0.1", "::1"), Hosts::address)),
            api.list("trusted_proxies", Binding::network));
    api.end();
    return config;
  }

  private static Optional<ApiConfig.Tls> tls(Section api, Section tls) {
    Optional<Path> certificate = tls.optional("certificate", Binding::path);
    Optional<Path> key = tls.optional("key", Binding::path);
    if (certificate.isPresent() != key.isPresent()) {
      api.problem("tls", "needs both certificate and key");
    }
    tls.end();
    return certificate.isPresent() && key.isPresent()
        ? Optional.of(new ApiConfig.Tls(certificate.get(), key.get()))
        : Optional.empty();
  }

  private static PublicPageConfig publicPage(Section page) {
    PublicPageConfig config =
        new PublicPageConfig(
            page.optional("listen", text -> HostPort.parse(text, PUBLIC)),
            page.value("title", "", text -> upTo(128, text)));
    page.end();
    return config;
  }

  private static LogConfig log(Section log) {
    LogConfig config =
        new LogConfig(
            log.value(
                "level",
                LogConfig.LogLevel.INFO,
                text -> Values.choice(LogConfig.LogLevel.class, text)));
    log.end();
    return config;
  }

  static Path path(String text) {
    try {
      Path path =
          SystemdCredentials.resolve(text.strip(), System.getenv()).toAbsolutePath().normalize();
      // An older version took it for the name of a folder; what it has put there is still found.
      if (text.strip().startsWith("~") && !Files.exists(path)) {
        throw new InvalidValueException(Message.of("path-with-tilde"));
      }
      return path;
    } catch (InvalidPathException e) {
      throw new InvalidValueException(Message.of("not-a-path", e.getReason()), e);
    }
  }

  private static String upTo(int length, String text) {
    if (text.length() > length || text.chars().anyMatch(Character::isISOControl)) {
      throw new InvalidValueException(Message.of("plain-text-bounds", length));
    }
    return text;
  }

  private static String account(String text) {
    if (!text.matches("[^\\s\\p{Cntrl},:]{1,128}")) {
      throw new InvalidValueException(Message.of("account-names-form"));
    }
    return text;
  }

  private static String fingerprint(String written) {
    String text = written.strip().toLowerCase(Locale.ROOT).replace(":", "");
    if (!text.matches("[0-9a-f]{64}")) {
      throw new InvalidValueException(Message.of("fingerprints-form"));
    }
    return text;
  }

  /** Reads {@code host}, {@code host:port} or either with {@code name/} before it. */
  private static String joinAddress(String text) {
    String place = text.strip();
    HostPort.parse(place.replaceFirst("^[^/]{1,128}/", ""), GOSSIP);
    return place;
  }
}
