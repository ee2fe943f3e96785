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
import community.cloudy.agent.health.HealthReport;
import community.cloudy.agent.health.Issues;
import community.cloudy.agent.text.Subjects;
import community.cloudy.auth.Role;
import community.cloudy.base.Message;
import community.cloudy.containers.FileTrouble;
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
          Diagnosis.DATA_DISK_MISSING,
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
      @Doc("Its display name.") @Sentence Message title,
      Finding.State state,
      @Sentence Message evidence,
      @Doc("What to do; empty if nothing is wrong.") @Sentence Message remedy,
      @Doc("The message code, for translation.") String code,
      @Doc("The values for the message's placeholders, by name.") @Sentence
          Map<String, Message> seen,
      @Doc("When the evidence was observed; only of an issue, which fails or warns.")
          Optional<Instant> observed) {
    static DoctorCheck of(Finding finding, Instant checked) {
      Map<String, Message> seen = new TreeMap<>();
      finding.seen().forEach((name, text) -> seen.put(name, Message.uncoded(text)));
      return new DoctorCheck(
          finding.name(),
          Subjects.title(finding.name()),
          finding.state(),
          finding.evidence(),
          finding.fix(),
          finding.code(),
          seen,
          Optional.of(finding.observed().orElse(checked)).filter(any -> finding.isIssue()));
    }

    static DoctorCheck forViewers(Finding finding, Instant checked) {
      DoctorCheck all = of(finding, checked);
      return FOR_VIEWERS.stream().anyMatch(finding::is) || finding.seen().containsKey("module")
          ? all
          : new DoctorCheck(
              all.name,
              all.title,
              all.state,
              Message.EMPTY,
              Message.EMPTY,
              all.code,
              Map.of(),
              all.observed);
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
                    issues
                        .recent()
                        .map(isOperator ? DoctorCheck::of : DoctorCheck::forViewers)
                        .stream()
                        .filter(it -> it.observed().isPresent())
                        .toList())));
  }

  CompletableFuture<Reply> answer(Call call) {
    return blocking.run(() -> Reply.json(new Findings(list(issues.fresh()))));
  }

  record SubjectList(List<SubjectResult> subjects) {}

  record SubjectResult(
      String name,
      Finding.State state,
      @Sentence Message evidence,
      String code,
      @Doc("When it was last probed; for a backup, when the newest was made.")
          Optional<Instant> observed) {
    static SubjectResult of(Finding it) {
      return new SubjectResult(it.name(), it.state(), it.evidence(), it.code(), it.observed());
    }
  }

  CompletableFuture<Reply> subjects(Call call) {
    return blocking.run(
        () ->
            Reply.json(
                new SubjectList(
                    issues.fresh().subjects().stream().map(SubjectResult::of).toList())));
  }

  CompletableFuture<Reply> probe(Call call) {
    call.body().end();
    return issues.probes().now().thenCompose(any -> answer(call));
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
          return Reply.json(new Findings(list(issues.fresh())));
        });
  }

  CompletableFuture<Reply> bundle(Call call) {
    return blocking.run(() -> Reply.json(bundle.make(issues.fresh())));
  }

  static List<DoctorCheck> list(HealthReport report) {
    return report.map(DoctorCheck::of);
  }
}
