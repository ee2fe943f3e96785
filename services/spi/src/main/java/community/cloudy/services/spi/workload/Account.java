package community.cloudy.services.spi.workload;

import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user of the system.
 *
 * @param name in /etc/passwd
 * @param group the number of the first group
 */
public record Account(String name, String group) {
  private static final Path PASSWD = Path.of("/etc/passwd");
  private static final int GROUP = 3;
  private static final long CHOWN_SETGID_SETUID = 1 | 1 << 6 | 1 << 7;
  private static final boolean CAN_SWITCH = canSwitch();

  /**
   * Finds a user.
   *
   * @throws ServiceException if there is none of that name
   */
  public static Account of(String name) {
    try (Stream<String> lines = Files.lines(PASSWD, StandardCharsets.UTF_8)) {
      return lines
          .map(line -> line.split(":", -1))
          .filter(fields -> fields.length > GROUP && fields[0].equals(name))
          .findFirst()
          .map(fields -> new Account(name, fields[GROUP]))
          .orElseThrow(() -> new ServiceException(Code.MISSING, Message.of("user-not-here", name)));
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.of("not-read", PASSWD, e.toString()), e);
    }
  }

  /**
   * Returns the user of a setting, if the agent can give programs and files to another user. The
   * packaged unit forbids that, because the right is as good as root's.
   */
  public static Optional<String> ifPossible(Optional<String> user) {
    return user.filter(any -> CAN_SWITCH);
  }

  /** Returns a warning if a module's programs run as the agent's user instead of {@code user}. */
  public static Optional<Issue> issue(String module, Optional<String> user, Instant now) {
    String own = System.getProperty("user.name");
    return user.filter(name -> !CAN_SWITCH && !name.equals(own))
        .map(name -> Issue.warning("config " + module, Message.of("user-not-used", own, name), now))
        .map(issue -> issue.withFix(Message.of("user-not-used-fix", module)));
  }

  /** Takes the lines of {@code /proc/self/status}. */
  static boolean canSwitch(Stream<String> status) {
    return status
        .filter(line -> line.startsWith("CapEff:"))
        .map(line -> Long.parseUnsignedLong(line.substring("CapEff:".length()).strip(), 16))
        .anyMatch(held -> (held & CHOWN_SETGID_SETUID) == CHOWN_SETGID_SETUID);
  }

  private static boolean canSwitch() {
    try {
      return canSwitch(Files.readAllLines(Path.of("/proc/self/status")).stream());
    } catch (IOException e) {
      return true;
    }
  }

  /** Returns what before a command gives it this user's rights, and no way to more. */
  public List<String> prefix(List<String> capabilities) {
    List<String> prefix = new ArrayList<>(List.of("setpriv", "--reuid", name, "--regid", group));
    prefix.addAll(List.of("--init-groups", "--no-new-privs"));
    if (!capabilities.isEmpty()) {
      String kept = capabilities.stream().map(c -> "+" + c).collect(Collectors.joining(","));
      prefix.addAll(List.of("--inh-caps", kept, "--ambient-caps", kept));
    }
    prefix.add("--");
    return prefix;
  }
}
