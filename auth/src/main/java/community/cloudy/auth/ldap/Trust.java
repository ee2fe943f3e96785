package community.cloudy.auth.ldap;

import community.cloudy.auth.AuthException;
import community.cloudy.base.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whom connections to the directory trust, as the file of authorities says now: certificates are
 * renewed while the agent runs. A file that is no good leaves those that were. Thread-safe.
 */
final class Trust {
  private static final Logger log = LoggerFactory.getLogger(Trust.class);

  private final Optional<Path> file;
  private final Duration patience;
  private String seen;
  private TlsSockets sockets;

  /**
   * Reads the file.
   *
   * @param patience how long a handshake waits for the peer
   * @throws AuthException {@link RefusedException.Code#STORAGE} if it cannot be used
   */
  Trust(Optional<Path> file, Duration patience) {
    this.file = file;
    this.patience = patience;
    seen = state();
    sockets = TlsSockets.trusting(file, patience);
  }

  /** Returns what makes the next connection. */
  synchronized TlsSockets sockets() {
    String now = state();
    if (!now.equals(seen)) {
      seen = now;
      try {
        sockets = TlsSockets.trusting(file, patience);
        log.info("Reloaded the LDAP CA certificates file={}", file);
      } catch (AuthException e) {
        log.warn("Keeping the previous LDAP CA certificates: {}", e.getMessage());
      }
    }
    return sockets;
  }

  private String state() {
    try {
      return file.isEmpty()
          ? ""
          : Files.readAttributes(file.get(), "unix:ino,ctime,size").toString();
    } catch (IOException e) {
      return e.toString();
    }
  }
}
