package community.cloudy.agent.containers;

import community.cloudy.agent.alerts.Courier;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.timing.Activity;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.auth.AccountService;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.apps.AppClaim;
import community.cloudy.containers.apps.AppWatch;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.containers.apps.NodeValues;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Issue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives stacks the node's values, keeps them current, and reports what is wrong with apps.
 * Thread-safe.
 */
public final class AppSupply implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(AppSupply.class);
  private static final Duration LOOK = Recurring.paced(Duration.ofSeconds(10));
  private static final int DNS_PORT = 53;

  private final ContainerHost host;
  private final Community community;
  private final InstantSource clock;
  private final MailRelay mail;
  private final AppWatch watch;
  // A resumed update may take one thread for hours.
  private final TaskQueue timer = TaskQueue.parallel("apps", 2);

  private AppSupply(
      ContainerHost host,
      Community community,
      Courier courier,
      AccountService accounts,
      InstantSource clock) {
    this.host = host;
    this.community = community;
    this.clock = clock;
    mail = new MailRelay(host.engine(), host.stacks(), courier, host.apps()::door, accounts);
    watch = new AppWatch(host.stacks(), host.apps().running());
  }

  /** Begins; the modules must have started, or apps would lose their names for a moment. */
  public static AppSupply start(
      ContainerHost host,
      Community community,
      Courier courier,
      AccountService accounts,
      Activity activity,
      InstantSource clock) {
    AppSupply supply = new AppSupply(host, community, courier, accounts, clock);
    host.stacks().hooks().supplyBy(new NodeValues(supply::facts));
    host.apps().issuesBy(supply::issues);
    var unused = activity.follow(supply.timer, LOOK, LOOK, supply::check, "check the apps");
    unused = activity.follow(supply.timer, LOOK, LOOK, supply::resumeUpdates, "resume updates");
    return supply;
  }

  private boolean check() {
    List<Stack> all = host.stacks().names().isEmpty() ? List.of() : host.stacks().list();
    boolean isSettled = watch.look(all);
    return host.probes().round(all, watch::isRefreshing) && isSettled;
  }

  private boolean resumeUpdates() {
    host.apps().installer().upgrades().resume((stack, job) -> host.apps().saving(stack, true, job));
    return true;
  }

  private NodeValues.Facts facts(String stack) {
    // A tenant's containers do not reach the node's own ports.
    boolean hosted = host.stacks().tenancy().owner(stack).isPresent();
    return new NodeValues.Facts(
        hosted ? new WithoutLogin(host.apps().door()) : host.apps().door(),
        community.address().getHostAddress(),
        proxies(stack),
        hosted ? List.of() : dns(),
        hosted ? Optional.empty() : mail.address(),
        ZoneId.systemDefault().getId());
  }

  /**
   * The proxy comes from the node's address, or by a loopback port from the gateway of the stack's
   * network. That network may not exist yet, so the first gateways of the pool count too.
   */
  private List<String> proxies(String stack) {
    Stream<String> usual =
        host.engine()
            .networks()
            .pool()
            .map(pool -> pool.firstGateways().stream().map(it -> it.replace("/32", "")))
            .orElseGet(() -> IntStream.rangeClosed(17, 31).mapToObj(net -> "172." + net + ".0.1"));
    Stream<String> own =
        host.engine().networks().list().stream()
            .filter(it -> stack.equals(it.labels().get(ComposeLabels.PROJECT)))
            .flatMap(it -> it.gateways())
            .sorted();
    return Stream.of(Stream.of(community.listenAddress().getHostAddress()), usual, own)
        .flatMap(it -> it)
        .distinct()
        .toList();
  }

  /**
   * Only this node's own server: any member can announce one, and would then answer every lookup.
   */
  private List<String> dns() {
    boolean serves =
        community.services().own().stream()
            .map(ServiceSpec::offer)
            .anyMatch(
                it -> it.type().equals("dnsservice") && it.endpoints().get(0).port() == DNS_PORT);
    if (!serves || community.listenAddress().isLoopbackAddress()) {
      return List.of();
    }
    List<String> system =
        Stream.of("/etc/resolv.conf", "/run/systemd/resolve/resolv.conf")
            .flatMap(AppSupply::nameServers)
            .toList();
    Optional<String> fallback =
        system.stream().filter(it -> it.matches("(?!127\\.)[0-9.]+")).findFirst();
    // A resolver on loopback can only be asked through the engine.
    return fallback.isEmpty() && !system.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(community.listenAddress().getHostAddress()), fallback.stream())
            .toList();
  }

  private static Stream<String> nameServers(String file) {
    try {
      return Files.readAllLines(Path.of(file)).stream()
          .map(line -> line.strip().split("\\s+", 3))
          .filter(words -> words.length > 1 && words[0].equals("nameserver"))
          .map(words -> words[1]);
    } catch (IOException e) {
      return Stream.empty();
    }
  }

  private List<Issue> issues() {
    Instant now = clock.instant();
    List<Issue> issues = new ArrayList<>();
    watch.outdated().forEach((stack, why) -> issues.add(Issue.warning("app " + stack, why, now)));
    mail.problem().ifPresent(why -> issues.add(Issue.warning("app mail", why, now)));
    for (String stack : host.stacks().names()) {
      try {
        host.apps()
            .warnings(stack)
            .forEach(
                why ->
                    issues.add(
                        Issue.warning("app " + stack, why, now)
                            .withFix(Message.of("app-update-advice", stack))));
        host.apps()
            .installer()
            .upgrades()
            .problem(stack)
            .ifPresent(
                why ->
                    issues.add(
                        Issue.warning("app " + stack, why, now)
                            .withFix(Message.of("app-upgrade-go-on", stack))));
        if (AppClaim.isPending(host.stacks().appliedFiles(stack).content())) {
          issues.add(Issue.warning("app " + stack, Message.of("app-unclaimed", stack, stack), now));
        }
      } catch (RefusedException e) {
        log.debug("App not checked stack={} reason={}", stack, e.getMessage());
      }
    }
    try {
      if (!host.engine().info().limitsMemory()) {
        issues.add(Issue.warning("memory limits", Message.of("no-memory-limits"), now));
      }
    } catch (EngineException e) {
      log.debug("Engine not asked reason={}", e.getMessage());
    }
    return issues;
  }

  @Override
  public void close() {
    timer.close();
    mail.close();
  }

  /** The reverse proxy for an app that cannot ask its OpenID provider. */
  private record WithoutLogin(FrontDoor door) implements FrontDoor {
    @Override
    public boolean isOpen() {
      return door.isOpen();
    }

    @Override
    public Optional<FrontDoor.Login> login(String stack) {
      return Optional.empty();
    }

    @Override
    public Map<String, String> sites() {
      return door.sites();
    }

    @Override
    public Optional<FrontDoor.Route> route(String stack, String service, String type) {
      return door.route(stack, service, type);
    }
  }
}
