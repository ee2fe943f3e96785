package community.cloudy.containers.engine;

import com.github.dockerjava.api.exception.DockerException;
import community.cloudy.base.Message;
import community.cloudy.containers.engine.EngineException.Code;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says in this room's words what went wrong in docker-java's. */
final class Failures {
  private static final int MAX_MESSAGE = 500;

  /** How docker-java wraps what the engine said. */
  private static final Pattern MESSAGE =
      Pattern.compile(
          "\\{\\s*\"message\"\\s*:\\s*\"(?<text>(?:[^\"\\\\]|\\\\.)*+)\"", Pattern.DOTALL);

  /** Where Debian, Docker's own packages and its archives put the daemon. */
  private static final List<Path> DAEMONS =
      List.of(
          Path.of("/usr/sbin/dockerd"),
          Path.of("/usr/bin/dockerd"),
          Path.of("/usr/local/bin/dockerd"));

  private Failures() {}

  /**
   * Returns what to throw.
   *
   * @param action what could not be done: {@code start the container web}
   */
  static EngineException of(Message action, Throwable failure) {
    if (failure instanceof EngineException known) {
      return known;
    }
    if (failure instanceof DockerException answer) {
      String reason = said(String.valueOf(answer.getMessage()));
      return refused(action, answer.getHttpStatus(), reason, failure);
    }
    return unreachable(action, failure);
  }

  private static EngineException refused(
      Message action, int status, String reason, Throwable failure) {
    Code code =
        switch (status) {
          case 400 -> Code.INVALID;
          case 401, 403 -> isInTheWay(reason) ? Code.CONFLICT : Code.REGISTRY;
          case 404 -> Code.NOT_FOUND;
          case 409 -> Code.CONFLICT;
          default -> isInTheWay(reason) ? Code.CONFLICT : Code.FAILED;
        };
    return new EngineException(
        code, sentence(action, Message.uncoded(reason), remedy(code, reason)), failure);
  }

  /** Returns what the engine says in general as what it says of a registry. */
  static EngineException registry(Message action, EngineException failure) {
    return registry(
        action,
        failure.getCause() instanceof DockerException answer
            ? said(String.valueOf(answer.getMessage()))
            : failure.getMessage());
  }

  /** Returns the failure of a registry that the engine tells of. */
  static EngineException registry(Message action, String said) {
    String reason = Words.clean(said, MAX_MESSAGE);
    Code code = isMissing(reason) ? Code.NOT_FOUND : Code.REGISTRY;
    return new EngineException(
        code, sentence(action, Message.uncoded(reason), remedy(code, reason)));
  }

  private static EngineException unreachable(Message action, Throwable failure) {
    Throwable root = failure;
    for (int depth = 0; root.getCause() != null && depth < 10; depth++) {
      root = root.getCause();
    }
    // An interrupt also closes what others are waiting for on the same channel, without saying so.
    if (root instanceof InterruptedException
        || root instanceof ClosedByInterruptException
        || Thread.currentThread().isInterrupted()) {
      return new EngineException(
          Code.INTERRUPTED,
          sentence(action, Message.of("was-interrupted"), Message.EMPTY),
          failure);
    }
    String said = String.valueOf(root.getMessage());
    boolean denied = said.contains("Permission denied");
    return denied
        ? new EngineException(Code.DENIED, sentence(action, Reason.DENIED), failure)
        : new EngineException(
            Code.UNAVAILABLE,
            sentence(action, root instanceof TimeoutException ? Reason.SILENT : gone(said)),
            failure);
  }

  /** Returns why a socket is missing: an engine that is stopped may have removed it. */
  static Reason withoutSocket(Path socket) {
    return withoutSocket(socket, DAEMONS);
  }

  static Reason withoutSocket(Path socket, List<Path> daemons) {
    return daemons.stream().anyMatch(Files::exists) ? gone(socket.toString()) : Reason.ABSENT;
  }

  private static Reason gone(String said) {
    return new Reason(
        Message.of("engine-unreachable", Message.uncoded(Words.clean(said, 200))), Reason.START);
  }

  /**
   * Why the engine cannot be used, and what to do.
   *
   * @param reason a part of a sentence
   * @param remedy a sentence
   */
  record Reason(Message reason, Message remedy) {
    private static final Message START = Message.of("engine-start");
    static final Reason ABSENT =
        new Reason(Message.of("engine-absent"), Message.of("engine-install"));
    static final Reason DENIED =
        new Reason(Message.of("engine-denied"), Message.of("engine-join-group"));
    static final Reason SILENT =
        new Reason(Message.of("engine-timeout"), Message.of("engine-restart"));
  }

  static Message sentence(Message action, Reason reason) {
    return sentence(action, reason.reason, reason.remedy);
  }

  private static Message sentence(Message action, Message reason, Message remedy) {
    String end = reason.toString().endsWith(".") ? "" : ".";
    return Message.of(
        "part-engine-failure",
        action,
        reason,
        end,
        remedy.isEmpty() ? Message.EMPTY : Message.of("part-after-space", remedy));
  }

  private static boolean isInTheWay(String reason) {
    String text = reason.toLowerCase(Locale.ROOT);
    return text.contains("already allocated")
        || text.contains("address already in use")
        || text.contains("is in use")
        || text.contains("has active endpoints");
  }

  private static boolean isMissing(String reason) {
    String text = reason.toLowerCase(Locale.ROOT);
    return text.contains("not found") || text.contains("manifest unknown");
  }

  private static Message remedy(Code code, String reason) {
    return switch (code) {
      case CONFLICT ->
          reason.contains("allocated") || reason.contains("address already in use")
              ? Message.of("choose-another-port")
              : Message.EMPTY;
      case REGISTRY -> registryRemedy(reason);
      default -> Message.EMPTY;
    };
  }

  private static Message registryRemedy(String reason) {
    if (reason.contains("no matching manifest")) {
      return Message.of("image-for-another-processor");
    } else if (reason.contains("invalid tar header")) {
      return Message.of("image-may-be-zstd");
    }
    return Uplink.isUnanswered(reason) || reason.contains("connect")
        ? Message.of("check-registry-reachable")
        : Message.of("check-registry-credentials");
  }

  private static String said(String message) {
    Matcher json = MESSAGE.matcher(message);
    String text = json.find() ? unescape(json.group("text")) : message;
    return Words.clean(text, MAX_MESSAGE);
  }

  private static String unescape(String json) {
    return json.replaceAll("\\\\[nrt]", " ").replaceAll("\\\\(.)", "$1");
  }
}
