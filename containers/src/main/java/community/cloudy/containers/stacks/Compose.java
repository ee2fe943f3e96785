package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.process.Command;
import community.cloudy.containers.stacks.deploy.ComposeProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compose, as a program: the one that {@link ComposeProgram} finds at each call. All get the same
 * arguments; only how they are called differs.
 *
 * <p>It runs without the agent's environment, or a Compose file could print what is in it.
 */
public final class Compose {
  private static final int MAX_MODEL = 1 << 20;
  private static final int MAX_ERRORS = 16 * 1024;
  private static final int MAX_REASON = 1000;
  private static final Duration QUICK = Duration.ofMinutes(2);
  private static final Duration LONG = Duration.ofHours(1);

  /** How Compose 2 logs; older ones print the message alone. */
  private static final Pattern LOGGED = Pattern.compile("\\bmsg=\"((?:[^\"\\\\]|\\\\.)*+)\"");

  private final ComposeProgram program;

  private Compose(ComposeProgram program) {
    this.program = program;
  }

  /**
   * Returns what finds Compose whenever it is needed, and nothing while there is none.
   *
   * @param engineSocket the engine it drives
   * @param home whose registry credentials and plugins it uses
   */
  public static Supplier<Optional<Compose>> finder(Path engineSocket, Path home) {
    ComposeProgram program =
        new ComposeProgram(
            home,
            Map.of(
                "LANG", "C.UTF-8",
                "HOME", home.toString(),
                "DOCKER_HOST", "unix://" + engineSocket,
                "COMPOSE_HTTP_TIMEOUT", "300",
                "COMPOSE_DOCKER_CLI_BUILD", "0"));
    Compose compose = new Compose(program);
    return () -> program.get().isThere() ? Optional.of(compose) : Optional.empty();
  }

  /** Returns how it is called. */
  public String name() {
    return String.join(" ", program.get().command());
  }

  /** Tells whether it is the old one, which does not know what was added since 2021. */
  public boolean isClassic() {
    return program.get().major() == 1;
  }

  /** Returns what gives stacks to a Swarm, for the same engine. */
  SwarmProgram swarm() {
    return new SwarmProgram(program);
  }

  /** One project: the file that describes it, its folder and the file of its variables. */
  public record Project(String name, Path file, Path folder, Path variables) {
    private List<String> arguments() {
      return List.of(
          "--env-file", variables.toString(),
          "-p", name,
          "-f", file.toString(),
          "--project-directory", folder.toString());
    }
  }

  /**
   * Returns the model of {@code project}, with nothing left to look up.
   *
   * @param warnings hears what Compose warns of, such as a variable that is not set
   */
  public String config(Project project, Consumer<String> warnings) {
    Command.Result result = call(Message.of("action-read"), project, QUICK, MAX_MODEL, "config");
    if (!result.whole()) {
      throw failed(
          Message.of("action-read"),
          project,
          "its model has more than " + MAX_MODEL + " bytes",
          null);
    }
    lines(result.errors()).stream().map(Compose::message).distinct().forEach(warnings);
    return result.output();
  }

  private static String message(String line) {
    Matcher logged = LOGGED.matcher(line);
    return logged.find() ? logged.group(1).replaceAll("\\\\(.)", "$1") : line;
  }

  /** Builds the images that the project describes. */
  public void build(Project project) {
    run(Message.of("action-build"), project, "build");
  }

  /** Makes what is missing or differs, and stops what it replaces; starts nothing. */
  public void create(Project project) {
    run(Message.of("action-create-new"), project, "up", "--no-start", "--remove-orphans");
  }

  /** Makes those of the services that are missing or differ. */
  public void create(Project project, List<String> services) {
    List<String> arguments = new ArrayList<>(List.of("up", "--no-start", "--no-deps"));
    arguments.addAll(services);
    run(Message.of("action-create-new"), project, arguments.toArray(String[]::new));
  }

  /** Starts these services and those that they need; all if none is named. */
  public void start(Project project, List<String> services) {
    List<String> arguments = new ArrayList<>(List.of("up", "-d", "--no-recreate", "--no-build"));
    arguments.addAll(services);
    run(Message.of("action-start"), project, arguments.toArray(String[]::new));
  }

  public void restart(Project project) {
    run(Message.of("action-restart"), project, "restart");
  }

  /** Removes containers and networks; volumes too if they are to go. */
  public void down(Project project, boolean volumes) {
    List<String> arguments = new ArrayList<>(List.of("down", "--remove-orphans"));
    if (volumes) {
      arguments.add("--volumes");
    }
    run(Message.of("action-stop"), project, arguments.toArray(String[]::new));
  }

  private void run(Message verb, Project project, String... arguments) {
    Command.Result unused = call(verb, project, LONG, MAX_ERRORS, arguments);
  }

  private Command.Result call(
      Message verb, Project project, Duration atMost, int limit, String... arguments) {
    List<String> argv = new ArrayList<>(project.arguments());
    argv.addAll(List.of(arguments));
    try {
      ComposeProgram.Found used = program.get();
      if (!used.isThere()) {
        throw new StackException(Code.UNAVAILABLE, Message.of("compose-missing"));
      }
      Command.Result result = program.run(used.command(), argv, project.folder(), atMost, limit);
      if (!result.succeeded() && program.isOutdated(used)) {
        result = program.run(program.get().command(), argv, project.folder(), atMost, limit);
      }
      if (result.succeeded()) {
        return result;
      }
      throw failed(
          verb, project, Message.of("compose-says", end(result.errors())).toString(), null);
    } catch (IOException e) {
      throw failed(verb, project, String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns the last lines of what a program said, as many whole ones as there is room for. */
  public static String end(String errors) {
    Deque<String> lines = new ArrayDeque<>();
    int room = MAX_REASON;
    List<String> all = lines(errors);
    for (int i = all.size() - 1; i >= 0 && room > 0; i--) {
      String line = all.get(i);
      if (line.length() <= room) {
        lines.addFirst(line);
      } else if (lines.isEmpty()) {
        lines.addFirst(line.substring(0, room) + "...");
      }
      room -= line.length();
    }
    return String.join("; ", lines);
  }

  /** Returns the lines that say something, fit to print. */
  private static List<String> lines(String said) {
    return said.replaceAll("\\x1b\\[[0-9;?]*[A-Za-z]", "")
        .lines()
        .map(line -> line.strip().replaceAll("[^ -~\\u00a0-\\uffff]", "?"))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private static StackException failed(
      Message verb,
      Project project,
      String reason,
      @org.jspecify.annotations.Nullable Throwable e) {
    Message message =
        Message.of("part-compose-failed", verb, project.name(), reason.replaceFirst("\\.$", ""));
    return e == null
        ? new StackException(Code.FAILED, message)
        : new StackException(Code.FAILED, message, e);
  }
}
