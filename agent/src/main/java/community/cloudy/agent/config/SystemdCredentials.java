package community.cloudy.agent.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Finds the files that systemd's {@code LoadCredential=} gives to the service. */
public final class SystemdCredentials {
  static final String STORE = "/etc/credstore";
  private static final String OF_SERVICE = "/run/credentials/cloudy.service";
  private static final String VARIABLE = "CREDENTIALS_DIRECTORY";

  private SystemdCredentials() {}

  /** Returns the file that a configured path means; most mean themselves. */
  static Path resolve(String path, Map<String, String> environment) {
    for (String folder : List.of("${" + VARIABLE + "}", "$" + VARIABLE, OF_SERVICE)) {
      if (path.startsWith(folder + "/")) {
        return find(path.substring(folder.length() + 1), environment);
      }
    }
    return Path.of(path);
  }

  /** Commands such as {@code backup node} read the configuration outside the service. */
  private static Path find(String name, Map<String, String> environment) {
    Path loaded = Path.of(environment.getOrDefault(VARIABLE, OF_SERVICE), name);
    Path stored = Path.of(STORE, name);
    return Files.exists(loaded) || !Files.exists(stored) ? loaded : stored;
  }

  /** Tells whether systemd manages that file, and with it who may read it. */
  public static boolean manages(Path file) {
    return file.startsWith("/run/credentials");
  }
}
