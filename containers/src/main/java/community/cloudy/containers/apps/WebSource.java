package community.cloudy.containers.apps;

import community.cloudy.base.Deadline;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A catalogue on a web server of the community. The server's name is resolved once and judged, and
 * every file comes from that address. Redirects are followed on the same server alone.
 */
public final class WebSource implements CatalogueSource {
  private static final int MAX_REDIRECTS = 3;

  private final URI base;
  private final InetAddress host;
  private final Deadline deadline;

  private WebSource(URI base, InetAddress host, InstantSource clock) {
    this.base = base;
    this.host = host;
    this.deadline = Deadline.ofTransfer(clock);
  }

  /**
   * Returns the catalogue whose {@code index.json} lies right beneath {@code address}. Reading it
   * may take any time while it makes progress.
   *
   * @param reach where this node may go
   * @throws AppException if the address is not one, does not resolve or may not be reached
   */
  public static WebSource at(String address, Reach reach, InstantSource clock) {
    URI base = base(address);
    return new WebSource(base, reach.resolve(base.getHost()), clock);
  }

  private static URI base(String address) {
    try {
      URI uri = URI.create(address.endsWith("/") ? address : address + "/");
      boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      if (web
          && uri.getHost() != null
          && uri.getUserInfo() == null
          && uri.getQuery() == null
          && uri.getFragment() == null
          && address.length() <= 500) {
        return uri;
      }
    } catch (IllegalArgumentException e) {
      // Said below, for all reasons.
    }
    throw new AppException(RefusedException.Code.INVALID, Message.of("catalogue-address-form"));
  }

  @Override
  public byte[] read(String path, int most) throws IOException {
    URI uri = base.resolve(path);
    for (int i = 0; i <= MAX_REDIRECTS; i++) {
      try (WebAnswer answer = WebAnswer.of(uri, host, deadline)) {
        Optional<URI> next = answer.redirect();
        if (next.isEmpty()) {
          return answer.body(most).readAllBytes();
        }
        uri = sameServer(next.get());
      }
    }
    throw new IOException("the server redirects more than " + MAX_REDIRECTS + " times");
  }

  private URI sameServer(URI to) throws IOException {
    if (base.getScheme().equals(to.getScheme())
        && base.getRawAuthority().equals(to.getRawAuthority())) {
      return to;
    }
    throw new IOException("the server redirects to another place");
  }
}
