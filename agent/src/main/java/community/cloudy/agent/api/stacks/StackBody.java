package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Body;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.auth.Role;
import community.cloudy.base.Message;
import community.cloudy.containers.apps.StackCreation;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Wanted;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a request wants of a stack: files, variables, and what an admin allows with them. */
record StackBody(
    @Doc(
            value =
                "Texts by their path in the stack's folder: compose.yaml, .env,"
                    + " secrets/password, and so on. If omitted, an existing stack keeps its"
                    + " files.",
            max = 64)
        Map<String, Bytes> files,
    @Doc(value = "Binary files, by path.", max = 64, base64 = true) Map<String, Bytes> filesBase64,
    @Doc(
            value = "Variables that the files refer to; they are written to the stack's .env.",
            max = 200)
        Map<String, String> variables,
    @Doc(
            value =
                "The Compose files to merge, in order, as with -f. Without it, a new stack has those"
                    + " that Compose would find among its files, and another keeps its own.",
            max = 48)
        List<String> composeFiles,
    @Doc(value = ALLOW, max = 64) List<Grant> allow,
    @Doc(
            "Whether it runs on all nodes of the Swarm that this one manages; ignored for"
                + " an existing stack.")
        boolean swarm) {
  static final String TAKE_OVER =
      "Whether a tenant's backup becomes a stack of the node's own, without a tenant's limits. Only for admins.";
  static final String ALLOW =
      "Exceptions that an admin grants in the same step, such as cap:NET_ADMIN. They stay only if"
          + " the policy then allows the whole.";
  static final String REUSE =
      "Whether it may get the data and the access rule that a removed stack of its name has left; else that is the problem kept-data.";
  static final String FORCE =
      "Whether files that were also changed on the node are overwritten, and a new image may start"
          + " on a new volume without its old data.";
  static final String BACKUP =
      "Whether its data are saved before, as containers.backups.before_update says; what cannot be"
          + " saved is not changed.";

  /** Returns it, which must have files. */
  Wanted whole(Caller caller, Optional<String> upload) {
    if (files.isEmpty() && filesBase64.isEmpty() && composeFiles.isEmpty()) {
      throw Body.refusal("files", Message.of("must-hold-file", StackFiles.COMPOSE));
    }
    return new Wanted(content(), variables, allowed(allow, caller), swarm, upload, composeFiles);
  }

  /** Returns it for a stack that keeps its files if there are none. */
  Wanted change(Caller caller) {
    return new Wanted(
        content(), variables, allowed(allow, caller), false, Optional.empty(), composeFiles);
  }

  private StackFiles content() {
    TreeMap<String, byte[]> content = new TreeMap<>();
    files.forEach((path, text) -> content.put(path, text.array()));
    filesBase64.forEach((path, bytes) -> content.put(path, bytes.array()));
    return new StackFiles(content);
  }

  /** Returns what is to be allowed; only an admin may. */
  static List<Grant> allowed(List<Grant> allow, Caller caller) {
    if (!allow.isEmpty() && !caller.known().role().includes(Role.ADMIN)) {
      throw new ApiException(ProblemCode.FORBIDDEN, Message.of("only-admins-allow-more"));
    }
    return allow;
  }

  /** Refuses a new stack that would inherit from a removed one unasked. */
  static void requireUnused(ContainerHost host, String name, boolean reuse) {
    if (!reuse
        && new StackCreation(host.stacks(), host.engine(), host.apps().door()).inherits(name)) {
      throw new ApiException(ProblemCode.KEPT_DATA, Message.of("stack-name-has-leftovers", name));
    }
  }

  /** Returns whether a tenant's backup is taken over, which only an admin may ask for. */
  static boolean takesOver(boolean asked, Caller caller) {
    if (asked && !caller.known().role().includes(Role.ADMIN)) {
      throw new ApiException(ProblemCode.FORBIDDEN, Message.of("only-admins-take-over"));
    }
    return asked;
  }
}
