package community.cloudy.services.spi.workload;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a process says. The process holds the file open, so it is copied and emptied in its place
 * when it has grown; what is said at that moment may be lost.
 */
final class LogFile {
  private static final Logger log = LoggerFactory.getLogger(LogFile.class);
  private static final long FULL = 1 << 20;
  private static final int TAIL = 128 * 1024;
  private static final int LINE = 4096;
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cntrl}\\p{Cf}]");

  private final Path path;

  LogFile(Path path) {
    this.path = path;
  }

  /** Returns the file, which is there. */
  Path made() throws IOException {
    SafeFile.createFolder(path.resolveSibling("."));
    if (!Files.exists(path)) {
      SafeFile.write(path, new byte[0], "rw-------");
    }
    return path;
  }

  /** Returns the last lines, the oldest first, without what cannot be printed. */
  List<String> tail(int lines) {
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(TAIL, file.size()));
      long from = file.size() - bytes.capacity();
      while (bytes.hasRemaining() && file.read(bytes, from + bytes.position()) >= 0) {
        // Until the end.
      }
      int start = startOfLast(lines, bytes.array(), bytes.position());
      List<String> all =
          new String(bytes.array(), start, bytes.position() - start, StandardCharsets.UTF_8)
              .lines()
              .toList();
      return all.stream().skip(Math.max(0, all.size() - lines)).map(LogFile::safe).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Health checks read the end every few seconds, so what is before it is not decoded. */
  private static int startOfLast(int lines, byte[] text, int length) {
    int ends = 0;
    for (int at = length - 1; at >= 0; at--) {
      if (text[at] == '\n' && ends++ == lines) {
        return at + 1;
      }
    }
    return 0;
  }

  /** Returns a line fit to print. */
  static String safe(String line) {
    String cut = line.length() > LINE ? line.substring(0, LINE) : line;
    return UNPRINTABLE.matcher(cut.replace('\t', ' ')).replaceAll("?");
  }

  /** Keeps the size in bounds. */
  void rotate() {
    try {
      if (Files.exists(path) && Files.size(path) > FULL) {
        Path old = path.resolveSibling(path.getFileName() + ".1");
        Files.copy(path, old, StandardCopyOption.REPLACE_EXISTING);
        FileChannel.open(path, StandardOpenOption.WRITE).truncate(0).close();
      }
    } catch (IOException e) {
      log.warn("Could not rotate a log file={} reason={}", path, e.toString());
    }
  }
}
