package community.cloudy.containers;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.Optional;

/**
 * Says why a file could not be read or written, and what to do about that: advice that does not
 * follow from the fault sends people to look where nothing is wrong.
 */
public final class FileTrouble {
  private FileTrouble() {}

  /** Returns the end of a sentence, and what to do where that is known. */
  public static String of(Exception failure) {
    String reason = reason(failure);
    String known = reason.toLowerCase(Locale.ROOT);
    if (failure instanceof ClosedByInterruptException) {
      return "it was called off.";
    } else if (failure instanceof JsonProcessingException) {
      return "it is damaged. Put back a copy of it.";
    } else if (failure instanceof NoSuchFileException) {
      return "it is not there.";
    } else if (known.contains("symbolic links")) {
      return "it is a link. Put a plain file there.";
    } else if (known.contains("no space left") || known.contains("quota exceeded")) {
      return "the disk is full. Make room: remove old backups or unused images, for one.";
    } else if (known.contains("read-only file system")) {
      return "the disk can only be read. It may be failing: the kernel's log says why.";
    } else if (known.contains("input/output error")) {
      return "the disk fails. Replace it, and restore from a backup.";
    } else if (failure instanceof AccessDeniedException || known.contains("permission denied")) {
      return "the agent's user may not. Give it the right to.";
    } else if (known.contains("resource busy") || known.contains("text file busy")) {
      return "something else is using it. End that, and try again.";
    }
    return reason.endsWith(".") ? reason : reason + ".";
  }

  /** Returns the same for a sentence that has its own full stop. */
  public static String clause(Exception failure) {
    String told = of(failure);
    return told.substring(0, told.length() - 1);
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
