package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Waits until a stack that was started is well. A service with a health check is well when that
 * says so; one without has only its running to show, so it must go on for a while.
 *
 * <p>A check that has not decided yet is waited for as long as it takes: the engine ends that time,
 * by what the file or the image says. Patience is for what says nothing.
 */
final class Settling {
  private static final Duration LOOK = Duration.ofMillis(250);

  private final InstantSource clock;
  private final Pause pause;

  /** Lets time go by. */
  interface Pause {
    void await(Duration time) throws InterruptedException;
  }

  /**
   * What is not well.
   *
   * @param container the one that shows it, if there is one
   */
  record Unwell(String reason, Optional<Container> container) {}

  Settling(InstantSource clock, Pause pause) {
    this.clock = clock;
    this.pause = pause;
  }

  /** Returns what lets time go by. */
  Pause pause() {
    return pause;
  }

  /**
   * Waits.
   *
   * @param look the services as they are
   * @param atMost how long what says nothing of its health may take
   * @param steady how long all must be well without a break, unless all have a health check
   * @param ready is run when all are well for a second look: only that break is still waited for
   * @return what is not well; empty if all is
   */
  Optional<Unwell> await(
      Supplier<List<ServiceState>> look, Duration atMost, Duration steady, Runnable ready)
      throws InterruptedException {
    Instant end = clock.instant().plus(atMost);
    Optional<Instant> well = Optional.empty();
    boolean restarts = false;
    while (true) {
      List<ServiceState> services = look.get();
      Instant now = clock.instant();
      Optional<Unwell> bad =
          services.stream().filter(Settling::isLost).findAny().map(Settling::why);
      if (bad.isPresent()) {
        return bad;
      }
      Optional<ServiceState> unwell = services.stream().filter(s -> !isWell(s)).findAny();
      well = unwell.isPresent() ? Optional.empty() : well.or(() -> Optional.of(now));
      boolean proven = services.stream().allMatch(Settling::isProven);
      if (well.isPresent() && (proven || !now.isBefore(well.get().plus(steady)))) {
        return Optional.empty();
      }
      if (well.isPresent() && now.isAfter(well.get())) {
        ready.run();
      }
      restarts |= services.stream().anyMatch(Settling::restarts);
      boolean checking = !restarts && services.stream().anyMatch(Settling::isChecking);
      if (checking) {
        end = now.plus(atMost);
      } else if (!now.isBefore(end)) {
        return Optional.of(late(unwell, atMost));
      }
      pause.await(LOOK);
    }
  }

  private static Unwell late(Optional<ServiceState> unwell, Duration atMost) {
    Unwell why =
        unwell
            .map(Settling::why)
            .orElse(new Unwell(Message.of("does-not-stay-up").toString(), Optional.empty()));
    return new Unwell(why.reason() + " after " + atMost.toSeconds() + " s", why.container());
  }

  private static boolean isWell(ServiceState service) {
    return switch (service.state()) {
      case OK, DONE -> true;
      case STARTING, FAILING, ABSENT -> false;
    };
  }

  /** Tells whether a service showed by more than its running that it is well. */
  private static boolean isProven(ServiceState service) {
    return service.containers().stream()
        .allMatch(
            container ->
                container.health().state() == ContainerHealth.State.HEALTHY
                    || ServiceState.endedWell(container));
  }

  private static boolean isChecking(ServiceState service) {
    return service.containers().stream()
        .anyMatch(
            container ->
                container.state().isUp()
                    && container.health().state() == ContainerHealth.State.STARTING);
  }

  private static boolean restarts(ServiceState service) {
    return service.containers().stream()
        .anyMatch(container -> container.state() == ContainerState.RESTARTING);
  }

  /** Returns whether waiting helps no more; one the engine starts again may still come up. */
  private static boolean isLost(ServiceState service) {
    return service.containers().stream()
        .anyMatch(
            container ->
                switch (container.state()) {
                  case EXITED -> service.state() == ServiceState.State.FAILING;
                  case DEAD -> true;
                  case RUNNING -> container.health().state() == ContainerHealth.State.UNHEALTHY;
                  case CREATED, PAUSED, RESTARTING, REMOVING, UNKNOWN -> false;
                });
  }

  private static Unwell why(ServiceState service) {
    Optional<Container> shown =
        service.containers().stream()
            .filter(c -> !c.state().isUp() || c.health().state() != ContainerHealth.State.HEALTHY)
            .findFirst();
    String status =
        shown.map(container -> container.status().toLowerCase(Locale.ROOT)).orElse("absent");
    return new Unwell(Message.of("service-in-state", service.name(), status).toString(), shown);
  }
}
