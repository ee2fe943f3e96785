package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.community.Release;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.AuthConfig;
import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.LoadedConfig;
import community.cloudy.agent.config.SystemdCredentials;
import community.cloudy.agent.identity.NodeClock;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.peers.NetworkStatus;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.revocation.Revocations;
import community.cloudy.agent.setup.EngineSetting;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.agent.updates.Trial;
import community.cloudy.agent.validation.ConfigReport;
import community.cloudy.auth.ldap.Directory;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.auth.ldap.Lockouts;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.stacks.Compose;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of the node itself, which {@link Issues} runs. They read the disk. */
public final class Doctor {
  private static final Subject REACHABILITY = Subject.parse("reachability");
  private static final long LEAST_SPACE = 64L << 20;
  private static final long LEAST_MEMORY = 64L << 20;
  private static final Set<PosixFilePermission> OTHERS =
      Set.of(
          PosixFilePermission.GROUP_READ,
          PosixFilePermission.GROUP_WRITE,
          PosixFilePermission.OTHERS_READ,
          PosixFilePermission.OTHERS_WRITE);

  private final Node node;
  private final AgentConfig config;
  private final AddressCheck address;
  private final Certificates certificates;

  public Doctor(Node node) {
    this.node = node;
    config = node.config();
    certificates = new Certificates(node);
    address = new AddressCheck(node.community(), config.gossip());
  }

  /** Returns the checks that are cheap enough for each scrape of the metrics. */
  List<Check> running(Instant now, List<Stack> stacks) {
    return List.of(
        Check.run("node", now, () -> List.of(clock(), disk(), memory())),
        Check.run("network", now, this::network),
        Check.ofFaults("gossip", now, this::community).needing(Subject.NETWORK),
        Check.ofFaults("peers", now, () -> Finding.ofAll(node.peers().issues()))
            .notSeeing(
                it ->
                    it.equals(REACHABILITY)
                        && node.peers().status().way() == NetworkStatus.Way.UNKNOWN)
            .needing(Subject.NETWORK),
        new AgreementFindings(node.modules().agreements()::all, node.peers().confirmations())
            .check(now),
        Check.run(
                "certificate",
                now,
                () -> certificates.ends().stream().map(this::certificate).toList())
            .notSeeing(this::isUsedCertificate),
        Check.run("account", now, () -> new AccountFindings(node.people()).all(now)),
        Check.ofFaults("app", now, () -> apps(stacks)));
  }

  /** A node that runs on loopback, or that hears others, misses no network. */
  private List<Finding> network() {
    if (config.gossip().bind().isLoopback() || AddressCheck.hasNetwork()) {
      return List.of();
    }
    Finding gossip = gossip();
    boolean isMissed =
        node.community().ownAddress().isMissing()
            || gossip.is(Diagnosis.GOSSIP_SILENT)
            || gossip.is(Diagnosis.GOSSIP_LINK_DOWN)
            || (gossip.isAlone() && !node.community().ownAddress().address().isLoopbackAddress());
    return isMissed
        ? List.of(new Finding(Subject.NETWORK, Diagnosis.NETWORK_DOWN, Map.of()))
        : List.of();
  }

  /** A certificate that is in use and not listed could not be read, or was not shown yet. */
  private boolean isUsedCertificate(Subject subject) {
    return Stream.concat(
            config.api().tls().map(any -> "api.tls").stream(),
            ldapServers().map(Directory.ServerState::server))
        .map(Kind.CERTIFICATE::of)
        .anyMatch(subject::equals);
  }

  private Stream<Directory.ServerState> ldapServers() {
    return node.people().directory().stream().flatMap(it -> it.servers().stream());
  }

  private List<Finding> community() {
    List<Finding> found = new ArrayList<>();
    found.add(gossip().needing(List.of(Subject.parse("address"), Subject.parse("node"))));
    catalogue().ifPresent(found::add);
    found.add(address.look());
    node.community().services().pins().stream()
        .filter(pin -> pin.claimed().isPresent())
        .forEach(pin -> found.add(claimed(pin)));
    return found;
  }

