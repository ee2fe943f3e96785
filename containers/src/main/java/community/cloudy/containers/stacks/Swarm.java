package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import community.cloudy.containers.stacks.deploy.SwarmFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The Swarm that this node's engine manages, if it does. It places the containers of a stack on its
 * nodes, and looks after them; here it is told what to run, and asked how that is.
 */
final class Swarm {
  private static final Duration LOOK = Duration.ofMillis(300);
  private static final int MOST_LOOKS = 600;
  private static final int MOST_REFUSALS = 100;
  private static final int MAX_FILE = 1 << 20;

  /** Is there when the kernel can lead one address to several containers. */
  private static final Path BALANCER = Path.of("/proc/net/ip_vs");

  private final Engine engine;
  private final Supplier<SwarmProgram> program;
  private final Settling.Pause pause;

  Swarm(Engine engine, Supplier<SwarmProgram> program, Settling.Pause pause) {
    this.engine = engine;
    this.program = program;
    this.pause = pause;
  }

  /**
   * Has it run a stack.
   *
   * @param run what was judged
   * @param folder the stack's: what lies in it containers of this node may have
   * @param file is written for it
   */
  void deploy(String stack, Yaml.Fields run, Path folder, Path file) {
    String node =
        engine
            .swarm()
            .node()
            .orElseThrow(
                () ->
                    new StackException(
                        Code.UNAVAILABLE, Message.of("no-swarm-managed-here", stack)));
    makeFolders(run, folder);
    boolean balances = Files.exists(BALANCER);
    Yaml.Fields whole = new SwarmFile(stack, run, node, balances, Swarm::mark).write();
    try {
      SafeFile.write(file, YamlWriter.write(whole).getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      throw failed(Message.of("action-write-named", file), e);
    }
    program.get().deploy(stack, file);
  }

  /** Makes what is to be mounted and is not there, as Compose does. */
  private static void makeFolders(Yaml.Fields run, Path folder) {
    new DeclaredMounts(run)
        .all().stream()
            .filter(mount -> mount.kind().equals("bind"))
            .map(mount -> Path.of(mount.source()))
            .filter(path -> path.startsWith(folder) && !Files.exists(path))
            .map(path -> folder.relativize(path).toString())
            .forEach(new StackFolder(folder)::createFolder);
  }

  /** Returns a word for a file: {@code keyed} is its name, a zero and its path. */
  private static String mark(String keyed) {
    String[] parts = keyed.split("\0", 2);
    try {
      byte[] content = SafeFile.read(Path.of(parts[1]), MAX_FILE);
      return new StackFiles(new TreeMap<>(Map.of("x", content)))
          .with("name", parts[0])
          .hash()
          .substring(0, 16);
    } catch (IOException e) {
      throw failed(Message.of("action-read-named", parts[1]), e);
    }
  }

  private static StackException failed(Message action, IOException e) {
    return new StackException(Code.STORAGE, Message.of("deed-failed", action, e), e);
  }

  /** Returns the services that a stack has there, and those of {@code expected} that it lacks. */
  List<ServiceState> services(String stack, Iterable<String> expected, Predicate<String> jobs) {
    Map<String, List<Container>> there = engine.swarm().services(stack);
    Set<String> names = new LinkedHashSet<>();
    expected.forEach(names::add);
    names.addAll(there.keySet());
    return names.stream()
        .sorted()
        .map(name -> new ServiceState(name, there.getOrDefault(name, List.of()), jobs.test(name)))
        .toList();
  }

  /** Says of services that are not all well how many run, and why not the others. */
  static String problem(List<ServiceState> services) {
    List<String> said =
        services.stream()
            .filter(service -> service.state() == ServiceState.State.FAILING)
            .map(Swarm::problem)
            .toList();
    return String.join("\n", said);
  }

  private static String problem(ServiceState service) {
    List<Container> all = service.containers();
    long up = all.stream().filter(container -> container.state().isUp()).count();
    Set<String> reasons = new LinkedHashSet<>();
    all.stream().filter(c -> !c.state().isUp()).forEach(c -> reasons.add(c.status()));
    return "%s: %d of %d run; %s"
        .formatted(service.name(), up, all.size(), String.join("; ", reasons));
  }

  /** Has all containers of a stack replaced. */
  void restart(String stack) {
    engine
        .swarm()
        .services(stack)
        .keySet()
        .forEach(name -> program.get().replace(stack + "_" + name));
  }

  /** Ends a stack there, and waits until nothing of it is left but its volumes. */
  void remove(String stack) {
    Optional<StackException> refused = refusal(stack);
    try {
      for (int look = 0; look < MOST_LOOKS; look++) {
        boolean gone =
            engine.containers().list(Map.of(ComposeLabels.PROJECT, stack)).isEmpty()
                && engine.swarm().networks(stack).isEmpty();
        if (gone) {
          return;
        } else if (refused.isPresent() && look >= MOST_REFUSALS) {
          throw refused.get();
        }
        pause.await(LOOK);
        if (refused.isPresent()) {
          refused = refusal(stack);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new StackException(Code.FAILED, Message.of("swarm-wait-failed", stack));
  }

  /**
   * Has a stack removed. A Swarm refuses networks whose tasks it has yet to end, so that it must be
   * asked again; then its reason is returned.
   */
  private Optional<StackException> refusal(String stack) {
    try {
      program.get().remove(stack);
      return Optional.empty();
    } catch (StackException e) {
      if (String.valueOf(e.getMessage()).contains(" is in use by ")) {
        return Optional.of(e);
      }
      throw e;
    }
  }
}
