package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.settings.Problems;
import java.util.List;

/** An app, a form or a catalogue that cannot be used; the message says why and what to do. */
public final class AppException extends RefusedException {
  private static final long serialVersionUID = 1;

  private final transient List<AppProblem> problems;

  /** Creates one; {@code message} is for people. */
  public AppException(Code code, Message message) {
    super(code, message, null);
    this.problems = List.of();
  }

  /** Creates one with the failure that caused it. */
  public AppException(Code code, Message message, Throwable cause) {
    super(code, message, cause);
    this.problems = List.of();
  }

  AppException(Message action, List<AppProblem> problems) {
    super(
        Code.INVALID,
        Message.of(
            "deed-failed",
            action,
            Message.join("\n", problems.stream().map(AppProblem::placed).toList())),
        null);
    this.problems = List.copyOf(problems);
  }

  /** Returns the refusal of a file. */
  static AppException of(Message action, Problems problems) {
    return new AppException(
        action,
        problems.found().stream()
            .map(
                problem ->
                    new AppProblem(
                        problem.origin().source(),
                        problem.origin().line(),
                        problem.origin().column(),
                        Message.uncoded(problem.message())))
            .toList());
  }

  /** Returns each thing wrong with a file or a form; empty where it is something else. */
  public List<AppProblem> problems() {
    return problems;
  }
}
