package community.cloudy.containers.stores;

import community.cloudy.base.Deadline;
import community.cloudy.containers.process.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gets the newest files of a repository by the program {@code git}, without its past and without
 * pictures: so a store of hundreds of megabytes is a matter of seconds. Git asks the one address it
 * is given and follows no redirect.
 */
final class GitClone {
  // Git itself ends a transfer that makes no progress; this is for a git that hangs.
  private static final Duration PATIENCE = Duration.ofDays(1);
  private static final List<Path> PLACES = List.of(Path.of("/usr/bin/git"));
  // As Unpacking has it; the last line that fits counts.
  private static final List<String> WANTED =
      List.of(
          "/*", "!*.gif", "!*.ico", "!*.jpeg", "!*.jpg", "!*.mov", "!*.mp4", "!*.pdf", "!*.png",
          "!*.psd", "!*.svg", "!*.webm", "!*.webp", "icon*", "logo*");

  private final Map<String, String> environment;

  private GitClone(Path folder, URI address, InetAddress host) {
    boolean secure = address.getScheme().equals("https");
    int port = address.getPort() >= 0 ? address.getPort() : secure ? 443 : 80;
    List<String[]> settings =
        List.of(
            new String[] {"http.followRedirects", "false"},
            new String[] {
              "http.curloptResolve",
              "%s:%d:%s".formatted(address.getHost(), port, host.getHostAddress())
            },
            new String[] {"http.lowSpeedLimit", "1000"},
            new String[] {"http.lowSpeedTime", Long.toString(Deadline.STALL.toSeconds())},
            new String[] {"core.symlinks", "false"},
            new String[] {"core.hooksPath", "/dev/null"});
    environment = new HashMap<>();
    environment.put("PATH", "/usr/bin:/bin");
    environment.put("HOME", folder.toString());
    environment.put("LC_ALL", "C");
    environment.put("GIT_TERMINAL_PROMPT", "0");
    environment.put("GIT_ALLOW_PROTOCOL", "http:https");
    environment.put("GIT_CONFIG_COUNT", Integer.toString(settings.size()));
    for (int i = 0; i < settings.size(); i++) {
      environment.put("GIT_CONFIG_KEY_" + i, settings.get(i)[0]);
      environment.put("GIT_CONFIG_VALUE_" + i, settings.get(i)[1]);
    }
  }

  /** Tells whether this node has the program. */
  static boolean isThere() {
    return PLACES.stream().anyMatch(Files::isExecutable);
  }

  /**
   * Writes the files of a repository beneath {@code folder}, and returns the commit they are of.
   *
   * @param branch empty for the main one
   * @param host the address to ask
   * @throws IOException if there is no such repository, or it cannot be read; the message says why
   */
  static String of(String address, String branch, InetAddress host, Path folder)
      throws IOException {
    GitClone git = new GitClone(folder, URI.create(address), host);
    List<String> clone =
        new ArrayList<>(
            List.of("clone", "-q", "--depth", "1", "--no-checkout", "--filter=blob:none"));
    if (!branch.isEmpty()) {
      clone.addAll(List.of("--branch", branch));
    }
    clone.addAll(List.of("--", address, "files"));
    git.run(folder, clone);
    Path files = folder.resolve("files");
    List<String> choose = new ArrayList<>(List.of("sparse-checkout", "set", "--no-cone"));
    choose.addAll(WANTED);
    git.run(files, choose);
    git.run(files, List.of("checkout", "-q"));
    return git.run(files, List.of("rev-parse", "HEAD"));
  }

  /** Returns the newest commit of a repository; all else is as above. */
  static String newest(String address, String branch, InetAddress host, Path folder)
      throws IOException {
    GitClone git = new GitClone(folder, URI.create(address), host);
    String ref = branch.isEmpty() ? "HEAD" : "refs/heads/" + branch;
    return git.run(folder, List.of("ls-remote", "--", address, ref)).split("\\s", 2)[0];
  }

  private String run(Path where, List<String> arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of("git"));
    all.addAll(arguments);
    Command.Result result = Command.run(all, environment, where, PATIENCE, 4096);
    if (!result.succeeded()) {
      throw new IOException("git says: " + AppDraft.clean(result.errors(), 300, false));
    }
    return result.output().strip();
  }
}
