package community.cloudy.containers.stacks.deploy;

import static java.util.stream.Collectors.toSet;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Network;
import community.cloudy.containers.policy.Declared;
import community.cloudy.containers.policy.Quantity;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.StackException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the containers of a project that {@link Starter} suits, each before those that it needs and
 * in the time that its file gives. Compose 1 takes longer to begin than most take to end.
 *
 * @param run what the containers were made of
 */
record Stopper(Engine engine, String project, Yaml.Fields run) {
  private static final Logger log = LoggerFactory.getLogger(Stopper.class);
  private static final int AT_ONCE = 16;

  /** Stops its services, and removes nothing. */
  void stop() {
    orFail(() -> stop(new Projects(engine).containers(project)));
  }

  /** Stops and removes all its containers, and the networks that were made for it alone. */
  void down() {
    orFail(
        () -> {
          List<Container> all = engine.containers().list(Map.of(ComposeLabels.PROJECT, project));
          stop(all);
          for (Container container : all) {
            unlessGone(() -> engine.containers().remove(container.id(), true, false));
          }
          engine.networks().list().stream()
              .filter(it -> isOwn(it, project, run))
              .forEach(this::remove);
        });
  }

  private void stop(List<Container> containers) {
    List<Container> left = new ArrayList<>(containers);
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      while (!left.isEmpty()) {
        List<Container> now = unneeded(left);
        List<Future<?>> begun = new ArrayList<>();
        for (Container container : now) {
          begun.add(threads.submit(() -> unlessGone(() -> stop(container))));
        }
        for (Future<?> one : begun) {
          one.get();
        }
        left.removeAll(now);
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException reason ? reason : failed(Message.from(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(Message.of("interrupted"), e);
    } finally {
      threads.shutdownNow();
    }
  }

  /** Compose 1 does not tell the engine how long a container may take. */
  private void stop(Container container) {
    run.object("services")
        .object(container.service())
        .text("stop_grace_period")
        .map(Quantity::period)
        .ifPresentOrElse(
            grace -> engine.containers().stop(container.id(), grace),
            () -> engine.containers().stop(container.id()));
  }

  /** Returns those that none of them needs; all, if they need each other in a circle. */
  private List<Container> unneeded(List<Container> containers) {
    Set<String> needed =
        containers.stream()
            .flatMap(container -> Starter.needs(run, container.service()).keySet().stream())
            .collect(toSet());
    List<Container> free =
        containers.stream().filter(container -> !needed.contains(container.service())).toList();
    return free.isEmpty() ? List.copyOf(containers) : free;
  }

  /** One that it made, and has since been told to take as it finds it, is no longer its own. */
  static boolean isOwn(Network network, String project, Yaml.Fields run) {
    Yaml.Fields declared = run.object("networks");
    return project.equals(network.labels().get(ComposeLabels.PROJECT))
        && declared.fields().keySet().stream()
            .map(key -> new Declared(key, declared.object(key)))
            .noneMatch(it -> it.isExternal() && it.name().equals(network.name()));
  }

  private void remove(Network network) {
    try {
      unlessGone(() -> engine.networks().remove(network.id()));
    } catch (EngineException e) {
      if (e.code() != EngineException.Code.CONFLICT) {
        throw e;
      }
      log.info("network stays, for others use it stack={} name={}", project, network.name());
    }
  }

  private static void unlessGone(Runnable step) {
    try {
      step.run();
    } catch (EngineException e) {
      if (e.code() != EngineException.Code.NOT_FOUND) {
        throw e;
      }
    }
  }

  private void orFail(Runnable steps) {
    try {
      steps.run();
    } catch (EngineException e) {
      throw failed(Message.from(e), e);
    }
  }

  private StackException failed(@Nullable Message reason, Exception cause) {
    return new StackException(Code.FAILED, Message.of("stack-not-stopped", project, reason), cause);
  }
}
