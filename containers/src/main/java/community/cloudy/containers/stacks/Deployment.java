package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Containers;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.UnnamedVolumes;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Scope;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.containers.stacks.deploy.Kills;
import community.cloudy.containers.stacks.deploy.ServiceNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the engine to a version: pull what is missing, make, judge what was made, start, judge
 * again, wait until it is well. Nothing that the policy refuses is left.
 */
final class Deployment {
  private final Engine engine;
  private final Policy policy;
  private final Compose compose;
  private final Projects projects;
  private final SharedSpaces spaces;
  private final Containers containers;
  private final Settling settling;
  private final Duration steady;
  private UnaryOperator<Container> probes = UnaryOperator.identity();
  private UnaryOperator<ServiceState> restarts = UnaryOperator.identity();
  private Duration stopPatience = Duration.ofMinutes(5);
  private boolean ready;

  Deployment(Engine engine, Policy policy, Compose compose, Settling settling, Duration steady) {
    this.engine = engine;
    this.policy = policy;
    this.compose = compose;
    this.settling = settling;
    this.steady = steady;
    projects = new Projects(engine);
    spaces = new SharedSpaces(engine, compose, projects);
    containers = new Containers(engine, policy);
  }

  /** Has it run health checks itself, instead of waiting for Docker's first. */
  void probeEarly() {
    probes = new StartupProbes(engine);
  }

  /**
   * Has it restart containers that exit while it waits for them.
   *
   * @param wanted tells that of a service, and of whether it has failed
   */
  void restartIf(BiPredicate<String, Boolean> wanted) {
    restarts = new StartupRestarts(id -> engine.containers().start(id), wanted);
  }

  private List<Container> probed(String project) {
    return projects.containers(project).stream().map(probes).toList();
  }

  /**
   * Returns what is to be executed of a version now.
   *
   * @param run as it was judged then
   * @param files what the person wrote
   * @throws PolicyException if it is not allowed now: an exception can be withdrawn
   */
  Yaml.Fields allowed(Yaml.Fields run, StackFiles files, Scope scope) {
    return policy.judge(DerivedAddresses.dropped(run, files), scope).allowed();
  }

  /** Returns the same with names for the volumes that have none; the images must be here. */
  Yaml.Fields named(String project, Yaml.Fields run, Yaml.Fields before) {
    return UnnamedVolumes.named(
        run,
        service -> paths(project, service, run.object("services").object(service)),
        UnnamedVolumes.used(engine, project, before));
  }

  private Set<String> paths(String project, String name, Yaml.Fields service) {
    return image(project, name, service)
        .map(image -> engine.images().volumes(image))
        .orElse(Set.of());
  }

  /** Returns the name by which the engine has the image of a service, if it has it. */
  Optional<String> image(String project, String name, Yaml.Fields service) {
    return Stream.concat(service.text("image").stream(), built(project, name).stream())
        .filter(image -> engine.images().isHere(image))
        .findFirst();
  }

  /** Returns the names of what is built for a service: one Compose has it so, the other so. */
  static List<String> built(String project, String service) {
    return List.of(project + "_" + service, project + "-" + service);
  }

  /**
   * Makes the containers anew that are missing or differ, starts all and waits until they are well.
   *
   * @param making the same project, where no service waits for another: none is started by that
   * @param run what {@code project} has as its file
   * @param made of what the containers were made that are there
   * @param patience for what has no health check
   * @param replacing is run before any container is replaced
   * @param starting is run just before containers start
   * @return the services whose work came to its end
   * @throws StackException if it does not become well
   * @throws PolicyException if what was made is not allowed
   */
  Set<String> up(
      Compose.Project project,
      Compose.Project making,
      Yaml.Fields run,
      Made made,
      Scope scope,
      Duration patience,
      Runnable replacing,
      Runnable starting,
      Progress progress) {
    List<Container> there = projects.containers(project.name());
    if (!made.holds(there) || !spaces.areShared(there, run)) {
      replacing.run();
      progress.report(Message.of("step-make"), 0, Progress.UNKNOWN);
      new StackNetworks(engine, project.name(), run).prepare(() -> down(project.name()));
      create(spaces.named(making, withoutWaiting(run)));
      made.note(projects.containers(project.name()));
    }
    progress.report(Message.of("step-judge-made"), 0, Progress.UNKNOWN);
    judgeMade(project.name(), scope);
    progress.report(Message.of("step-start"), 0, Progress.UNKNOWN);
    starting.run();
    start(project, run, Set.of(), progress);
    judgeMade(project.name(), scope);
    return settle(project.name(), run, patience, progress);
  }

