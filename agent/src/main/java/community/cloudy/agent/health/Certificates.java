package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.config.ApiConfig;
import community.cloudy.auth.ldap.Directory;
import community.cloudy.settings.CertificateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Until when the certificates are good that people are kept out without: the API's own, and what
 * the directory's servers showed last. One thread at a time.
 */
public final class Certificates {
  private static final Logger log = LoggerFactory.getLogger(Certificates.class);
  private static final Duration SOON = Duration.ofDays(30);
  private static final Duration TOLD_EVERY = Duration.ofDays(1);

  private final Node node;
  private Optional<Instant> told = Optional.empty();

  public Certificates(Node node) {
    this.node = node;
  }

  /**
   * A certificate, or one it depends on, expires.
   *
   * @param name {@code api.tls}, or the URL of a server
   * @param at when
   */
  public record End(String name, Instant at) {
    public boolean isOver(Instant now) {
      return !now.isBefore(at);
    }

    public boolean isSoon(Instant now) {
      return isOver(now.plus(SOON));
    }
  }

  /** Returns what is known; reads the API's file. */
  public List<End> ends() {
    List<End> ends = new ArrayList<>();
    node.config()
        .api()
        .tls()
        .map(ApiConfig.Tls::certificate)
        .flatMap(Certificates::end)
        .ifPresent(at -> ends.add(new End("api.tls", at)));
    for (Directory.ServerState server :
        node.people().directory().map(Directory::servers).orElse(List.of())) {
      server.certificateEnds().ifPresent(at -> ends.add(new End(server.server(), at)));
    }
    return ends;
  }

  private static Optional<Instant> end(Path file) {
    try {
      return CertificateFile.read(file).stream()
          .map(certificate -> ((X509Certificate) certificate).getNotAfter().toInstant())
          .min(Comparator.naturalOrder());
    } catch (IOException | CertificateException e) {
      return Optional.empty();
    }
  }

  /** Writes into the log what expires soon, once a day. */
  public void tell() {
    Instant now = node.clock().running().instant();
    if (told.filter(last -> now.isBefore(last.plus(TOLD_EVERY))).isPresent()) {
      return;
    }
    told = Optional.of(now);
    Instant today = node.clock().instant();
    for (End end : ends()) {
      if (end.isSoon(today)) {
        log.warn(
            "Certificate {} of={} at={}: renew it",
            end.isOver(today) ? "has expired" : "expires soon",
            end.name(),
            end.at());
      }
    }
  }
}
