package community.cloudy.agent.validation;

import community.cloudy.containers.process.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What systemd knows of the packaged service. */
public final class ServiceUnit {
  static final String NAME = "cloudy.service";
  static final Map<String, String> ENVIRONMENT =
      Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C.UTF-8");

  /** The settings that decide which files and ports the agent can use. */
  private static final Pattern ACCESS =
      Pattern.compile(
          "(User|Group|SupplementaryGroups|AmbientCapabilities|ProtectSystem|ProtectHome|PrivateDevices|TemporaryFileSystem|\\w+Paths|\\w+Credential(?:Encrypted)?)\\s*=\\s*(.*)");

  private ServiceUnit() {}

  /**
   * Tells whether somebody has asked for this start: it is neither part of the boot nor automatic.
   */
  public static boolean isStartedByHand() {
    return output("systemctl", "show", "-P", "NRestarts", NAME).equals("0")
        && Set.of("running", "degraded").contains(output("systemctl", "show", "-P", "SystemState"));
  }

  /** Tells whether there is such a group, and the service's process was started without it. */
  public static boolean lacksGroup(String name) {
    String[] group = output("getent", "group", name).split(":", -1);
    String status = "/proc/" + output("systemctl", "show", "-P", "MainPID", NAME) + "/status";
    return group.length > 2
        && !List.of(output("grep", "^Groups:", status).split("\\s+")).contains(group[2]);
  }

  /**
   * Returns the start of a command that runs with the service's user, sandbox and credentials;
   * empty without the service.
   */
  static List<String> launcher() {
    List<String> properties = properties(output("systemctl", "cat", NAME));
    if (properties.isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            Stream.of(
                "systemd-run",
                "--quiet",
                "--wait",
                "--pipe",
                "--collect",
                "--unit=cloudy-check-" + ProcessHandle.current().pid(),
                "--setenv=LC_ALL=C.UTF-8",
                // Not by RuntimeDirectory= and StateDirectory=, which would change the running
                // agent's folders.
                "--property=ReadWritePaths=-/var/lib/cloudy -/run/cloudy"),
            properties.stream())
        .toList();
  }

  private static List<String> properties(String unit) {
    return unit.replace("\\\n", " ")
        .lines()
        .map(line -> ACCESS.matcher(line.strip()))
        .filter(Matcher::matches)
        .map(it -> "--property=" + it.group(1) + "=" + it.group(2).replace("%%", "%"))
        .toList();
  }

  /** Returns what a system tool prints; empty if it fails. */
  public static String output(String... argv) {
    try {
      Command.Result result =
          Command.run(List.of(argv), ENVIRONMENT, Path.of("/"), Duration.ofSeconds(30), 1 << 20);
      return result.succeeded() ? result.output().strip() : "";
    } catch (IOException e) {
      return "";
    }
  }
}