  /**
   * Gives a stack to the Swarm, and waits until it is well.
   *
   * @param give does so
   * @param look returns its services as they are there
   * @return the services whose work came to its end
   */
  Set<String> share(
      String stack,
      Runnable give,
      Supplier<List<ServiceState>> look,
      Duration patience,
      Progress progress) {
    progress.report(Message.of("step-swarm"), 0, Progress.UNKNOWN);
    give.run();
    return settle(stack, look, patience, progress);
  }

  /**
   * Compose 1 looks into the image of a container that it replaces for something that newer engines
   * do not tell. Where there is no container it need not look; the data are in volumes with names.
   */
  private void create(Compose.Project making) {
    try {
      compose.create(making);
    } catch (StackException e) {
      if (!String.valueOf(e.getMessage()).contains("ContainerConfig")) {
        throw e;
      }
      down(making.name());
      compose.create(making);
    }
  }

  private void start(
      Compose.Project project, Yaml.Fields run, Set<String> skipped, Progress progress) {
    if (Starter.suits(run)) {
      startOurselves(project.name(), run, skipped, progress);
      return;
    }
    try {
      compose.start(
          project,
          skipped.isEmpty()
              ? List.of()
              : ServiceNames.expected(run).stream().filter(it -> !skipped.contains(it)).toList());
    } catch (StackException e) {
      // What did not start, or ended too soon for those that wait for it, says more than Compose.
      Optional<Container> ended =
          Projects.services(projects.containers(project.name()), ServiceNames.expected(run))
              .stream()
              .flatMap(service -> service.containers().stream())
              .filter(c -> c.state() == ContainerState.EXITED && !ServiceState.endedWell(c))
              .findFirst();
      String last = ended.map(container -> LastWords.of(engine, container).toString()).orElse("");
      throw new StackException(e.reason(), Message.of("part-joined", e, last), e);
    }
  }

  private void startOurselves(
      String project, Yaml.Fields run, Set<String> skipped, Progress progress) {
    try {
      Supplier<List<ServiceState>> look =
          () ->
              Projects.services(probed(project), List.of()).stream()
                  .filter(it -> !skipped.contains(it.name()))
                  .toList();
      new Starter(engine, project, run, look, restarts, settling.pause()).start(progress);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw stopped(project, e);
    }
  }

  private static StackException stopped(String project, Exception e) {
    return new StackException(
        Code.FAILED, Message.of("stack-stopped-while-waited-for", project), e);
  }

  static Yaml.Fields model(String run) {
    Yaml.Fields model = YamlReader.read("run.yaml", run);
    return (Yaml.Fields) Policy.mapTexts(model, text -> text.replace("$$", "$"));
  }

  /** Returns a project's model in which no service waits for what another does. */
  static Yaml.Fields withoutWaiting(Yaml.Fields run) {
    Map<String, Yaml.Field> services = new LinkedHashMap<>();
    Yaml.Fields all = run.object("services");
    for (String name : all.fields().keySet()) {
      Map<String, Yaml.Field> fields = new LinkedHashMap<>(all.object(name).fields());
      fields.remove("depends_on");
      services.put(name, new Yaml.Field(0, new Yaml.Fields(0, fields)));
    }
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(run.fields());
    whole.put("services", new Yaml.Field(0, new Yaml.Fields(0, services)));
    return new Yaml.Fields(0, whole);
  }

  /** Removes every container of a project that the policy refuses, and says so. */
  private void judgeMade(String project, Scope scope) {
    List<Container> made = projects.containers(project);
    Scope whole =
        scope.withContainers(made.stream().map(Container::id).collect(Collectors.toSet()));
    List<Refusal> refusals = new ArrayList<>();
    for (Container container : made) {
      List<Refusal> refused = containers.judge(container.id(), whole);
      if (!refused.isEmpty()) {
        engine.containers().remove(container.id(), true, false);
        refusals.addAll(refused);
      }
    }
    if (!refusals.isEmpty()) {
      throw new PolicyException(refusals);
    }
  }

  /** Waits until all is well, and returns the services whose work came to its end. */
  private Set<String> settle(
      String project, Yaml.Fields model, Duration patience, Progress progress) {
    Supplier<List<ServiceState>> look =
        () ->
            Projects.services(probed(project), ServiceNames.expected(model)).stream()
                .map(restarts)
                .toList();
    return settle(project, look, patience, progress);
  }

  private Set<String> settle(
      String project, Supplier<List<ServiceState>> look, Duration patience, Progress progress) {
    progress.report(Message.of("step-wait-well"), 0, Progress.UNKNOWN);
    try {
      Optional<Settling.Unwell> bad =
          settling.await(
              look,
              patience,
              steady,
              () -> {
                ready = true;
                progress.ready();
              });
      if (bad.isPresent()) {
        String last = bad.get().container().map(c -> LastWords.of(engine, c).toString()).orElse("");
        throw new StackException(
            Code.FAILED,
            Message.of("stack-not-brought-up", project, Message.uncoded(bad.get().reason()), last));
      }
    } catch (InterruptedException e) {
      return interrupted(project, look, e);
    } catch (EngineException e) {
      if (e.code() == EngineException.Code.INTERRUPTED) {
        return interrupted(project, look, e);
      }
      throw e;
    }
    return ended(look.get());
  }

