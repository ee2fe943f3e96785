package community.cloudy.agent.api;

import community.cloudy.agent.FakeCommunity;
import community.cloudy.agent.alerts.AlertSettings;
import community.cloudy.agent.alerts.Courier;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.community.Welcomes;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.stream.Waiting;
import community.cloudy.agent.api.stream.Watch;
import community.cloudy.agent.backup.HostArchives;
import community.cloudy.agent.community.Changes;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.DropIns;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.events.EventType;
import community.cloudy.agent.health.Issues;
import community.cloudy.agent.identity.NodeClock;
import community.cloudy.agent.invite.Invitations;
import community.cloudy.agent.modules.HostMessenger;
import community.cloudy.agent.modules.ModuleEvents;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.agent.people.People;
import community.cloudy.agent.people.QuickPeople;
import community.cloudy.agent.reload.RunningConfig;
import community.cloudy.agent.updates.Updates;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An API on a socket in a folder, and on a port, that answers for a fake community. */
public final class ApiRig implements AutoCloseable {
  static final String FINGERPRINT = "f00d".repeat(16);

  private final Path folder;
  private final Changes changes = new Changes();
  private final FakeCommunity community = new FakeCommunity("attic", changes);
  private final ManualClock clock = new ManualClock();
  private final AgentConfig config;
  private final People people;
  private final Optional<ContainerHost> containers;
  private final ModuleHost modules;
  private final Updates updates;
  private final Map<Role, String> tokens = new EnumMap<>(Role.class);
  private final Invitations invitations;
  private ApiServer server;

  public ApiRig(Path folder) throws IOException {
    this(folder, "");
  }

  /**
   * Starts with more configuration.
   *
   * @param api keys of the section {@code api} in braces, each with a comma before it
   * @param sections after it
   */
  public ApiRig(Path folder, String api, String... sections) throws IOException {
    this.folder = folder;
    config = config(folder, api, sections);
    people = people(config, folder, clock);
    containers = containers(config, folder, community);
    modules = modules(config, community, changes, people, folder);
    updates = updates(community, containers, folder);
    invitations = invitations(folder);
    new Welcomes(node()).start();
    server = start();
  }

  static Invitations invitations(Path folder) {
    return new Invitations(
        InstantSource.system(), new SecureRandom(), folder.resolve("invitations.json"));
  }

  public Optional<ContainerHost> containers() {
    return containers;
  }

  /** Returns what looks after updates; it is always night for it. */
  public Updates updates() {
    return updates;
  }

  static Updates updates(FakeCommunity community, Optional<ContainerHost> containers, Path folder) {
    Instant night = LocalDateTime.of(2026, 12, 1, 3, 0).atZone(ZoneId.systemDefault()).toInstant();
    return new Updates(
        folder.resolve("updates.json"), "1", community.services(), true, containers, () -> night);
  }

  private static AgentConfig config(Path folder, String api, String... sections)
      throws IOException {
    String listen = api.contains("listen:") ? "" : ", listen: '127.0.0.1:0'";
    Path file =
        Files.writeString(
            folder.resolve("cloudy.yaml"),
            "node: {data: %1$s}\n%5$s%6$sapi: {socket: %1$s/sock%2$s%3$s}\n%4$s\n"
                .formatted(
                    folder,
                    listen,
                    api,
                    String.join("\n", sections),
                    List.of(sections).stream().anyMatch(section -> section.startsWith("containers"))
                        ? ""
                        : "containers: {engine: }\n",
                    String.join("", sections).contains("gossip:")
                        ? ""
                        : "gossip: {bind: '0.0.0.0:7946'}\n"));
    return new ConfigFiles(Optional.of(file), List.of()).load();
  }

  /** Opens the people of a node whose state is in {@code folder}. */
  public static People people(AgentConfig config, Path folder, InstantSource clock) {
    return QuickPeople.open(config.auth(), folder.resolve("auth"), clock);
  }

  /** Returns a node with its state in {@code folder}, for which it is always 1970. */
  public static Node node(
      AgentConfig config, FakeCommunity community, Changes changes, Path folder) {
    InstantSource clock = () -> Instant.EPOCH;
    People people = people(config, folder, clock);
    ModuleHost modules = modules(config, community, changes, people, folder);
    AlertSettings alerts = new AlertSettings(config, dropIns(folder));
    return new Node(
        "1",
        config,
        FINGERPRINT,
        community,
        changes,
        community.events(),
        people,
        invitations(folder),
        Optional.empty(),
        modules,
        updates(community, Optional.empty(), folder),
        dropIns(folder),
        alerts,
        new RunningConfig(dropIns(folder).next(), dropIns(folder), community, modules, alerts),
        clock(folder, clock),
        clock.instant(),
        () -> {},
        () -> {});
  }

