package community.cloudy.services.syncthing;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.LastGood;
import community.cloudy.services.spi.ServiceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.Optional;
import javax.xml.parsers.ParserConfigurationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xml.sax.SAXException;

/**
 * Keeps the last good {@code config.xml}, which alone lists the folders and devices. Thread-safe.
 */
final class ConfigCopy {
  private static final Logger log = LoggerFactory.getLogger(ConfigCopy.class);
  private static final String SUBJECT = "syncthing config.xml";

  private final Home home;
  private final InstantSource clock;
  private final LastGood input;
  private String stamp = "";
  private volatile Optional<Issue> issue = Optional.empty();

  ConfigCopy(Home home, InstantSource clock) {
    this.home = home;
    this.clock = clock;
    input = new LastGood(SUBJECT, clock);
  }

  private byte[] read() throws IOException {
    return input.read(
        home.config(),
        Home.MOST,
        content -> {
          try {
            Home.parse(content);
            return content;
          } catch (SAXException | ParserConfigurationException e) {
            throw new IOException(e.getMessage(), e);
          }
        });
  }

  /** Follows the file, so that the copy never brings back a device that was removed. */
  synchronized void update() {
    try {
      String now = SafeFile.stamp(home.config());
      if (!now.equals(stamp)) {
        read();
        stamp = now;
      }
    } catch (IOException | ServiceException e) {
      log.debug("No copy of the configuration reason={}", e.getMessage());
    }
  }

  /** Puts the copy back if the file is missing or damaged; to be called before a start. */
  synchronized void restore() {
    Path file = home.config();
    boolean isEmpty = file.toFile().length() == 0;
    byte[] good;
    try {
      good = read();
    } catch (IOException | ServiceException e) {
      // Only a Syncthing that has run before has an index.
      if (isEmpty && home.hasIndex()) {
        report(Issue.failing(SUBJECT, Message.of("sync-config-lost", file), clock.instant()));
      }
      return;
    }
    try {
      if (input.problem().isPresent()) {
        if (!isEmpty) {
          Files.move(
              file, file.resolveSibling("config.xml.damaged"), StandardCopyOption.REPLACE_EXISTING);
        }
        SafeFile.write(file, good, "rw-------");
        input.issue().ifPresent(this::report);
      }
    } catch (IOException e) {
      throw new ServiceException(
          ServiceException.Code.FAILED, Message.of("not-written", file, e), e);
    }
  }

  private void report(Issue found) {
    log.warn("{}", found.evidence());
    issue = Optional.of(found.withFix(Message.of("sync-config-fix")));
  }

  /** Returns what {@link #restore} found, until the module is restarted. */
  Optional<Issue> issue() {
    return issue;
  }
}