  private Set<String> interrupted(
      String project, Supplier<List<ServiceState>> look, Exception interrupt) {
    if (ready) {
      // All was well, and somebody wants to do something else with it now.
      boolean unused = Thread.interrupted();
      return ended(look.get());
    }
    Thread.currentThread().interrupt();
    throw stopped(project, interrupt);
  }

  private static Set<String> ended(List<ServiceState> services) {
    return services.stream()
        .filter(service -> service.state() == ServiceState.State.DONE)
        .map(ServiceState::name)
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether all that should run does, and its ports are where they should be.
   *
   * @param ended services whose work came to its end
   */
  boolean isUp(String project, Yaml.Fields run, Set<String> ended) {
    List<Container> made = projects.containers(project);
    Set<String> addresses = DerivedAddresses.of(run);
    return spaces.areShared(made, run)
        && SitePorts.areBoundAs(run, made)
        && Projects.services(made, ServiceNames.expected(run), jobs(run, ended)::contains).stream()
            .allMatch(
                service ->
                    service.state() != ServiceState.State.ABSENT
                        && service.containers().stream()
                            .allMatch(
                                c ->
                                    c.state().isUp() || service.state() == ServiceState.State.DONE))
        && made.stream()
            .flatMap(container -> container.ports().stream())
            .allMatch(port -> port.isOnAllAddresses() || addresses.contains(port.address()));
  }

  /** Returns the services that have work which comes to an end. */
  static Set<String> jobs(Yaml.Fields run, Set<String> ended) {
    Set<String> jobs = new HashSet<>(ended);
    Yaml.Fields services = run.object("services");
    for (String name : services.fields().keySet()) {
      Yaml.Fields needs = services.object(name).object("depends_on");
      needs.fields().keySet().stream()
          .filter(
              needed ->
                  needs
                      .object(needed)
                      .text("condition")
                      .orElse("")
                      .equals("service_completed_successfully"))
          .forEach(jobs::add);
    }
    return jobs;
  }

  /** Stops and starts all its containers, and waits until they are well. */
  Set<String> restart(
      Compose.Project project, Yaml.Fields run, Duration patience, Progress progress) {
    compose.restart(project);
    return settle(project.name(), run, patience, progress);
  }

  /**
   * Starts its containers as they are, and waits until they are well.
   *
   * @param ended services whose work was done: only those that others wait for run again
   * @return false if some are not there, and nothing was done
   */
  boolean goOn(
      Compose.Project project,
      Yaml.Fields run,
      Set<String> ended,
      Duration patience,
      Progress progress) {
    boolean whole =
        Projects.services(projects.containers(project.name()), ServiceNames.expected(run)).stream()
            .noneMatch(service -> service.state() == ServiceState.State.ABSENT);
    if (whole) {
      Set<String> skipped = new HashSet<>(ended);
      ServiceNames.all(run).forEach(it -> skipped.removeAll(Starter.needs(run, it).keySet()));
      start(project, run, skipped, progress);
      Set<String> unused = settle(project.name(), run, patience, progress);
    }
    return whole;
  }

  /** Has it kill services sooner that give no time to stop in. */
  void stopWithin(Duration patience) {
    stopPatience = patience;
  }

  /** Stops a project's containers; {@code run} is empty if we do not have its file. */
  void stop(String project, Yaml.Fields run, Progress progress) {
    Kills unused = stop(project, run, Kills.NONE, progress);
  }

  /** Does the same after {@code earlier} kills, and returns those of this stop. */
  Kills stop(String project, Yaml.Fields run, Kills earlier, Progress progress) {
    return new Stopper(engine, project, run, stopPatience, earlier, progress).stop();
  }

  void down(Compose.Project project, Yaml.Fields run, Kills earlier, Progress progress) {
    if (Starter.suits(run)) {
      new Stopper(engine, project.name(), run, stopPatience, earlier, progress).down();
    } else {
      Kills unused = stop(project.name(), run, earlier, progress);
      compose.down(project, false);
    }
  }

  /**
   * Starts the containers of a project without a file, but not those of the services that had
   * ended.
   */
  void start(String project, Set<String> ended) {
    projects.containers(project).stream()
        .filter(container -> !ended.contains(container.service()))
        .forEach(container -> engine.containers().start(container.id()));
  }

  /** Stops and removes the containers of such a project. */
  void down(String project) {
    stop(project, new Yaml.Fields(0, Map.of()), Progress.NONE);
    for (Container container : projects.containers(project)) {
      engine.containers().remove(container.id(), true, false);
    }
  }
}