  /** Returns a node's clock that shows, and runs as, {@code clock}. */
  static NodeClock clock(Path folder, InstantSource clock) {
    return new NodeClock(
        folder.resolve("clock"),
        clock,
        () -> ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant()),
        shown -> false);
  }

  /** Returns the modules of a node whose state is in {@code folder}. */
  static ModuleHost modules(
      AgentConfig config, FakeCommunity community, Changes changes, People people, Path folder) {
    return ModuleHost.start(
        config.modules(),
        dropIns(folder),
        folder.resolve("services"),
        community,
        changes,
        people,
        Optional.empty(),
        Optional.empty(),
        InstantSource.system(),
        new SecureRandom(),
        keys(),
        new HostArchives(config, folder.resolve("cloudy.yaml"), "", Optional.empty()),
        new HostMessenger("attic", new Courier(config.alerts(), InstantSource.system())),
        new ModuleEvents(community.events()));
  }

  private static KeyPair keys() {
    try {
      return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static DropIns dropIns(Path folder) {
    return new DropIns(new ConfigFiles(Optional.of(folder.resolve("cloudy.yaml")), List.of()));
  }

  private static Optional<ContainerHost> containers(
      AgentConfig config, Path folder, FakeCommunity community) {
    return config
        .containers()
        .engine()
        .map(
            socket ->
                ContainerHost.start(
                    config.containers(),
                    socket,
                    folder.resolve("stacks"),
                    community,
                    InstantSource.system(),
                    new SecureRandom()));
  }

  /** Makes a token of somebody named after their role. */
  public static String token(People people, Role role) {
    Person owner = new Person(role.word(), role.word(), role, Person.Means.LOCAL);
    return people.tokens().create(owner, "test", role, Optional.empty()).revealText();
  }

  private ApiServer start() {
    return ApiServer.start(node());
  }

  /** Returns what its API answers from. */
  Node node() {
    AlertSettings alerts = new AlertSettings(config, dropIns(folder));
    return new Node(
        "1",
        config,
        FINGERPRINT,
        community,
        changes,
        community.events(),
        people,
        invitations,
        containers,
        modules,
        updates,
        dropIns(folder),
        alerts,
        new RunningConfig(dropIns(folder).next(), dropIns(folder), community, modules, alerts),
        clock(folder, clock),
        clock.instant(),
        () -> {},
        () -> {});
  }

  /** Returns the table of what its API does, for nobody who calls. */
  Routes routes() {
    Node node = node();
    Jobs jobs = new Jobs(node.clock(), new SecureRandom(), node.events(), new Watch(Runnable::run));
    return Routes.of(
        node,
        new Issues(node),
        Waiting.on(node, Runnable::run),
        new Blocking(),
        new Blocking(),
        new Blocking(),
        jobs);
  }

  public Path socket() {
    return folder.resolve("sock");
  }

  public FakeCommunity community() {
    return community;
  }

  public EventLog events() {
    return community.events();
  }

  public People people() {
    return people;
  }

  ManualClock clock() {
    return clock;
  }

  public int port() {
    return server.port().orElseThrow();
  }

  ApiServer server() {
    return server;
  }

  RawHttp unix() {
    return RawHttp.unix(socket());
  }

  RawHttp tcp() {
    return RawHttp.tcp(port());
  }

  /** Returns the token of somebody of {@code role}. */
  public String token(Role role) {
    return tokens.computeIfAbsent(role, wanted -> token(people, wanted));
  }

  /** Returns a caller over TCP with a token of {@code role}. */
  RawHttp tcp(Role role) {
    return tcp().with("Authorization: Bearer " + token(role));
  }

  /** Publishes a user event. */
  public void publish(String name) {
    events().publish(EventType.USER, Json.object().put("name", name));
  }

  /** Stops the API; its community and its events live on. */
  public void stop() {
    server.close();
  }

  /** Starts another API on the same socket. */
  public void restart() {
    server = start();
  }

  /** Returns once so many callers follow streams. */
  public void awaitFollowing(int count) {
    while (server.following() != count) {
      Thread.onSpinWait();
    }
  }

  @Override
  public void close() {
    server.close();
    modules.close();
    containers.ifPresent(ContainerHost::close);
    invitations.close();
    people.close();
  }
}
