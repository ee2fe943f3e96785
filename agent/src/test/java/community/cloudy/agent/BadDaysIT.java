package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.people.People;
import community.cloudy.auth.AuditEntry;
import community.cloudy.auth.AuditEntry.Outcome;
import community.cloudy.auth.AuditLog;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.LocalUsers.LocalUser;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Tokens.Token;
import community.cloudy.containers.process.Command;
import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.discovery.DiscoveryException;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.serf.host.Namespaces;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a node knows outlives wrong clocks, full disks, power cuts and yesterday's backup, in any
 * order. {@code -Ddays=1000} goes on for longer, {@code -Ddays.seed=…} again as before.
 */
final class BadDaysIT {
  private static final Person ROOT = new Person("root", "root", Role.ADMIN, Person.Means.SOCKET);
  private static final Secret PASSWORD = Secret.of("a long enough one");
  private static final List<Integer> WRONG = List.of(8 * 365, 400, 40, -2, -24 * 365);
  private static final Duration TOKENS_LIVE = Duration.ofDays(300);
  private static final Duration TOKENS_LAST = Duration.ofDays(240);
  private static final int MOST_TOKENS = 15;
  private static final int TOLD = 50;

  @TempDir private Path folder;
  private final Random random = new Random(Long.getLong("days.seed", 1));
  private final List<String> past = new ArrayList<>();
  private Path state;
  private Path ballast;
  private Agent agent;
  private Duration passed = Duration.ZERO;
  private Duration wrong = Duration.ZERO;
  private boolean full;
  private int count;
  private Known known = new Known();
  private Known yesterday = new Known();

  /** A token, and after how many days it was made. */
  private record Made(Secret secret, Duration made) {}

  /** What must be there. */
  private static final class Known {
    private final Map<String, Made> tokens = new TreeMap<>();
    private final List<String> revoked = new ArrayList<>(List.of("none"));
    private final Map<String, Boolean> locked = new TreeMap<>();
    private final TreeSet<String> services = new TreeSet<>();
    private final List<String> audit = new ArrayList<>();

    private Known copy() {
      Known copy = new Known();
      copy.tokens.putAll(tokens);
      copy.revoked.addAll(revoked);
      copy.locked.putAll(locked);
      copy.services.addAll(services);
      copy.audit.addAll(audit);
      return copy;
    }
  }

  @BeforeEach
  void mount() throws IOException {
    Namespaces.needed();
    state = Files.createDirectory(folder.resolve("state"));
    ballast = state.resolve("ballast");
    Command.Result mounted = shell("mount -t tmpfs -o size=8m tmpfs state");
    assumeTrue(mounted.succeeded(), "needs tmpfs: " + mounted.errors());
  }

  @AfterEach
  void unmount() throws IOException {
    if (agent != null) {
      agent.close();
    }
    shell("umount -l state");
  }

  private Command.Result shell(String line) throws IOException {
    return Command.run(
        List.of("sh", "-c", line),
        Map.of("PATH", "/usr/bin:/bin:/usr/sbin:/sbin"),
        folder,
        Duration.ofSeconds(30),
        1000);
  }

