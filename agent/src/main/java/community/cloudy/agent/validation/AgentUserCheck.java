package community.cloudy.agent.validation;

import static community.cloudy.agent.validation.ConfigFault.Severity.BLOCKS_START;
import static community.cloudy.agent.validation.ConfigFault.Severity.WARNING;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.auth.AuthException;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.process.Command;
import community.cloudy.settings.Origin;
import community.cloudy.settings.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs {@link ConfigCheck} for a command; for root, in a second process with the agent's rights.
 * Root must not bind a {@code conf.d} that the agent can write: binding reads the secret files that
 * are named there.
 */
public final class AgentUserCheck {
  private static final Path MAIN = Path.of("/etc/cloudy/cloudy.yaml");
  private static final Path STATE = Path.of("/var/lib/cloudy");

  /** From here on, exit codes are systemd's own: see systemd.exec(5). */
  private static final int SYSTEMD_FAILURES = 200;

  private static final Pattern FAULT =
      Pattern.compile(
          "(BLOCKS_START|DROPS_SETTING|NOT_SERVED|WARNING)\t([^\t]*)\t(\\d{1,9})\t(\\d{1,9})\t(.*)");

  private AgentUserCheck() {}

  /**
   * What the agent's user finds.
   *
   * @param faults with errors of syntax and the keys that other files outrank
   * @param lockout whom the LDAP settings would lock out
   * @param state the node's state folder; the default one if the check could not run
   */
  public record Result(List<ConfigFault> faults, Optional<String> lockout, Path state) {}

