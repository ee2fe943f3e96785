package community.cloudy.containers.stacks;

import community.cloudy.containers.policy.Decision;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges Compose files without an engine: {@code JudgedFolders FOLDER}, which has a folder for
 * each. Tells which are accepted at once, which after one decision of an admin, and why others are
 * not.
 */
final class JudgedFolders {
  private JudgedFolders() {}

  public static void main(String[] arguments) throws IOException {
    Map<String, Integer> counts = new TreeMap<>();
    try (Stream<Path> folders = Files.list(Path.of(arguments[0]))) {
      for (Path folder : folders.filter(Files::isDirectory).sorted().toList()) {
        String verdict = verdict(folder);
        counts.merge(verdict.split(":", 2)[0], 1, Integer::sum);
        System.out.println(folder.getFileName() + ": " + verdict);
      }
    }
    System.out.println(counts);
  }

  private static String verdict(Path folder) throws IOException {
    Path root = Files.createTempDirectory("judged");
    try {
      Resolver.Resolved resolved = RealCompose.in(root).resolve(Exceptions.NONE, texts(folder));
      List<Refusal> refusals = resolved.refusals();
      Decision decision = Decision.of(refusals);
      String notes = resolved.notes().stream().map(n -> "\n    " + n).collect(Collectors.joining());
      if (refusals.isEmpty()) {
        return "accepted" + notes;
      }
      return (decision.rest().isEmpty() ? "one decision: " : "refused: ")
          + decision.grants()
          + decision.rest().stream().map(r -> "\n    " + r).collect(Collectors.joining())
          + notes;
    } catch (PolicyException | StackException e) {
      return "refused: " + e.getMessage();
    } finally {
      new StackFolder(root).delete();
    }
  }

  private static Map<String, String> texts(Path folder) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        texts.put(folder.relativize(file).toString(), Files.readString(file));
      }
    }
    return texts;
  }
}
