package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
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
  private final Blocking blocking;

  LdapEndpoint(Optional<Directory> directory, Blocking blocking) {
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
    return blocking.run(() -> answer(asked.test(wanted.user(), wanted.password())));
  }

  private static Reply answer(List<LdapStep> steps) {
    boolean ok = !steps.isEmpty() && steps.stream().allMatch(LdapStep::ok);
    return Reply.json(new LdapSteps(ok, steps.stream().map(LdapStepJson::of).toList()));
  }
}
