package community.cloudy.services.spi.workload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the programs and libraries that an update has replaced under a process, as needrestart
 * does: by the code that it has mapped from files that are deleted.
 */
final class ReplacedFiles {
  private static final Pattern DELETED_CODE =
      Pattern.compile("\\S+ ..x. \\S+ \\S+ \\S+ +(/.+) \\(deleted\\)");

  /** Elsewhere, programs map code that they have made and deleted themselves. */
  private static final List<String> INSTALLED = List.of("/usr/", "/lib/", "/lib64/", "/opt/");

  private final ProcessHandle process;
  private final Path program;
  private final Optional<Object> first;

  ReplacedFiles(ProcessHandle process, Path program) {
    this.process = process;
    this.program = program;
    first = identity();
  }

  /** Returns them; none while the program is gone, because it could not be started again. */
  Set<String> find() {
    Optional<Object> now = identity();
    Set<String> found = new TreeSet<>();
    if (now.isPresent()) {
      Stream.concat(Stream.of(process), process.descendants())
          .flatMap(ReplacedFiles::maps)
          .map(DELETED_CODE::matcher)
          .filter(Matcher::matches)
          .map(it -> it.group(1))
          .filter(this::isInstalled)
          .forEach(found::add);
      // A script is not mapped, and a process that has changed its user hides its maps.
      if (!now.equals(first)) {
        found.add(program.toString());
      }
    }
    return found;
  }

  private boolean isInstalled(String file) {
    return INSTALLED.stream().anyMatch(file::startsWith)
        || file.startsWith(program.getParent() + "/");
  }

  private Optional<Object> identity() {
    try {
      return Optional.ofNullable(
          Files.readAttributes(program, BasicFileAttributes.class).fileKey());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Stream<String> maps(ProcessHandle process) {
    try {
      Path maps = Path.of("/proc", Long.toString(process.pid()), "maps");
      return new String(Files.readAllBytes(maps), StandardCharsets.UTF_8).lines();
    } catch (IOException e) {
      return Stream.empty();
    }
  }
}
