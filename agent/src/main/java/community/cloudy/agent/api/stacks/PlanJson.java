package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.containers.RefusalJson;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.compose.Variable;
import community.cloudy.containers.policy.Decision;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Plan;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Sentence;
import java.util.List;
import java.util.Optional;

/** Whether files are allowed, and what has to be said yes to or filled in for that. */
@Doc(name = "Refusals")
record PlanJson(
    boolean allowed,
    List<RefusalJson> refusals,
    @Doc("The policy exceptions that an admin can grant together.") List<StackAsk> asks,
    @Doc("Those that the files refer to.") List<StackVariable> variables,
    @Doc("How the stack will differ from its files, one sentence each.") @Sentence
        List<String> notes,
    @Doc("Why it could not be private, if so.") @Sentence Optional<Message> notPrivate,
    @Doc("Whether it has a web port, for which a private stack needs the reverse proxy.")
        boolean hasSite,
    @Doc("The files that were changed both in the request and on the node.")
        List<String> conflicts) {
  static PlanJson of(Plan plan) {
    return new PlanJson(
        plan.refusals().isEmpty(),
        plan.refusals().stream().map(RefusalJson::of).toList(),
        StackAsk.of(Decision.of(plan.refusals()).grants()),
        plan.variables().stream().map(StackVariable::of).toList(),
        plan.notes().stream().map(Printable::of).toList(),
        plan.notPrivate(),
        plan.hasSite(),
        plan.conflicts());
  }

  /** What an admin would allow with an exception. */
  record StackAsk(String exception, @Doc("What the stack could do then.") String allows) {
    static List<StackAsk> of(List<Grant> grants) {
      return grants.stream()
          .map(grant -> new StackAsk(Printable.of(grant.toString()), Printable.of(grant.allows())))
          .toList();
    }
  }

  record StackVariable(
      String name,
      @Doc("Whether it is set, has a default in the file, is a generated password, or must be set.")
          Variable.State state,
      @Doc(name = "default") String standard,
      @Doc("Its description in the file; usually empty.") String purpose) {
    static StackVariable of(Variable variable) {
      return new StackVariable(
          variable.name(),
          variable.state(),
          Printable.of(variable.standard()),
          Printable.of(variable.purpose()));
    }
  }
}