  private Finding claimed(Discovery.Pin pin) {
    String name = Printable.of(pin.node());
    if (!pin.node().equals(node.community().localMember().name())) {
      return new Finding(Kind.GOSSIP.of(name), Diagnosis.KEY_CLAIMED, Map.of("node", name));
    }
    // Neighbours check the ports only for a key that they accept.
    boolean isAccepted = node.peers().status().way() != NetworkStatus.Way.UNKNOWN;
    return new Finding(
        Kind.GOSSIP.of(name),
        isAccepted ? Diagnosis.KEY_REPLACED : Diagnosis.KEY_UNACCEPTED,
        Map.of("node", name, "fingerprint", pin.key().fingerprint()));
  }

  private List<Finding> apps(List<Stack> stacks) {
    List<Finding> found = new ArrayList<>();
    node.containers()
        .map(host -> host.stacks().queries().compose())
        .filter(compose -> compose.isPresent() || stacks.stream().anyMatch(Stack::managed))
        .ifPresent(compose -> found.add(compose(compose)));
    node.containers()
        .ifPresent(host -> host.apps().issues().forEach(it -> found.add(Finding.of(it))));
    return found;
  }

  /** Returns the checks of how the node is set up, which read all its configuration files. */
  List<Finding> setup() {
    List<Finding> found = new ArrayList<>(List.of(release()));
    found.addAll(warnings());
    found.addAll(Finding.ofAll(node.dropIns().issues(node.clock().instant())));
    found.addAll(Finding.ofAll(node.running().announcements().issues(node.clock().instant())));
    found.add(permissions());

    return found;
  }

  private static Finding compose(Optional<Compose> compose) {
    Diagnosis used =
        compose.map(Compose::isClassic).orElse(false)
            ? Diagnosis.COMPOSE_OLD
            : Diagnosis.COMPOSE_NEW;
    return new Finding(
        "compose",
        compose.isPresent() ? used : Diagnosis.COMPOSE_MISSING,
        Map.of("program", compose.map(Compose::name).orElse("")));
  }

  private Finding clock() {
    NodeClock.Look look = node.clock().look();
    Diagnosis diagnosis =
        switch (look.judge()) {
          case SERVICE -> Diagnosis.CLOCK_SERVED;
          case CLOCK -> Diagnosis.CLOCK_RUNS;
          case BEHIND -> Diagnosis.CLOCK_BEHIND;
          case AHEAD -> Diagnosis.CLOCK_AHEAD;
          case NEIGHBOURS -> Diagnosis.CLOCK_TOLD;
        };
    return new Finding(
        "clock",
        diagnosis,
        Map.of(
            "time", look.shown().truncatedTo(ChronoUnit.SECONDS).toString(),
            "known", look.time().truncatedTo(ChronoUnit.SECONDS).toString(),
            "file", node.clock().file().toString()));
  }

  private Finding disk() {
    Path folder = config.node().data();
    try {
      if (StateFolder.isReadOnly(folder)) {
        return new Finding("disk", Diagnosis.DISK_READ_ONLY, Map.of("folder", folder.toString()));
      }
      FileStore store = Files.getFileStore(folder);
      long free = store.getUsableSpace();
      long wanted = node.containers().isPresent() ? config.containers().apps().keepFree() : 0;
      Diagnosis room = free < wanted ? Diagnosis.DISK_LOW : Diagnosis.DISK_ROOM;
      return new Finding(
          "disk",
          free < LEAST_SPACE ? Diagnosis.DISK_FULL : room,
          Map.of(
              "free", mebibytes(free),
              "size", mebibytes(store.getTotalSpace()),
              "wanted", mebibytes(wanted),
              "folder", folder.toString()));
    } catch (IOException e) {
      return new Finding("disk", Diagnosis.DISK_UNKNOWN, Map.of("reason", e.toString()));
    }
  }

  private static Finding memory() {
    try {
      Memory memory = Memory.now();
      return new Finding(
          "memory",
          memory.available() < LEAST_MEMORY ? Diagnosis.MEMORY_SHORT : Diagnosis.MEMORY_ROOM,
          Map.of(
              "available",
              mebibytes(memory.available()),
              "total",
              mebibytes(memory.total()),
              "agent",
              mebibytes(Memory.residentBytes())));
    } catch (IOException e) {
      return new Finding("memory", Diagnosis.MEMORY_UNKNOWN, Map.of("reason", e.toString()));
    }
  }

  private static String mebibytes(long bytes) {
    return Long.toString(bytes >> 20);
  }

