package community.cloudy.agent.validation;

import static community.cloudy.agent.validation.ConfigFault.Severity.BLOCKS_START;
import static community.cloudy.agent.validation.ConfigFault.Severity.NOT_SERVED;
import static community.cloudy.agent.validation.ConfigFault.Severity.WARNING;

import community.cloudy.agent.community.SerfCommunity;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ApiConfig;
import community.cloudy.agent.config.ConfigValue;
import community.cloudy.agent.config.GossipConfig;
import community.cloudy.agent.config.LoadedConfig;
import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.agent.config.TlsKeyPair;
import community.cloudy.agent.identity.NodeName;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.pages.SelfSignedCertificate;
import community.cloudy.agent.state.Inventory;
import community.cloudy.agent.state.StateCheck;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.ldap.Directory;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.base.Message;
import community.cloudy.containers.PathTrouble;
import community.cloudy.settings.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares a configuration with the node's state, the machine and the running values, as this
 * process's user finds them. The start, a reload, the doctor and {@code config check} all act on
 * its report. It changes nothing.
 */
public final class ConfigCheck {
  private static final int MAX_LABEL_BYTES = 255;
  private final LoadedConfig loaded;
  private final AgentConfig config;
  private final boolean isRunning;
  private final Predicate<String> inUse;
  private final ListenCheck listeners;
  private final List<ConfigFault> faults = new ArrayList<>();

  private ConfigCheck(LoadedConfig loaded, boolean isRunning, Predicate<String> inUse) {
    this.loaded = loaded;
    this.isRunning = isRunning;
    this.inUse = inUse;
    config = loaded.config();
    listeners = new ListenCheck(new PortOwners(config.node().data(), isRunning));
  }

  /** Checks it from outside the agent, whether one runs or not. */
  public static ConfigReport of(LoadedConfig loaded) {
    return new ConfigCheck(loaded, false, key -> false).run(List.of());
  }

  /**
   * Checks it for an agent that is about to start, and whose modules will then check themselves.
   */
  public static ConfigReport atStart(LoadedConfig loaded) {
    return new ConfigCheck(loaded, false, key -> key.startsWith("services.")).run(List.of());
  }

  /**
   * Checks it within the agent. A module that runs with its settings reports its own issues.
   *
   * @param running the keys that it runs with, of which the files may have lost some
   * @param inUse tells whether the agent runs with a key, or with a module's whole section
   */
  public static ConfigReport whileRunning(
      LoadedConfig loaded, List<String> running, Predicate<String> inUse) {
    return new ConfigCheck(loaded, true, inUse).run(running);
  }

  private ConfigReport run(List<String> running) {
    state();
    gossip();
    api();
    otherPorts();
    ldap();
    containers();
    config
        .modules()
        .plugins()
        .refused()
        .forEach(
            (jar, why) ->
                add(
                    NOT_SERVED,
                    "plugins",
                    Message.of("config-plugin-refused", jar, Message.uncoded(why))));
    config
        .modules()
        .plugins()
        .modules()
        .forEach(
            (id, module) -> {
              ModuleConfig settings = config.modules().settings().get(id);
              if (settings != null && !inUse.test("services." + id)) {
                faults.addAll(new ModuleCheck(loaded, listeners).of(module, settings));
              }
            });
    return new ConfigReport(
        loaded,
        List.copyOf(faults),
        Stream.concat(loaded.values().stream().map(ConfigValue::key), running.stream())
            .distinct()
            .filter(key -> isRunning && !inUse.test(key))
            .toList());
  }

  private void add(ConfigFault.Severity severity, String key, Message message) {
    faults.add(
        new ConfigFault(severity, loaded.written(key).orElse(loaded.root().origin()), message));
  }

  private void unusable(ConfigFault.Severity severity, String key, Message reason) {
    add(severity, key, Message.of("config-unusable", key, reason));
  }

  private void state() {
    Path data = config.node().data();
    if (!inUse.test("node.data")) {
      Optional<Message> trouble =
          Files.isDirectory(data) && StateFolder.isReadOnly(data)
              ? Optional.empty()
              : ListenCheck.folder(data).or(() -> foreignOwner(data));
      trouble
          .or(() -> new StateCheck(Inventory.of(config)).damagedIdentity())
          .ifPresent(it -> unusable(BLOCKS_START, "node.data", it));
    }
    config
        .node()
        .name()
        .flatMap(new NodeName(data)::refusal)
        .ifPresent(it -> add(BLOCKS_START, "node.name", it));
  }

  /**
   * Only its owner can set the folder's mode. An agent that root ran by hand leaves root's files.
   */
  private static Optional<Message> foreignOwner(Path data) {
    String user = System.getProperty("user.name");
    try {
      boolean isOwn =
          user.equals("root") || Files.getOwner(data).equals(Files.getOwner(Path.of("/proc/self")));
      boolean isUsable =
          Stream.of("agent.lock", "identity", "auth", "discovery", "services")
              .map(data::resolve)
              .allMatch(it -> Files.notExists(it) || Files.isWritable(it));
      return isOwn && isUsable
          ? Optional.empty()
          : Optional.of(Message.of("config-state-owner", user, data));
    } catch (IOException e) {
      // The agent creates it.
      return Optional.empty();
    }
  }

  private void listen(ConfigFault.Severity severity, String key, HostPort place) {
    listeners
        .claim(key, place)
        .or(
            () ->
                inUse.test(key)
                    ? Optional.empty()
                    : listeners.open(place, key.equals("gossip.bind")))
        .ifPresent(it -> unusable(severity, key, it));
  }

