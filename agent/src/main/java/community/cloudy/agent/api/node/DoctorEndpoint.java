package community.cloudy.agent.api.node;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.health.Diagnosis;
import community.cloudy.agent.health.Doctor;
import community.cloudy.agent.health.Finding;
import community.cloudy.agent.health.Issues;
import community.cloudy.auth.Role;
import community.cloudy.base.Message;
import community.cloudy.containers.FileTrouble;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Tells what the doctor finds. */
final class DoctorEndpoint {
  /** What viewers can read elsewhere too, besides the issues of modules. */
  private static final Set<Diagnosis> FOR_VIEWERS =
      Set.of(
          Diagnosis.SERVICE_ILL,
          Diagnosis.SERVICE_OUT_OF_REACH,
          Diagnosis.STACK_ILL,
          Diagnosis.STACK_DOWN,
          Diagnosis.STACK_PROBLEM,
          Diagnosis.STACKS_UNKNOWN,
          Diagnosis.BACKUP_MISSED);

  private final Issues issues;
  private final Doctor doctor;
  private final SupportBundle bundle;
  private final Blocking blocking;

  DoctorEndpoint(Node node, Issues issues, Blocking blocking) {
    this.issues = issues;
    doctor = new Doctor(node);
    bundle = new SupportBundle(node);
    this.blocking = blocking;
  }

  @Doc(name = "Doctor")
  record Findings(List<DoctorCheck> checks) {}

  record DoctorCheck(
      String name,
      Diagnosis.State state,
      String evidence,
      @Doc("What to do; empty if nothing is wrong.") String remedy,
      @Doc("What it says, for who says it in another language.") String code,
      @Doc("What was seen, by the names of its places in those words.") @Sentence
          Map<String, Message> seen,
      @Doc("When the evidence was observed; only of an issue, which fails or warns.")
          Optional<Instant> observed) {
    static DoctorCheck of(Finding finding) {
      Diagnosis diagnosis = finding.diagnosis();
      Map<String, Message> seen = new TreeMap<>();
      finding.seen().forEach((name, text) -> seen.put(name, Message.uncoded(text)));
      if (finding.issue().isEmpty()) {
        return new DoctorCheck(
            finding.name(),
            diagnosis.state(),
            diagnosis.evidence(finding.seen()),
            diagnosis.remedy(finding.seen()),
            diagnosis.code(),
            seen,
            Optional.empty());
      }
      Issue issue = finding.issue().get();
      Message fix = issue.fix().orElse(Message.EMPTY);
      if (finding.isReported()) {
        seen.putAll(Map.of("evidence", issue.evidence(), "fix", fix));
      }
      return new DoctorCheck(
          issue.subject(),
          diagnosis.state(),
          issue.evidence().toString(),
          fix.toString(),
          issue.code(),
          seen,
          Optional.of(issue.observed()));
    }

    static DoctorCheck forViewers(Finding finding) {
      DoctorCheck all = of(finding);
      return FOR_VIEWERS.contains(finding.diagnosis()) || finding.seen().containsKey("module")
          ? all
          : new DoctorCheck(all.name, all.state, "", "", all.code, Map.of(), all.observed);
    }
  }

  record IssueList(List<DoctorCheck> issues) {}

  CompletableFuture<Reply> issues(Call call) {
    boolean isOperator =
        call.caller().person().filter(it -> it.role().includes(Role.OPERATOR)).isPresent();
    return blocking.run(
        () ->
            Reply.json(
                new IssueList(
                    issues.recent().findings().stream()
                        .filter(it -> it.issue().isPresent())
                        .map(isOperator ? DoctorCheck::of : DoctorCheck::forViewers)
                        .toList())));
  }

  CompletableFuture<Reply> answer(Call call) {
    return blocking.run(() -> Reply.json(new Findings(list(issues.fresh().findings()))));
  }

  CompletableFuture<Reply> closeSecrets(Call call) {
    call.body().end();
    return blocking.run(
        () -> {
          try {
            doctor.closeSecrets();
          } catch (IOException e) {
            throw new ApiException(
                ProblemCode.CONFLICT,
                Message.of("permissions-not-changed", FileTrouble.message(e)));
          }
          return Reply.json(new Findings(list(issues.fresh().findings())));
        });
  }

  CompletableFuture<Reply> bundle(Call call) {
    return blocking.run(() -> Reply.json(bundle.make(issues.fresh())));
  }

  static List<DoctorCheck> list(List<Finding> findings) {
    return findings.stream().map(DoctorCheck::of).toList();
  }
}
