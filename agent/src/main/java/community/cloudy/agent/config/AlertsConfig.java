package community.cloudy.agent.config;

import community.cloudy.auth.Secret;
import community.cloudy.containers.apps.Language;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Who is told when something stops working.
 *
 * @param to where that is told
 * @param mailServer {@code smtp://} or {@code smtps://}, with a user where it wants one
 * @param mailPassword of that user
 * @param mailPasswordFile where it was read from
 * @param mailFrom the sender's address; empty means that of the mail server's user, if it is one,
 *     or else who gets the mail
 * @param language of the alerts
 */
public record AlertsConfig(
    List<URI> to,
    URI mailServer,
    Optional<Secret> mailPassword,
    Optional<Path> mailPasswordFile,
    Optional<String> mailFrom,
    Language language) {
  /** The mail server while none is set: this machine's own, if it has one. */
  public static final String NO_SERVER = "smtp://127.0.0.1";

  /** Copies the list. */
  public AlertsConfig {
    to = List.copyOf(to);
  }
}
