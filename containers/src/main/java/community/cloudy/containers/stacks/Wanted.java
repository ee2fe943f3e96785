package community.cloudy.containers.stacks;

import community.cloudy.containers.policy.Grant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What somebody wants of a stack.
 *
 * @param files those it is made of
 * @param variables set in its {@code .env}, beside what that says
 * @param allow what an admin allows it in the same step
 * @param swarm whether the Swarm is to run it that this node manages; counts for a new one alone
 * @param upload the SHA-256 of what a new one's folder begins with, which {@link Uploads} has
 * @param composeFiles those to merge, in order, as with {@code -f}; if empty, a new stack has those
 *     that Compose would find, and another keeps its own
 * @param force whether an update overwrites files that both sides have changed, and stays if its
 *     new image starts without the old data
 */
public record Wanted(
    StackFiles files,
    Map<String, String> variables,
    List<Grant> allow,
    boolean swarm,
    Optional<String> upload,
    List<String> composeFiles,
    boolean force) {
  /** Copies what could change. */
  public Wanted {
    variables = Map.copyOf(variables);
    allow = List.copyOf(allow);
    composeFiles = List.copyOf(composeFiles);
    composeFiles.forEach(StackFiles::checkPath);
  }

  /** Returns what is wanted without force. */
  public Wanted(
      StackFiles files,
      Map<String, String> variables,
      List<Grant> allow,
      boolean swarm,
      Optional<String> upload,
      List<String> composeFiles) {
    this(files, variables, allow, swarm, upload, composeFiles, false);
  }

  public Wanted forced(boolean wanted) {
    return new Wanted(files, variables, allow, swarm, upload, composeFiles, wanted);
  }

  /** Returns what is wanted without a choice of Compose files. */
  public Wanted(
      StackFiles files,
      Map<String, String> variables,
      List<Grant> allow,
      boolean swarm,
      Optional<String> upload) {
    this(files, variables, allow, swarm, upload, List.of());
  }

  /** Returns what is wanted of a stack without an upload. */
  public Wanted(StackFiles files, Map<String, String> variables, List<Grant> allow, boolean swarm) {
    this(files, variables, allow, swarm, Optional.empty());
  }

  /** Returns what is wanted of a stack of this node alone. */
  public Wanted(StackFiles files, Map<String, String> variables, List<Grant> allow) {
    this(files, variables, allow, false);
  }

  /** Returns what is wanted of nothing but files. */
  public static Wanted of(StackFiles files) {
    return new Wanted(files, Map.of(), List.of());
  }
}
