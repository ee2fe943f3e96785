package community.cloudy.agent.validation;

import static community.cloudy.agent.validation.ConfigFault.Severity.BLOCKS_START;
import static community.cloudy.agent.validation.ConfigFault.Severity.WARNING;

import community.cloudy.agent.config.ConfigException;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.SystemdCredentials;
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
import java.util.stream.Stream;

/**
 * Runs {@link ConfigCheck} for a command. Root can read everything, so for root it runs in a second
 * process with the agent's rights.
 */
public final class AgentUserCheck {
  private static final Path MAIN = Path.of("/etc/cloudy/cloudy.yaml");
  private static final Path STATE = Path.of("/var/lib/cloudy");

  /** From here on, exit codes are systemd's own: see systemd.exec(5). */
  private static final int SYSTEMD_FAILURES = 200;

  private AgentUserCheck() {}

  /** Returns all faults, with errors of syntax and the keys that other files outrank. */
  public static List<ConfigFault> of(ConfigFiles files) {
    if (!"root".equals(System.getProperty("user.name"))
        || (files.file().isPresent() && !Files.isRegularFile(files.main()))) {
      return here(files);
    }
    try {
      Path state = files.glance().node().data();
      boolean isInstalled = files.main().toAbsolutePath().normalize().equals(MAIN);
      boolean isDraft =
          !isInstalled
              && state.equals(STATE)
              && Files.exists(MAIN)
              && !Files.exists(files.main().resolveSibling("conf.d"));
      List<String> unit = isInstalled || isDraft ? ServiceUnit.launcher() : List.of();
      Optional<List<ConfigFault>> found =
          unit.isEmpty()
              ? Optional.empty()
              : isDraft ? ofDraft(unit, files) : run(unit, files, files.main());
      return found.isPresent() ? found.get() : asOwner(state, files);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The agent's user cannot read a draft such as Ansible's, so a copy is mounted over the main
   * file.
   */
  private static Optional<List<ConfigFault>> ofDraft(List<String> unit, ConfigFiles files)
      throws IOException {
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

  /** Without systemd or D-Bus, the agent's user is known by its state folder. */
  private static List<ConfigFault> asOwner(Path state, ConfigFiles files) throws IOException {
    String owner = Files.isDirectory(state) ? Files.getOwner(state).getName() : "root";
    if (owner.equals("root")) {
      return here(files);
    }
    boolean needsRoot = files.glance().secretFiles().anyMatch(SystemdCredentials::manages);
    Optional<List<ConfigFault>> found =
        needsRoot ? Optional.empty() : run(List.of("runuser", "-u", owner), files, files.main());
    return found.orElseGet(
        () ->
            Stream.concat(
                    here(files).stream(),
                    Stream.of(
                        new ConfigFault(
                            WARNING,
                            Origin.whole(files.main().toString()),
                            Message.of("config-checked-as-root"))))
                .toList());
  }

  private static Optional<List<ConfigFault>> run(
      List<String> launcher, ConfigFiles files, Path shown) throws IOException {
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
          List.of(
              new ConfigFault(
                  BLOCKS_START,
                  Origin.whole(ServiceUnit.NAME),
                  Message.of("config-unit-unusable", result.exit()))));
    }
    return Optional.of(result)
        .filter(Command.Result::succeeded)
        .map(
            it ->
                it.output()
                    .lines()
                    .map(line -> line.split("\t", 5))
                    .filter(row -> row.length == 5)
                    .map(
                        row ->
                            new ConfigFault(
                                ConfigFault.Severity.valueOf(row[0]),
                                new Origin(
                                    row[1].equals(main) ? shown.toString() : row[1],
                                    Integer.parseInt(row[2]),
                                    Integer.parseInt(row[3])),
                                Message.uncoded(row[4])))
                    .toList());
  }

  /** The second process: takes the file and the overrides, and prints a line for each fault. */
  public static void main(String[] args) {
    ConfigFiles files =
        new ConfigFiles(
            Optional.of(args[0]).filter(it -> !it.isEmpty()).map(Path::of),
            List.of(args).subList(1, args.length));
    for (ConfigFault fault : here(files)) {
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

  private static List<ConfigFault> here(ConfigFiles files) {
    try {
      ConfigReport report = ConfigCheck.of(files.next());
      return Stream.concat(report.faults().stream(), faults(WARNING, report.loaded().notes()))
          .toList();
    } catch (ConfigException e) {
      return faults(BLOCKS_START, e.problems()).toList();
    }
  }

  private static Stream<ConfigFault> faults(ConfigFault.Severity severity, List<Problem> problems) {
    return problems.stream()
        .map(it -> new ConfigFault(severity, it.origin(), Message.uncoded(it.message())));
  }
}
