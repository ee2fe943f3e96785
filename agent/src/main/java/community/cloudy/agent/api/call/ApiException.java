package community.cloudy.agent.api.call;

import community.cloudy.agent.config.ConfigException;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.PathTrouble;
import community.cloudy.containers.apps.AppException;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.gossip.serf.SerfException;
import community.cloudy.services.spi.settings.SettingsException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletionException;

/** A request that is answered with a problem. */
public final class ApiException extends RuntimeException implements Message.Source {
  private static final long serialVersionUID = 1;

  private final transient Problem problem;

  public ApiException(Problem problem) {
    super(problem.detail());
    this.problem = problem;
  }

  public ApiException(ProblemCode code, Message detail) {
    this(Problem.of(code, detail));
  }

  @Override
  public Message message() {
    return problem.message();
  }

  public static ApiException badRequest(List<Problem.Fault> faults) {
    Problem.Fault first = faults.get(0);
    Message detail = first.message().mapValues(Printable::of);
    return new ApiException(
        new Problem(
            ProblemCode.BAD_REQUEST,
            community.cloudy.settings.Problem.keyed(first.name(), detail),
            faults));
  }

  public Problem problem() {
    return problem;
  }

  /** Returns what a caller is told of {@code failure}; what is not foreseen, the log tells. */
  public static Problem problemOf(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause instanceof ApiException refused) {
      return refused.problem();
    }
    if (cause instanceof RefusedException refused) {
      return problemOf(refused);
    }
    if (cause instanceof SerfException refused) {
      return problemOf(refused);
    }

    if (cause instanceof PolicyException refused) {
      return problemOf(refused);
    }
    if (cause instanceof SettingsException refused) {
      return problemOf(refused);
    }
    if (cause instanceof ConfigException refused) {
      return Problem.of(ProblemCode.CONFLICT, Message.uncoded(refused.inOneLine()));
    }
    if (cause instanceof UncheckedIOException unchecked && unchecked.getCause() != null) {
      Message why = FileTrouble.message(unchecked.getCause());
      if (PathTrouble.isIn(why)) {
        return Problem.of(ProblemCode.CONFLICT, Message.of("it-failed", why));
      }
    }
    return Problem.of(ProblemCode.FAILED, Message.of("see-log-of-node"));
  }

  private static Problem problemOf(RefusedException failure) {
    ProblemCode code =
        switch (failure.reason()) {
          case INVALID -> ProblemCode.BAD_REQUEST;
          case NOT_FOUND -> ProblemCode.NOT_FOUND;
          case EXISTS -> ProblemCode.EXISTS;
          case CONFLICT, UNTRUSTED, DAMAGED, UNFIT -> ProblemCode.CONFLICT;
          case FORBIDDEN -> ProblemCode.FORBIDDEN;
          case FULL -> ProblemCode.FULL;
          case BUSY -> ProblemCode.BUSY;
          case STACK_BUSY -> ProblemCode.STACK_BUSY;
          case UNAVAILABLE -> ProblemCode.UNAVAILABLE;
          case UNREACHABLE -> ProblemCode.UNREACHABLE;
          case STORAGE, FAILED ->
              PathTrouble.isIn(failure.message()) ? ProblemCode.CONFLICT : ProblemCode.FAILED;
        };
    List<Problem.Fault> faults =
        failure instanceof AppException app
            ? app.problems().stream()
                .map(p -> Problem.Fault.field(p.place(), p.what().mapValues(Printable::of)))
                .toList()
            : List.of();
    // A value may end with a line break, which lines() alone would drop.
    return new Problem(
        code, failure.message().mapValues(text -> Printable.lines(text + "\n")), faults);
  }

  private static Problem problemOf(SettingsException failure) {
    List<Problem.Fault> faults =
        failure.problems().stream()
            .map(p -> Problem.Fault.pointer(p.pointer(), p.reason().mapValues(Printable::of)))
            .toList();
    return new Problem(
        ProblemCode.BAD_REQUEST, Message.from(failure).mapValues(Printable::of), faults);
  }

  private static Problem problemOf(PolicyException refused) {
    List<Problem.Fault> faults =
        refused.refusals().stream()
            .map(
                r -> Problem.Fault.key(Printable.of(r.key()), r.message().mapValues(Printable::of)))
            .toList();
    return new Problem(ProblemCode.POLICY, Message.from(refused).mapValues(Printable::of), faults);
  }

  private static Problem problemOf(SerfException failure) {
    ProblemCode code =
        switch (failure.code()) {
          case INVALID -> ProblemCode.BAD_REQUEST;
          case UNREACHABLE -> ProblemCode.UNREACHABLE;
          case CLOSED -> ProblemCode.LEFT;
          case TIMEOUT -> ProblemCode.TIMEOUT;
          case BUSY -> ProblemCode.BUSY;
          case BIND, STORAGE -> ProblemCode.FAILED;
        };
    Message why = Message.from(failure);
    return Problem.of(
        code,
        failure.isKeyWrong()
            ? Message.join(". ", List.of(why, Message.of("doctor-gossip-key-fix")))
            : why);
  }
}