  private Finding gossip() {
    List<Member> members = node.community().members();
    MemberStatus own = node.community().localMember().status();
    if (own == MemberStatus.FAILED) {
      return new Finding("gossip", Diagnosis.GOSSIP_NAMELESS, Map.of());
    }
    if (own != MemberStatus.ALIVE) {
      return new Finding("gossip", Diagnosis.GOSSIP_LEFT, Map.of("status", own.text()));
    }
    List<String> exposed =
        node.community().revocations().map(Revocations::exposedTo).orElse(List.of());
    if (!exposed.isEmpty()) {
      return new Finding("gossip", Diagnosis.GOSSIP_EXPOSED, Map.of("node", exposed.get(0)));
    }
    long others = members.size() - 1L;
    long alive =
        members.stream().filter(member -> member.status() == MemberStatus.ALIVE).count() - 1;
    if (alive == 0 && node.community().isKeyWrong()) {
      return new Finding("gossip", Diagnosis.GOSSIP_KEY, Map.of());
    }
    Optional<Endpoint> lossy =
        node.community()
            .losesLarge()
            .filter(peer -> alive == 0 || members.stream().noneMatch(at -> isGoneFrom(at, peer)));
    if (lossy.isPresent()) {
      Map<String, String> seen = Map.of("address", lossy.get().toString());
      return new Finding("gossip", Diagnosis.GOSSIP_SIZE, seen);
    }
    boolean alone = others == 0 && config.gossip().join().isEmpty();
    Optional<String> dead = alive == 0 && others > 0 ? AddressCheck.deadLink() : Optional.empty();
    if (dead.isPresent()) {
      return new Finding("gossip", Diagnosis.GOSSIP_LINK_DOWN, Map.of("link", dead.get()));
    }
    Diagnosis silent = alone ? withoutMembers() : Diagnosis.GOSSIP_SILENT;
    return new Finding(
        "gossip",
        alive > 0 ? Diagnosis.GOSSIP_HEARD : silent,
        Map.of(
            "alive",
            Long.toString(alive),
            "others",
            Long.toString(others),
            "bind",
            config.gossip().bind().toString()));
  }

  /** Members are forgotten after a day, but their keys are not. */
  private Diagnosis withoutMembers() {
    String own = node.community().localMember().name();
    boolean hadNeighbours =
        node.community().services().pins().stream()
            .anyMatch(
                pin ->
                    !pin.node().equals(own) && !pin.key().fingerprint().equals(node.fingerprint()));
    return hadNeighbours ? Diagnosis.GOSSIP_LOST : Diagnosis.GOSSIP_ALONE;
  }

  private Optional<Finding> catalogue() {
    Map<String, Long> metrics = node.community().services().metrics();
    Diagnosis diagnosis =
        metrics.getOrDefault("distant_nodes_in_zone", 0L) > 0
            ? Diagnosis.CATALOGUE_FULL
            : Diagnosis.CATALOGUE_PARTIAL;
    return Optional.ofNullable(metrics.get("distant_nodes"))
        .filter(count -> count > 0)
        .map(
            count ->
                new Finding("gossip catalogue", diagnosis, Map.of("distant", count.toString())));
  }

  private static boolean isGoneFrom(Member member, Endpoint endpoint) {
    return member.status() != MemberStatus.ALIVE && member.endpoint().equals(endpoint);
  }

  private Finding release() {
    Optional<Release> newer = Release.newerThan(node.version(), node.community().members());
    Trial trial = newer.map(it -> node.updates().ofCloudy(it.version())).orElse(new Trial(0, 0, 0));
    Diagnosis old =
        trial.well() + trial.failed() > 0 ? Diagnosis.RELEASE_TRIED : Diagnosis.RELEASE_OLD;
    return new Finding(
        "release",
        newer.isPresent() ? old : Diagnosis.RELEASE_NEWEST,
        Map.of(
            "well",
            Integer.toString(trial.well()),
            "week",
            Integer.toString(trial.week()),
            "failed",
            Integer.toString(trial.failed()),
            "version",
            node.version(),
            "node",
            newer.map(Release::node).orElse(""),
            "newer",
            newer.map(Release::version).orElse("")));
  }

  private Finding certificate(Certificates.End end) {
    Instant now = node.clock().instant();
    Diagnosis soon = end.isSoon(now) ? Diagnosis.CERTIFICATE_ENDS : Diagnosis.CERTIFICATE_GOOD;
    return new Finding(
        Kind.CERTIFICATE.of(end.name()),
        end.isOver(now) ? Diagnosis.CERTIFICATE_OVER : soon,
        Map.of("time", end.at().toString()));
  }

