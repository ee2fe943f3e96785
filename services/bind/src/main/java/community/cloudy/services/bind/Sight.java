package community.cloudy.services.bind;

import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.bind.Configuration.InUse;
import community.cloudy.services.bind.settings.BindSettings;
import community.cloudy.services.spi.Entrance;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.Workload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/** Sees now and then what a named that answers here is to others, and what others are to it. */
final class Sight {
  private static final Logger log = LoggerFactory.getLogger(Sight.class);
  private static final Duration OFTEN = Duration.ofSeconds(10);

  /** What is steady is looked at only each so many times: the readiness check sees a hang. */
  private static final int SELDOM = 6;

  private final ModuleContext context;
  private final Bind bind;
  private final Workload workload;
  private volatile Health outside = Health.unchecked();
  private volatile World world;

  private final AtomicInteger looks = new AtomicInteger();
  private final AtomicInteger outsideLooks = new AtomicInteger();

  Sight(ModuleContext context, Bind bind, Workload workload, BindSettings settings) {
    this.context = context;
    this.bind = bind;
    this.workload = workload;
    world = World.unknown(settings);
  }

  /** Begins to look; returns what ends that. */
  List<ModuleContext.Cancellable> begin() {
    return List.of(
        context.every(OFTEN, this::lookFromOutside), context.every(OFTEN, this::lookAtTheWorld));
  }

  /** Forgets what was seen of the world under other settings. */
  void forget(BindSettings settings) {
    world = World.unknown(settings);
    looks.set(0);
    outsideLooks.set(0);
  }

  /** Returns how it answers where the community asks. */
  Health outside() {
    return outside;
  }

  /** Returns whether it finds names of others. */
  Health world() {
    return world.health();
  }

  /** Looks at both now. */
  void probe() {
    outsideLooks.set(0);
    looks.set(0);
    lookFromOutside();
    lookAtTheWorld();
  }

  private boolean isWell() {
    return workload.state().health().state() == Health.State.OK;
  }

  private void lookFromOutside() {
    if (!isWell() || outside.state() != Health.State.OK) {
      outsideLooks.set(0);
    }
    if (outsideLooks.getAndIncrement() % SELDOM != 0) {
      return;
    }
    InUse used = bind.inUse();
    Entrance entrance = used.settings().entrance(context.address());
    if (isWell() && entrance.isTelling()) {
      Health before = outside;
      outside = bind.named(used).lookFromOutside(entrance.address());
      if (outside.state() != Health.State.OK) {
        lookForAddresses();
      }
      tell(before, outside);
    }
  }

  private void lookAtTheWorld() {
    InUse used = bind.inUse();
    if (isWell() && used.settings().recursion() && looks.getAndIncrement() % SELDOM == 0) {
      World before = world;
      world = before.look(bind.dns(), this::forget, () -> workload.log(100));
      tell(before.health(), world.health());
    }
  }

  private void tell(Health before, Health now) {
    if (now.state() != before.state()) {
      context.changed();
    }
  }

  private void forget(Name name) {
    if (context.mode() == RunMode.PROCESS) {
      bind.rndc().forget(name);
    }
  }

  /** An address that somebody else had is used once it is free. */
  void lookForAddresses() {
    if (context.mode() == RunMode.PROCESS) {
      try {
        bind.rndc().scan();
      } catch (ServiceException e) {
        log.debug("BIND does not look for addresses: {}", e.getMessage());
      }
    }
  }
}
