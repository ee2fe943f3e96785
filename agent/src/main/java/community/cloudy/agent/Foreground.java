package community.cloudy.agent;

import community.cloudy.agent.api.ApiStartException;
import community.cloudy.agent.cli.AgentRunner;
import community.cloudy.agent.community.Place;
import community.cloudy.agent.community.Release;
import community.cloudy.agent.community.SerfCommunity;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.GossipConfig;
import community.cloudy.agent.config.NodeDropIn;
import community.cloudy.agent.identity.StateException;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.agent.log.Logging;
import community.cloudy.agent.revocation.Revocations;
import community.cloudy.agent.validation.ConfigCheck;
import community.cloudy.agent.validation.ConfigReport;
import community.cloudy.agent.validation.ServiceUnit;
import community.cloudy.auth.AuthException;
import community.cloudy.base.Printable;
import community.cloudy.gossip.discovery.DiscoveryConfig;
import community.cloudy.gossip.discovery.DiscoveryException;
import community.cloudy.gossip.serf.SerfException;
import community.cloudy.settings.Problem;
import java.security.KeyPair;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an agent until it is told to stop: SIGTERM and SIGINT stop it, SIGHUP reads again what may
 * change while it runs.
 */
final class Foreground implements AgentRunner {

  /** By this code systemd is asked for another start; see the unit. */
  private static final int AGAIN = 75;

  /** Not an exit code: systemd would take the end of the process for a failed reload. */
  private static final int RELOAD = -1;

  private static final int RECHECK_SECONDS = 3;
  private static final boolean IS_SERVICE = System.getenv("NOTIFY_SOCKET") != null;

  private final String version;
  private final CountDownLatch terminated = new CountDownLatch(1);
  private volatile CompletableFuture<Runnable> reload = new CompletableFuture<>();
  private boolean hasRun;

  Foreground(String version) {
    this.version = version;
  }

  /** Not a field: each short command would look through all jars for the logger's provider. */
  private static Logger log() {
    return LoggerFactory.getLogger(Foreground.class);
  }

  /** Returns how a node gossips for real. */
  static Agent.CommunityStarter serf(String version, AgentConfig config) {
    return (identity, state, news, left) -> {
      SerfCommunity community =
          SerfCommunity.start(
              gossip(config, state),
              about(version, config),
              state.file("serf.snapshot"),
              new DiscoveryConfig(
                  identity.name(),
                  config.node().community(),
                  config.gossip().profile(),
                  identity.privateKey(),
                  identity.publicKey(),
                  config.discovery().trustedKeys(),
                  config.discovery().mdns(),
                  version,
                  config.discovery().legacyTag(),
                  config.discovery().hideAfter(),
                  config.discovery().witness(),
                  state.file("discovery")),
              config.discovery().lists(),
              news,
              left);
      GossipConfig gossip = config.gossip();
      if (!gossip.keys().isEmpty() && gossip.verifyIncoming() && gossip.verifyOutgoing()) {
        KeyPair keys = new KeyPair(identity.publicKey(), identity.privateKey());
        community.followRevocations(
            new Revocations.Settings(
                identity.name(), keys, config.discovery().revokers(), state.file("identity")),
            news.clock());
      }
      return community;
    };
  }

  private static GossipConfig gossip(AgentConfig config, StateFolder state) {
    try {
      return config.gossip().withKeyringIn(state.file("identity"));
    } catch (IllegalArgumentException e) {
      // The configured key may be one that the community has removed.
      throw new SerfException(
          SerfException.Code.STORAGE,
          "Could not use the saved gossip keys: the node's state %s. Or delete that file, and put the community's current key into gossip.encrypt_key_file."
              .formatted(e.getMessage()),
          e);
    }
  }

  private static Map<String, String> about(String version, AgentConfig config) {
    Map<String, String> tags = new HashMap<>();
    if (Release.isOne(version)) {
      tags.put(Release.TAG, version);
    }
    Place.of(config.node()).ifPresent(place -> tags.put(Place.TAG, place.tag()));
    return tags;
  }

  /**
   * Returns 0 after a clean stop, 1 if a part could not start.
   *
   * @throws ConfigException if the configuration is the cause
   */
  @Override
  public int run(ConfigFiles files) {
    // During a start, the signal's thread waits for the agent.
    Signals.on("HUP", () -> reload.join().run());
    int exit;
    do {
      exit = checkAndRun(files);
    } while (exit == RELOAD || (exit == AGAIN && !IS_SERVICE));
    return exit;
  }

  private int checkAndRun(ConfigFiles files) {
    ConfigReport report = ConfigCheck.atStart(files.next());
    AgentConfig config = report.loaded().config();
    files.sync();
    Logging.start(config.log());
    List<Problem> blockers = report.blockers();
    if (blockers.isEmpty()) {
      report.faults().forEach(it -> log().warn("{}", it.problem()));
      return run(files, config, serf(version, config));
    }
    NodeDropIn byApi = new NodeDropIn(files);
    boolean isTakenBack =
        blockers.stream().map(Problem::origin).anyMatch(byApi::has) && byApi.takeBack();
    if (!isTakenBack && (!IS_SERVICE || (!hasRun && ServiceUnit.isStartedByHand()))) {
      throw new ConfigException(blockers);
    }
    blockers.forEach(it -> log().error("{}", it));
    return isTakenBack ? AGAIN : awaitMachine(files, blockers.get(0));
  }

  /** At boot an address or a disk may come late, and nobody is there to start the agent again. */
  private int awaitMachine(ConfigFiles files, Problem first) {
    log().error("Waiting until the configuration can be used");
    Signals.on("TERM", terminated::countDown);
    try (Systemd systemd = Systemd.of(System.getenv())) {
      systemd.status("Waiting: " + Printable.of(first.toString()));
      // Otherwise the rest of the boot would wait too.
      systemd.ready(() -> true);
      while (!terminated.await(RECHECK_SECONDS, TimeUnit.SECONDS)) {
        if (ConfigCheck.atStart(files.next()).blockers().isEmpty()) {
          return AGAIN;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return 0;
  }

  int run(ConfigFiles files, AgentConfig config, Agent.CommunityStarter community) {
    try (Agent agent = Agent.start(version, files, config, community);
        Systemd systemd = Systemd.of(System.getenv())) {
      Runnable terminate =
          () -> {
            terminated.countDown();
            agent.stop();
          };
      Signals.on("TERM", terminate);
      Signals.on("INT", terminate);
      new NodeDropIn(files).confirm();
      systemd.ready(agent::isWell);
      hasRun = true;
      reload.complete(() -> systemd.reload(agent::reload));
      if (terminated.getCount() > 0) {
        agent.awaitStop();
      }
      reload = new CompletableFuture<>();
      if (terminated.getCount() == 0) {
        return 0;
      } else if (agent.restartsToReload()) {
        systemd.keepRunning();
        return RELOAD;
      }
      return agent.startsAgain() ? AGAIN : 0;
    } catch (StateException
        | ApiStartException
        | AuthException
        | SerfException
        | DiscoveryException e) {
      log().error("{}", e.getMessage());
      return new NodeDropIn(files).takeBack() ? AGAIN : 1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  @Override
  public int rehearse(boolean idle) {
    return Rehearsal.run(version, idle, config -> serf(version, config));
  }
}