  private void gossip() {
    GossipConfig gossip = config.gossip();
    listen(BLOCKS_START, "gossip.bind", gossip.bind());
    gossip.rpc().ifPresent(place -> listen(BLOCKS_START, "gossip.rpc", place));
    gossip.advertise().ifPresent(this::advertise);
    if (!SerfCommunity.tagsFit(config)) {
      unusable(BLOCKS_START, "gossip.tags", Message.of("config-tags-too-long"));
    }
    if (gossip.label().getBytes(StandardCharsets.UTF_8).length > MAX_LABEL_BYTES) {
      unusable(
          BLOCKS_START,
          "gossip.label",
          Message.of("part-sentence", Message.of("too-many-bytes", MAX_LABEL_BYTES)));
    }
    // Usually a template's empty variable. A running node has an issue for open gossip.
    if (gossip.keys().isEmpty()
        && loaded.written("gossip.encrypt_key_file").isPresent()
        && !inUse.test("gossip.encrypt_key_file")) {
      add(WARNING, "gossip.encrypt_key_file", Message.of("config-key-empty"));
    }
  }

  private void advertise(HostPort place) {
    String host = place.host();
    String key = "gossip.advertise";
    if (place.isWildcard()) {
      unusable(NOT_SERVED, key, Message.of("config-advertise-wildcard", host));
    } else if (!inUse.test(key) && new InetSocketAddress(host, 0).isUnresolved()) {
      unusable(BLOCKS_START, key, Message.of("config-host-unknown", host));
    }
  }

  private void api() {
    ApiConfig api = config.api();
    if (api.listen().isPresent() && api.mayListen()) {
      listen(BLOCKS_START, "api.listen", api.listen().get());
      api.tls().ifPresent(this::tls);
    } else if (api.listen().isPresent()) {
      add(
          NOT_SERVED,
          "api.listen",
          Message.join(
              ". ",
              List.of(
                  Message.of("doctor-config-not-opened"),
                  Message.of("doctor-config-not-opened-fix"))));
    }
    api.socket()
        .filter(any -> !inUse.test("api.socket"))
        .flatMap(listeners::socket)
        .ifPresent(it -> unusable(BLOCKS_START, "api.socket", it));
    for (String user : api.operators()) {
      try {
        FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(user);
      } catch (IOException e) {
        add(WARNING, "api.operators", Message.of("config-operator-unknown", user));
      }
    }
  }

  private void tls(ApiConfig.Tls files) {
    SelfSignedCertificate own = new SelfSignedCertificate(config.node().data().resolve("tls"));
    // The agent replaces its own certificate if that is missing or damaged.
    if (files.equals(own.files())) {
      return;
    }
    boolean hasCertificate = readable(BLOCKS_START, "api.tls.certificate", files.certificate());
    if (readable(BLOCKS_START, "api.tls.key", files.key()) && hasCertificate) {
      try {
        new TlsKeyPair(files).read();
      } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
        add(BLOCKS_START, "api.tls", Message.of("config-tls-invalid", e));
      }
    }
  }

  private boolean readable(ConfigFault.Severity severity, String key, Path file) {
    if (Files.isReadable(file)) {
      return true;
    }
    unusable(
        severity,
        key,
        PathTrouble.reading(file)
            .filter(it -> !it.isAbsence())
            .map(PathTrouble::message)
            .orElse(Message.of("config-file-missing", file)));
    return false;
  }

  private void otherPorts() {
    config
        .peerPort()
        .ifPresent(
            port ->
                listen(
                    NOT_SERVED, "peers.port", new HostPort(config.gossip().bind().host(), port)));
    // The page has no issue of its own, so its port is also checked while it is in use.
    String key = "public_page.listen";
    config
        .publicPage()
        .listen()
        .filter(place -> !isServedByModule(place.port()))
        .flatMap(place -> listeners.claim(key, place).or(() -> listeners.open(place, false)))
        .ifPresent(it -> unusable(NOT_SERVED, key, it));
  }

  private boolean isServedByModule(int port) {
    return config.modules().plugins().modules().entrySet().stream()
        .filter(it -> it.getValue().takesPort(port))
        .flatMap(it -> Stream.ofNullable(config.modules().settings().get(it.getKey())))
        .anyMatch(ModuleConfig::enabled);
  }

  /** Asks no server: a node starts without its directory. */
  private void ldap() {
    String key = "auth.ldap.ca_file";
    Optional<LdapConfig> ldap = config.auth().ldap();
    if (ldap.flatMap(it -> it.security().caFile())
            .filter(file -> readable(BLOCKS_START, key, file))
            .isPresent()
        && !inUse.test(key)) {
      try {
        Directory.open(ldap.orElseThrow(), config.auth().roles(), InstantSource.system()).close();
      } catch (AuthException e) {
        unusable(BLOCKS_START, key, Message.from(e));
      }
    }
  }

  private void containers() {
    if (config.containers().engine().isPresent()) {
      config
          .containers()
          .registryCredentialsFile()
          .ifPresent(file -> readable(NOT_SERVED, "containers.registry_credentials_file", file));
      String key = "containers.backups.folder";
      config
          .containers()
          .apps()
          .backups()
          .filter(any -> !inUse.test(key))
          .flatMap(ListenCheck::folder)
          .ifPresent(it -> unusable(NOT_SERVED, key, it));
    }
  }
}