  private List<Finding> warnings() {
    Map<Diagnosis, Boolean> all = new EnumMap<>(Diagnosis.class);

    all.put(Diagnosis.CONFIG_INSECURE, config.api().insecure() && config.api().tls().isEmpty());
    all.put(
        Diagnosis.CONFIG_PLAIN_LDAP,
        config.auth().ldap().map(LdapConfig::security).filter(Doctor::isPlain).isPresent());
    all.put(
        Diagnosis.CONFIG_OPEN_GOSSIP,
        config.gossip().keys().isEmpty() && !config.gossip().isClosed());
    all.put(
        Diagnosis.CONFIG_FIRST_PASSWORD,
        Files.exists(node.people().folder().resolve(FirstAdmin.FILE)));
    all.values().removeIf(holds -> !holds);
    List<Finding> found = new ArrayList<>(outranked());
    List<String> excluded = node.people().accounts().excluded();
    if (!excluded.isEmpty()) {
      found.add(
          new Finding(
              "config", Diagnosis.ACCOUNTS_EXCLUDED, Map.of("logins", Lockouts.named(excluded))));
    }
    all.keySet().forEach(one -> found.add(new Finding("config", one, Map.of())));
    return found.isEmpty()
        ? List.of(new Finding("config", Diagnosis.CONFIG_SAFE, Map.of()))
        : found;
  }

  /** Returns what somebody has written and waits for in vain. */
  private List<Finding> outranked() {
    try {
      ConfigReport report = node.running().check();
      List<Finding> found = new ArrayList<>(ConfigFindings.of(report));
      LoadedConfig written = report.loaded();
      AuthConfig next = written.config().auth();
      if (!next.equals(config.auth())) {
        node.people().lockouts(next).map(Doctor::lockout).ifPresent(found::add);
      }
      // In a terminal the owner is asked; in the browser nobody has chosen this.
      if (node.containers().isEmpty()
          && EngineSetting.origin(written.values())
              .filter(at -> at.source().endsWith("/" + FirstConfig.OF_BROWSER))
              .isPresent()) {
        found.add(new Finding("config", Diagnosis.CONFIG_NO_ENGINE, Map.of()));
      }
      return found;
    } catch (ConfigException e) {
      return List.of(finding(Diagnosis.CONFIG_UNREADABLE, e.inOneLine()));
    }
  }

  private static Finding lockout(Message who) {
    return new Finding(
        Subject.parse("config"),
        Finding.State.WARNING,
        "config-lockout",
        who,
        Message.of("doctor-lockout-fix"),
        Map.of(),
        Optional.empty(),
        List.of());
  }

  private static Finding finding(Diagnosis diagnosis, String reason) {
    return new Finding("config", diagnosis, Map.of("reason", reason));
  }

  private static boolean isPlain(LdapConfig.Security security) {
    return security.allowPlain() && !security.startTls();
  }

  private Finding permissions() {
    List<Path> open = secrets().filter(Doctor::isOpen).toList();
    return new Finding(
        "permissions",
        open.isEmpty() ? Diagnosis.SECRETS_KEPT : Diagnosis.SECRETS_OPEN,
        Map.of("files", open.toString()));
  }

  /** Takes from other users what they may do with the agent's secrets. */
  public void closeSecrets() throws IOException {
    for (Path file : secrets().filter(Doctor::isOpen).toList()) {
      Set<PosixFilePermission> modes = new HashSet<>(Files.getPosixFilePermissions(file));
      modes.removeAll(OTHERS);
      Files.setPosixFilePermissions(file, modes);
    }
  }

  private Stream<Path> secrets() {
    Path data = config.node().data();
    Path people = node.people().folder();
    return Stream.of(
            // What is in a private folder is private.
            Stream.of(data).filter(Doctor::isOpen).flatMap(Doctor::inside),
            Stream.of(people),
            config.secretFiles())
        .flatMap(files -> files)
        .filter(file -> !SystemdCredentials.manages(file));
  }

  private static Stream<Path> inside(Path folder) {
    return Stream.of(folder.resolve("identity"), folder.resolve("discovery"));
  }

  private static boolean isOpen(Path file) {
    try {
      Set<PosixFilePermission> modes = Files.getPosixFilePermissions(file);
      return OTHERS.stream().anyMatch(modes::contains);
    } catch (IOException e) {
      return false;
    }
  }
}
