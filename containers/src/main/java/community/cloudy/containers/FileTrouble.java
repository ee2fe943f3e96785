package community.cloudy.containers;

import com.fasterxml.jackson.core.JsonProcessingException;
import community.cloudy.base.Message;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Says why a file could not be read or written, and what to do about that: advice that does not
 * follow from the fault sends people to look where nothing is wrong.
 */
public final class FileTrouble {
  private static final Pattern NAMED = Pattern.compile("(?:^| )(/[^:\\p{Cntrl}]*): ");

  private FileTrouble() {}

  /** Returns the end of a sentence, and what to do where that is known. */
  public static String of(Exception failure) {
    return message(failure).toString();
  }

  /** Returns the same for a sentence that has its own full stop. */
  public static String clause(Exception failure) {
    return clauseMessage(failure).toString();
  }

  /** Returns {@link #of} so that it can be translated. */
  public static Message message(Exception failure) {
    return Message.of("part-sentence", clauseMessage(failure));
  }

  /** Returns {@link #clause} so that it can be translated. */
  public static Message clauseMessage(Exception failure) {
    return clauseMessage(failure, Sandbox.now());
  }

  static Message clauseMessage(Exception failure, Sandbox sandbox) {
    String reason = reason(failure);
    String known = reason.toLowerCase(Locale.ROOT);
    Optional<PathTrouble> ofPath = ofPath(failure, known, sandbox);
    if (ofPath.isPresent()) {
      return ofPath.get().clause();
    } else if (failure instanceof ClosedByInterruptException) {
      return Message.of("io-cancelled");
    } else if (failure instanceof JsonProcessingException) {
      return Message.of("io-damaged");
    } else if (failure instanceof NoSuchFileException) {
      return Message.of("io-absent");
    } else if (failure instanceof FileAlreadyExistsException exists && exists.getReason() == null) {
      return Message.of("io-exists", reason);
    } else if (known.contains("symbolic links")) {
      return Message.of("io-is-link");
    } else if (known.contains("no space left") || known.contains("quota exceeded")) {
      return Message.of("io-disk-full");
    } else if (known.contains("read-only file system")) {
      return Message.of("io-read-only");
    } else if (known.contains("input/output error")) {
      return Message.of("io-disk-error");
    } else if (failure instanceof AccessDeniedException || known.contains("permission denied")) {
      return Message.of("io-denied");
    } else if (known.contains("resource busy") || known.contains("text file busy")) {
      return Message.of("io-busy");
    }
    return Message.uncoded(reason.replaceFirst("\\.\\z", ""));
  }

  /** Returns what the packaged unit, or the owner of a file outside the agent's own, forbids. */
  private static Optional<PathTrouble> ofPath(Exception failure, String reason, Sandbox sandbox) {
    boolean isReadOnly = reason.contains("read-only file system");
    boolean isDenied =
        failure instanceof AccessDeniedException || reason.contains("permission denied");
    Optional<Path> named = path(failure).filter(any -> sandbox.isConfined());
    if (named.isEmpty() || !(isReadOnly || isDenied || failure instanceof NoSuchFileException)) {
      return Optional.empty();
    }
    Path path = named.get();
    if (sandbox.hidesHome(path)) {
      return PathTrouble.of(path, true, sandbox);
    }
    Path folder = PathTrouble.nearest(Files.isDirectory(path) ? path : path.resolveSibling(""));
    if (isReadOnly) {
      return sandbox.protects(path) ? PathTrouble.of(folder, true, sandbox) : Optional.empty();
    }
    return isDenied && !PathTrouble.isSystem(path)
        ? PathTrouble.of(path, false, sandbox)
            .filter(it -> !it.isAbsence())
            .or(() -> PathTrouble.of(folder, true, sandbox))
        : Optional.empty();
  }

  /** Programs such as restic name the path before their reason. */
  private static Optional<Path> path(Exception failure) {
    Optional<String> text =
        failure instanceof FileSystemException file
            ? Optional.ofNullable(file.getFile())
            : NAMED.matcher(reason(failure)).results().map(it -> it.group(1)).reduce((a, b) -> b);
    return text.filter(it -> it.startsWith("/")).map(Path::of);
  }

  private static String reason(Exception failure) {
    Optional<String> reason =
        failure instanceof FileSystemException file
            ? Optional.ofNullable(file.getReason())
            : Optional.empty();
    return reason
        .or(() -> Optional.ofNullable(failure.getMessage()))
        .orElseGet(() -> failure.getClass().getSimpleName());
  }
}