  private static Agent start(Path folder, String name, String join, Duration ahead)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve(name + ".yaml"),
            """
            node: {name: %2$s, data: %1$s/state}
            gossip: {bind: '127.0.0.1:0', join: [%3$s], rpc: , profile: local}
            discovery: {mdns: false}
            api: {listen: , socket: %1$s/sock}
            containers: {engine: }
            """
                .formatted(folder, name, join));
    ConfigFiles files = new ConfigFiles(Optional.of(file), List.of());
    AgentConfig config = files.load();
    return Agent.start(
        "1", files, config, Foreground.serf("1", config), () -> Instant.now().plus(ahead));
  }

  private void start() throws IOException {
    agent = start(folder, "attic", "", passed.plus(wrong));
  }

  private void end() {
    agent.close();
    agent = null;
  }

  /** Meets a neighbour, whose key this node is to remember. */
  private void meet() throws IOException {
    Path other = Files.createDirectory(folder.resolve("loft"));
    try (Agent loft = start(other, "loft", "", Duration.ZERO)) {
      loft.community().services().announce(service("page"), false);
      agent =
          start(
              folder, "attic", loft.community().localMember().endpoint().toString(), Duration.ZERO);
      await("the neighbour's key is known").until(() -> !pins().isEmpty());
    }
    end();
  }

  private List<String> pins() {
    return agent.community().services().pins().stream().map(Discovery.Pin::node).toList();
  }

  private static ServiceSpec service(String id) {
    ServiceEndpoint endpoint = new ServiceEndpoint("tcp", "", 22, "");
    return ServiceSpec.of(id, "ssh", id, "", List.of(endpoint), new TreeMap<>());
  }

  @Test
  void nothingIsLost() throws Exception {
    meet();
    start();
    for (String login : List.of("maria", "pau")) {
      agent.people().users().add(login, Role.VIEWER, PASSWORD);
      known.locked.put(login, false);
    }
    for (int day = 0; day < Integer.getInteger("days", 25); day++) {
      passed = passed.plusDays(1);
      try {
        for (int i = random.nextInt(4); i >= 0; i--) {
          act();
        }
        happen();
        check();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("-Ddays.seed=" + Long.getLong("days.seed", 1) + " " + past, e);
      }
    }
  }

  /** Somebody changes something; a full disk may refuse it, and then it has not happened. */
  private void act() {
    People people = agent.people();
    String name = "n" + ++count;
    try {
      switch (random.nextInt(6)) {
        case 0 -> {
          if (known.tokens.size() < MOST_TOKENS) {
            Secret secret =
                people.tokens().create(ROOT, name, Role.VIEWER, Optional.of(TOKENS_LIVE));
            known.tokens.put(name, new Made(secret, passed));
          }
        }
        case 1 -> {
          if (!known.tokens.isEmpty()) {
            String gone = any(known.tokens.keySet());
            people.tokens().revoke("root", gone);
            known.tokens.remove(gone);
            known.revoked.add(gone);
          }
        }
        case 2 -> {
          agent.community().services().announce(service(name), false);
          known.services.add(name);
        }
        case 3 -> {
          if (!known.services.isEmpty()) {
            String gone = any(known.services);
            agent.community().services().withdraw(gone);
            known.services.remove(gone);
          }
        }
        case 4 -> {
          String login = any(known.locked.keySet());
          if (known.locked.get(login)) {
            people.users().unlock(login);
          } else {
            people.users().lock(login);
          }
          known.locked.put(login, !known.locked.get(login));
        }
        default -> {
          people.audit().record(ROOT, "socket", "try", name, Outcome.DONE, "");
          if (!full) {
            known.audit.add(name);
          }
        }
      }
    } catch (AuthException | DiscoveryException e) {
      assertThat(full).as("refused though there is room: %s", e).isTrue();
      past.add("refused");
    }
  }

  private String any(java.util.Set<String> names) {
    return List.copyOf(names).get(random.nextInt(names.size()));
  }

  private void happen() throws IOException {
    switch (random.nextInt(7)) {
      case 0 -> {
        past.add("wrong clock");
        wrong = Duration.ofDays(WRONG.get(random.nextInt(WRONG.size())));
        end();
        start();
      }
      case 1 -> {
        past.add("right clock");
        wrong = Duration.ZERO;
        end();
        start();
      }
      case 2 -> {
        past.add("full disk");
        fill();
      }
      case 3 -> {
        past.add("room again");
        makeRoom();
      }
      case 4 -> {
        past.add("power cut");
        save("cut");
        end();
        putBack("cut");
        start();
      }
      case 5 -> {
        past.add("yesterday restored");
        end();
        makeRoom();
        if (Files.exists(folder.resolve("yesterday"))) {
          putBack("yesterday");
          known = yesterday.copy();
        }
        start();
      }
      default -> {
        past.add("saved");
        end();
        save("yesterday");
        yesterday = known.copy();
        start();
      }
    }
  }

  private void fill() throws IOException {
    full = true;
    try (OutputStream out = Files.newOutputStream(ballast)) {
      byte[] block = new byte[4096];
      while (true) {
        out.write(block);
      }
    } catch (IOException e) {
      assertThat(ballast).isNotEmptyFile();
    }
  }

  private void makeRoom() throws IOException {
    full = false;
    Files.deleteIfExists(ballast);
  }

  /** Copies what the disk has, of an agent that runs or not. */
  private void save(String name) throws IOException {
    shell("rm -rf " + name + " && cp -a state " + name + "; rm -f " + name + "/ballast");
  }

  private void putBack(String name) throws IOException {
    Command.Result done =
        shell("find state -mindepth 1 -delete && cp -a " + name + "/. state && rm -f state/*.sock");
    assertThat(done.succeeded()).as(done.errors()).isTrue();
    if (full) {
      fill();
    }
  }

  private void check() {
    People people = agent.people();
    // What has expired goes where its place is needed, some days sooner by a wrong clock.
    known.tokens.values().removeIf(it -> passed.minus(it.made).compareTo(TOKENS_LAST) > 0);
    assertThat(people.tokens().list())
        .extracting(Token::name)
        .containsAll(known.tokens.keySet())
        .doesNotContainAnyElementsOf(known.revoked);
    if (wrong.isZero()) {
      known.tokens.forEach(
          (name, token) -> assertThat(people.tokens().verify(token.secret)).as(name).isPresent());
    }
    assertThat(people.users().list())
        .filteredOn(user -> !user.name().equals("admin"))
        .allSatisfy(
            user ->
                assertThat(user.locked()).as(user.name()).isEqualTo(known.locked.get(user.name())))
        .extracting(LocalUser::name)
        .containsExactlyInAnyOrderElementsOf(known.locked.keySet());
    assertThat(agent.community().services().own())
        .extracting(ServiceSpec::id)
        .containsExactlyInAnyOrderElementsOf(known.services);
    assertThat(pins()).contains("loft");
    List<String> told =
        known.audit.subList(Math.max(0, known.audit.size() - TOLD), known.audit.size());
    assertThat(people.audit().read(1000, AuditLog.Filter.ALL))
        .extracting(AuditEntry::object)
        .containsAll(told);
  }
}
