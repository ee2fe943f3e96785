package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.auth.Account;
import community.cloudy.auth.AccountNames;
import community.cloudy.auth.Secret;
import community.cloudy.auth.ldap.Directory;
import community.cloudy.auth.ldap.LdapStep;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks the directory for somebody, and tells each step. */
final class LdapEndpoint {
  private final Optional<Directory> directory;
  private final AccountNames accounts;
  private final Blocking blocking;

  LdapEndpoint(Optional<Directory> directory, AccountNames accounts, Blocking blocking) {
    this.accounts = accounts;
    this.directory = directory;
    this.blocking = blocking;
  }

  record LdapTest(String user, @Doc("Tried once, if given.") Optional<Secret> password) {}

  record LdapSteps(@Doc("Whether every step succeeded.") boolean ok, List<LdapStepJson> steps) {}

  record LdapStepJson(
      String server, LdapStep.Kind step, boolean ok, long tookMs, String detail, String remedy) {
    static LdapStepJson of(LdapStep step) {
      return new LdapStepJson(
          step.server(),
          step.kind(),
          step.ok(),
          step.took().toMillis(),
          step.detail(),
          step.remedy());
    }
  }

  CompletableFuture<Reply> test(Call call) {
    LdapTest wanted = call.body().as(LdapTest.class);
    Directory asked =
        directory.orElseThrow(
            () -> new ApiException(ProblemCode.NOT_FOUND, Message.of("directory-not-configured")));
    return blocking.run(
        () ->
            answer(
                asked.test(wanted.user(), wanted.password()).stream()
                    .map(it -> withGrant(it, wanted.user()))
                    .toList()));
  }

  /** The directory knows nothing of a role that was given by name. */
  private LdapStep withGrant(LdapStep step, String user) {
    return accounts
        .inDirectory(user)
        .flatMap(Account::granted)
        .filter(any -> step.kind() == LdapStep.Kind.ROLE)
        .map(
            role ->
                new LdapStep(
                    step.server(),
                    step.kind(),
                    true,
                    step.took(),
                    role.word() + " by name; by groups: " + step.detail(),
                    ""))
        .orElse(step);
  }

  private static Reply answer(List<LdapStep> steps) {
    boolean ok = !steps.isEmpty() && steps.stream().allMatch(LdapStep::ok);
    return Reply.json(new LdapSteps(ok, steps.stream().map(LdapStepJson::of).toList()));
  }
}
