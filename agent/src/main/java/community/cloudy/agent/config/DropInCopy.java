package community.cloudy.agent.config;

import community.cloudy.base.SafeFile;
import community.cloudy.services.spi.LastGood;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last good version of a file that the API writes. YAML that is cut short is still valid, and a
 * missing key can open a private site.
 */
record DropInCopy(Path file) {
  /** Tells a file that was cut from one whose last keys a person has removed. */
  static final String END = "# End of file. Keep this line.";

  private static final Logger log = LoggerFactory.getLogger(DropInCopy.class);

  Path path() {
    return LastGood.copyOf(file);
  }

  /** Returns the copy if the file is damaged, and else the file. */
  Path readable() {
    return isDamaged() ? path() : file;
  }

  /**
   * Tells whether the file is empty, has zeros for its end, or is only the beginning of its copy.
   */
  boolean isDamaged() {
    try {
      String good = bytes(path());
      String all = bytes(file);
      String now = all.split("\0", 2)[0];
      boolean lacksEnd = good.contains(END) && !now.contains(END);
      return good.length() > now.length()
          && good.startsWith(now)
          && (now.isEmpty() || lacksEnd || !now.equals(all));
    } catch (IOException e) {
      // It has no copy, or its reader says what is wrong.
      return false;
    }
  }

  /** Copies a file that was just read without an error. */
  void refresh() {
    try {
      if (!isDamaged() && (!Files.exists(path()) || Files.mismatch(file, path()) >= 0)) {
        // An outdated copy must not outlast a full disk: it may grant what was withdrawn.
        Files.deleteIfExists(path());
        SafeFile.write(path(), SafeFile.read(file, ConfigFiles.MOST), "rw-r-----");
      }
    } catch (IOException e) {
      log.debug("No good copy made file={} reason={}", file, e.toString());
    }
  }

  private static String bytes(Path path) throws IOException {
    return new String(SafeFile.read(path, ConfigFiles.MOST), StandardCharsets.ISO_8859_1);
  }
}
