package community.cloudy.containers.restic;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads why restic failed.
 *
 * @param errors what it wrote to standard error
 */
public record ResticFailure(String errors) {
  private static final Pattern LACK =
      Pattern.compile(
          "pack [0-9a-f]{64}: does not exist"
              + "|blob <data/[0-9a-f]+> not found"
              + "|not found in (?:index|repository)");
  private static final Pattern DAMAGE =
      Pattern.compile(
          "ciphertext verification failed|(?:wrong|invalid) data returned|hash does not match");
  private static final Pattern TRACE =
      Pattern.compile("(?:github\\.com|golang\\.org|runtime|main)[./]\\S+|goroutine [0-9]+ .*");
  private static final String FATAL = "Fatal: ";

  /** Returns the line that says most. */
  public String reason() {
    List<String> lines =
        errors
            .lines()
            .map(line -> line.replaceAll("\\p{Cntrl}", " ").strip())
            // The local URL of a neighbour's store is secret, and means nothing to people.
            .map(
                line ->
                    line.replaceAll("(?:rest:)?http://127\\S+?/[0-9a-f]{32}/[0-9]+/", "the store "))
            // Of a Go stack trace only the lines before it say something.
            .takeWhile(line -> !TRACE.matcher(line).matches())
            .filter(line -> line.contains(" "))
            .toList();
    return lines.stream()
        .filter(line -> line.startsWith(FATAL))
        .findFirst()
        .map(line -> line.substring(FATAL.length()))
        .orElse(lines.isEmpty() ? "restic failed" : lines.get(lines.size() - 1));
  }

  /** Tells whether the password does not open the repository. */
  public boolean isWrongPassword() {
    return errors.contains(FATAL + "wrong password");
  }

  /** Tells whether the repository lacks a file or a blob. */
  public boolean lacksData() {
    return LACK.matcher(errors).find();
  }

  /** Tells whether something arrived whole, and is not what was stored. */
  public boolean foundDamage() {
    return DAMAGE.matcher(errors).find();
  }

  /** Tells whether it had trouble with this pack file, for whatever reason. */
  public boolean mentions(String pack) {
    return errors.contains(pack) || errors.contains("<data/" + pack.substring(0, 10) + ">");
  }
}
