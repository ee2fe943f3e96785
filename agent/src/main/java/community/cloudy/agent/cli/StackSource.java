package community.cloudy.agent.cli;

import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.settings.Size;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;

/** Files for a stack, from a folder or an archive of one. */
final class StackSource {
  private static final int MAX_FILE = 512 * 1024;
  private static final int MAX_FILES = 64;
  private static final long MAX_ALL = 2 << 20;
  private static final int NAMED = 3;
  private static final String COMPOSE = "compose.yaml";
  private static final List<String> COMPOSE_FILES =
      List.of(COMPOSE, "compose.yml", "docker-compose.yaml", "docker-compose.yml");

  private StackSource() {}

  /** Reads all of {@code source}, by the paths within; its Compose file is compose.yaml. */
  static Map<String, byte[]> read(Path source) {
    try {
      return named(source, Files.isDirectory(source) ? folder(source) : archive(source));
    } catch (IOException e) {
      throw failed(source, reason(e));
    }
  }

  private static Map<String, byte[]> folder(Path source) throws IOException {
    Taken taken = new Taken(source);
    try (Stream<Path> all = Files.walk(source)) {
      for (Path file : (Iterable<Path>) all.filter(Files::isRegularFile)::iterator) {
        try (InputStream in = Files.newInputStream(file)) {
          taken.add(source.relativize(file).toString(), in, Files.size(file));
        }
      }
    }
    return taken.files();
  }

  private static Map<String, byte[]> archive(Path source) throws IOException {
    Taken taken = new Taken(source);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(source));
        ArchiveInputStream<?> archive = opened(in)) {
      for (ArchiveEntry entry = archive.getNextEntry();
          entry != null;
          entry = archive.getNextEntry()) {
        if (!entry.isDirectory()) {
          taken.add(entry.getName().replaceFirst("^\\./", ""), archive, 0);
        }
      }
    }
    return withoutTop(taken.files());
  }

  private static ArchiveInputStream<?> opened(InputStream in) throws IOException {
    in.mark(2);
    int first = in.read();
    int second = in.read();
    in.reset();
    if (first == 'P' && second == 'K') {
      return new ZipArchiveInputStream(in);
    }
    return new TarArchiveInputStream(
        first == 0x1f && second == 0x8b ? new GZIPInputStream(in) : in);
  }

  /** The files so far. Those that are too large, or too much together, are only counted. */
  private static final class Taken {
    private final Path source;
    private final Map<String, byte[]> files = new TreeMap<>();
    private final Map<String, Long> sizes = new TreeMap<>();
    private long all;

    Taken(Path source) {
      this.source = source;
    }

    /** Takes a file; {@code known} is its size, if it need not be read for that. */
    void add(String name, InputStream in, long known) throws IOException {
      if ((name + "/").startsWith(".git/") || name.contains("/.git/")) {
        return;
      }
      byte[] bytes = known > MAX_FILE ? new byte[0] : in.readNBytes(MAX_FILE + 1);
      long size =
          known > MAX_FILE ? known : bytes.length + in.transferTo(OutputStream.nullOutputStream());
      all += size;
      sizes.put(name, size);
      files.put(name, size > MAX_FILE || all > MAX_ALL ? new byte[0] : bytes);
      if (files.size() > MAX_FILES) {
        throw failed(source, "it has more than 64 files; keep those that the Compose file needs");
      }
    }

    Map<String, byte[]> files() {
      String largest =
          sizes.entrySet().stream()
              .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
              .limit(NAMED)
              .map(file -> file.getKey() + " (" + Size.text(file.getValue()) + ")")
              .collect(Collectors.joining(", "));
      if (all > MAX_ALL || sizes.values().stream().anyMatch(size -> size > MAX_FILE)) {
        throw new CliException(
            Cloudy.FAILED,
            ("Could not take %s: it has %s of files. A stack may have %s, and each file %s. Leave"
                    + " out what the Compose file does not need; the largest: %s.")
                .formatted(
                    source, Size.text(all), Size.text(MAX_ALL), Size.text(MAX_FILE), largest));
      }
      return files;
    }
  }

  /** An archive from a site has all in one folder. */
  private static Map<String, byte[]> withoutTop(Map<String, byte[]> files) {
    Optional<String> top =
        files.keySet().stream().findFirst().map(name -> name.substring(0, name.indexOf('/') + 1));
    if (top.isEmpty() || top.get().isEmpty()) {
      return files;
    }
    Map<String, byte[]> shorter = new TreeMap<>();
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      if (!file.getKey().startsWith(top.get())) {
        return files;
      }
      shorter.put(file.getKey().substring(top.get().length()), file.getValue());
    }
    return shorter;
  }

  private static Map<String, byte[]> named(Path source, Map<String, byte[]> files) {
    String compose =
        COMPOSE_FILES.stream()
            .filter(files::containsKey)
            .findFirst()
            .orElseThrow(() -> failed(source, "it has no compose.yaml"));
    byte[] text = files.remove(compose);
    files.put(COMPOSE, text);
    return files;
  }

  /** Reads one file. */
  static byte[] file(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return bytes(in);
    } catch (IOException e) {
      throw failed(file, reason(e));
    }
  }

  /** Reads all that comes, if it is no more than a file of a stack may have. */
  static byte[] bytes(InputStream in) {
    try {
      byte[] bytes = in.readNBytes(MAX_FILE + 1);
      if (bytes.length > MAX_FILE) {
        throw new CliException(Cloudy.FAILED, "A file of a stack has at most 512 kB. Shorten it.");
      }
      return bytes;
    } catch (IOException e) {
      throw new CliException(Cloudy.FAILED, "Could not read the files: " + reason(e) + ".");
    }
  }

  private static String reason(IOException e) {
    return e instanceof java.nio.file.NoSuchFileException
        ? "there is no such file"
        : String.valueOf(e.getMessage());
  }

  private static CliException failed(Path source, String reason) {
    return new CliException(
        Cloudy.FAILED, "Could not read " + source + ": " + reason + ". Check the path.");
  }
}