  /** Checks the files. Asks the LDAP directory if its settings have changed. */
  public static Result of(ConfigFiles files) {
    try {
      return "root".equals(System.getProperty("user.name")) ? forRoot(files) : here(files);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Result forRoot(ConfigFiles files) throws IOException {
    Path dropIns = files.main().resolveSibling("conf.d");
    boolean isInstalled = files.main().toAbsolutePath().normalize().equals(MAIN);
    boolean isFile = files.file().isEmpty() || Files.isRegularFile(files.main());
    boolean isDraft =
        !isInstalled
            && isFile
            && Files.exists(MAIN)
            && !Files.exists(dropIns)
            && files.glance().node().data().equals(STATE);
    List<String> unit = isInstalled || isDraft ? ServiceUnit.launcher() : List.of();
    if (!unit.isEmpty()) {
      Optional<Result> found = isDraft ? ofDraft(unit, files) : run(unit, files, files.main());
      if (found.isPresent()) {
        return found.get();
      }
    }
    // Without systemd or D-Bus, the agent's user is known by its folders.
    String user = owner(dropIns);
    if (user.equals("root") && isFile) {
      user = owner(files.glance().node().data());
    }
    return user.equals("root")
        ? here(files)
        : run(List.of("runuser", "-u", user), files, files.main())
            .orElse(failed(files.main().toString(), Message.of("config-check-not-run", user)));
  }

  private static String owner(Path folder) throws IOException {
    return Files.isDirectory(folder) ? Files.getOwner(folder).getName() : "root";
  }

  private static Result failed(String source, Message why) {
    return new Result(
        List.of(new ConfigFault(BLOCKS_START, Origin.whole(source), why)), Optional.empty(), STATE);
  }

  /**
   * The agent's user cannot read a draft such as Ansible's, so a copy is mounted over the main
   * file.
   */
  private static Optional<Result> ofDraft(List<String> unit, ConfigFiles files) throws IOException {
    Path folder = Files.createTempDirectory(Path.of("/run"), "cloudy-check");
    Path copy = folder.resolve("cloudy.yaml");
    try {
      Files.copy(files.main(), copy);
      Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("r--r--r--"));
      List<String> launcher = new ArrayList<>(unit);
      launcher.add("--property=BindReadOnlyPaths=" + copy + ":" + MAIN);
      return run(launcher, new ConfigFiles(Optional.empty(), files.overrides()), files.main());
    } finally {
      Files.deleteIfExists(copy);
      Files.delete(folder);
    }
  }

  private static Optional<Result> run(List<String> launcher, ConfigFiles files, Path shown)
      throws IOException {
    List<String> argv = new ArrayList<>(launcher);
    String main = files.main().toAbsolutePath().toString();
    argv.addAll(
        List.of(
            "--",
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Xmx128m",
            "-cp",
            System.getProperty("java.class.path"),
            AgentUserCheck.class.getName(),
            files.file().isPresent() ? main : ""));
    argv.addAll(files.overrides());
    Command.Result result =
        Command.run(argv, ServiceUnit.ENVIRONMENT, Path.of("/"), Duration.ofMinutes(5), 4 << 20);
    if (result.exit() >= SYSTEMD_FAILURES) {
      return Optional.of(
          failed(ServiceUnit.NAME, Message.of("config-unit-unusable", result.exit())));
    }
    return Optional.of(result)
        .filter(Command.Result::succeeded)
        .map(it -> parse(it.output(), main, shown));
  }

  private static Result parse(String output, String main, Path shown) {
    List<ConfigFault> faults =
        output
            .lines()
            .map(FAULT::matcher)
            .filter(Matcher::matches)
            .map(
                row ->
                    new ConfigFault(
                        ConfigFault.Severity.valueOf(row.group(1)),
                        new Origin(
                            row.group(2).equals(main) ? shown.toString() : row.group(2),
                            Integer.parseInt(row.group(3)),
                            Integer.parseInt(row.group(4))),
                        Message.uncoded(row.group(5))))
            .toList();
    return new Result(
        faults, value(output, "lockout="), value(output, "state=").map(Path::of).orElse(STATE));
  }

  private static Optional<String> value(String output, String prefix) {
    return output
        .lines()
        .filter(it -> it.startsWith(prefix))
        .map(it -> Printable.of(it.substring(prefix.length())))
        .findFirst();
  }

  /** The second process: takes the file and the overrides, and prints the result in lines. */
  public static void main(String[] args) {
    ConfigFiles files =
        new ConfigFiles(
            Optional.of(args[0]).filter(it -> !it.isEmpty()).map(Path::of),
            List.of(args).subList(1, args.length));
    Result result = here(files);
    System.out.printf("state=%s%n", Printable.of(result.state().toString()));
    result.lockout().ifPresent(it -> System.out.printf("lockout=%s%n", Printable.of(it)));
    for (ConfigFault fault : result.faults()) {
      Origin at = fault.origin();
      System.out.printf(
          "%s\t%s\t%d\t%d\t%s%n",
          fault.severity(),
          Printable.of(at.source()),
          at.line(),
          at.column(),
          Printable.of(fault.message().toString()));
    }
  }

  private static Result here(ConfigFiles files) {
    try {
      return withLockout(ConfigCheck.of(files.next()));
    } catch (ConfigException e) {
      return new Result(
          faults(BLOCKS_START, e.problems()).toList(),
          Optional.empty(),
          files.glance().node().data());
    }
  }

  private static Result withLockout(ConfigReport report) {
    AgentConfig config = report.loaded().config();
    Path state = config.node().data();
    List<ConfigFault> faults = new ArrayList<>(report.faults());
    faults(WARNING, report.loaded().notes()).forEach(faults::add);
    Optional<Message> lockout = Optional.empty();
    try {
      if (report.blockers().isEmpty()) {
        lockout = config.auth().lockouts(state.resolve("auth"));
      }
    } catch (AuthException e) {
      Message why = Message.of("config-lockouts-unchecked", Message.from(e));
      report
          .loaded()
          .written("auth.ldap")
          .ifPresent(at -> faults.add(new ConfigFault(WARNING, at, why)));
    }
    return new Result(List.copyOf(faults), lockout.map(Message::toString), state);
  }

  private static Stream<ConfigFault> faults(ConfigFault.Severity severity, List<Problem> problems) {
    return problems.stream()
        .map(it -> new ConfigFault(severity, it.origin(), Message.uncoded(it.message())));
  }
}
