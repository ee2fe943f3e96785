package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.compose.Variable;
import community.cloudy.containers.policy.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a stack's files come to on this node, before anything is done.
 *
 * @param refusals why they are not allowed; none if they are
 * @param variables those that the files refer to
 * @param notes what will be otherwise than the files say, a sentence each
 * @param notPrivate why the stack could not be private
 * @param hasSite whether the reverse proxy would serve it as a private stack
 * @param conflicts the files that both the upload and the node have changed
 */
public record Plan(
    List<Refusal> refusals,
    List<Variable> variables,
    List<String> notes,
    Optional<Message> notPrivate,
    boolean hasSite,
    List<String> conflicts) {
  /** Copies the lists. */
  public Plan {
    refusals = List.copyOf(refusals);
    variables = List.copyOf(variables);
    notes = List.copyOf(notes);
    conflicts = List.copyOf(conflicts);
  }

  /** Returns it with what an update does to the present files. */
  Plan ofUpdate(List<Message> changes, List<String> changedByBoth) {
    List<String> all =
        Stream.concat(notes.stream(), changes.stream().map(Message::toString)).toList();
    return new Plan(refusals, variables, all, notPrivate, hasSite, changedByBoth);
  }
}
