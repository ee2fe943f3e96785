package community.cloudy.agent.box;

import community.cloudy.services.spi.ServiceModule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads {@code META-INF/cloudy/ID.packages} of a module: a Debian package and its files a line. */
public final class DeclaredPackages {
  private static final int MAX_BYTES = 16 * 1024;

  private DeclaredPackages() {}

  /**
   * Returns the packages of which no file is below {@code root}, among those that the jar of {@code
   * owner} declares as {@code id}.
   */
  public static List<String> missing(Class<?> owner, String id, Path root) {
    return rows(owner, id).stream()
        .filter(
            row ->
                Stream.of(row[1].split(",", -1))
                    .noneMatch(file -> Files.exists(Path.of(root.toString(), file))))
        .map(row -> row[0])
        .toList();
  }

  /** Returns the package that has one of a module's programs. */
  public static Optional<String> providing(ServiceModule<?, ?> module, String program) {
    return rows(module.getClass(), module.descriptor().id()).stream()
        .filter(row -> List.of(row[1].split(",", -1)).contains(program))
        .map(row -> row[0])
        .findFirst();
  }

  private static List<String[]> rows(Class<?> owner, String id) {
    try (InputStream in = owner.getResourceAsStream("/META-INF/cloudy/" + id + ".packages")) {
      String text = in == null ? "" : new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
      return text.lines()
          .map(line -> line.strip().split("\\s+", -1))
          .filter(row -> row.length > 1 && !row[0].startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
