package community.cloudy.containers.apps;

import community.cloudy.base.Deadline;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.http.AnyIssuer;
import community.cloudy.base.http.HttpReply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Opens a site as a visitor does, and follows its redirects. It connects only to the site's own
 * origins.
 *
 * @param origins where each origin of the site is reached
 * @param pass headers for the reverse proxy
 * @param hasFrontPage whether 404 is a failure
 * @param home the one origin without HTTPS that is the reverse proxy's
 */
record SiteVisit(
    Map<String, InetSocketAddress> origins,
    Map<String, String> pass,
    boolean hasFrontPage,
    Optional<String> home) {
  private static final int MAX_REDIRECTS = 10;
  private static final int MAX_BODY = 16 * 1024;
  private static final int MILLIS = 20_000;

  private record Answer(HttpReply head, String text) {}

  /**
   * Returns what is wrong; empty if a visitor gets a page or a login.
   *
   * @throws IOException if the connection is refused, which says nothing of the app
   */
  Optional<Message> problem(URI start) throws IOException {
    Map<String, String> cookies = new TreeMap<>();
    URI at = start;
    for (int i = 0; i <= MAX_REDIRECTS; i++) {
      try (Socket socket = new Socket()) {
        socket.connect(origins.get(origin(at)), MILLIS);
        try {
          Answer answer = get(socket, at, String.join("; ", cookies.values()));
          int status = answer.head().status();
          Optional<String> location =
              answer.head().field("location").filter(any -> status / 100 == 3);
          if (location.isEmpty()) {
            return fails(status)
                ? Optional.of(Message.of("site-answers", at.toString(), status, answer.text()))
                : Optional.empty();
          }
          answer.head().values("set-cookie").stream()
              .map(it -> it.split(";", 2)[0])
              .forEach(it -> cookies.put(it.split("=", 2)[0], it));
          at = upgraded(at.resolve(location.get().replaceAll("[ \"<>^`{|}]", "%20")));
        } catch (IOException | IllegalArgumentException e) {
          return Optional.of(Message.of("site-silent", at.toString(), e));
        }
      } catch (SocketTimeoutException e) {
        // Visitors have filled the listen queue of an app that hangs.
        return Optional.of(Message.of("site-silent", at.toString(), e));
      }
      if (!origins.containsKey(origin(at))) {
        return isAstray(start, at)
            ? Optional.of(Message.of("site-redirects", start.toString(), origin(at)))
            : Optional.empty();
      }
    }
    return Optional.of(Message.of("site-loops", start.toString()));
  }

  private boolean fails(int status) {
    return status == 400 || status == 421 || status >= 500 || (status == 404 && hasFrontPage);
  }

  /** The proxy sends plain requests for a name on to HTTPS. */
  private URI upgraded(URI to) {
    URI secure = URI.create(to.toString().replaceFirst("^http:", "https:"));
    return to.getPort() < 0 && origins.containsKey(origin(secure)) ? secure : to;
  }

  /** Another port, address or site of this node is a mistake; a login or a foreign site is not. */
  private static boolean isAstray(URI start, URI to) {
    String host = String.valueOf(to.getHost());
    String node = start.getHost().substring(start.getHost().indexOf('.') + 1);
    boolean isLogin =
        String.valueOf(to.getPath()).startsWith("/.cloudy/")
            || String.valueOf(to.getQuery()).contains("client_id=");
    return !isLogin && (host.matches("[0-9.]+|[^.]*") || ("." + host).endsWith("." + node));
  }

  private static String origin(URI uri) {
    return (uri.getScheme() + "://" + uri.getRawAuthority())
        .toLowerCase(Locale.ROOT)
        .replaceFirst("^(https:.*):443$|^(http:.*):80$", "$1$2");
  }

  private Answer get(Socket plain, URI uri, String cookies) throws IOException {
    Map<String, String> fields =
        new TreeMap<>(
            Map.of(
                "Host",
                uri.getRawAuthority(),
                "Accept",
                "text/html,*/*",
                "User-Agent",
                "cloudy-health"));
    if (!cookies.isEmpty()) {
      fields.put("Cookie", cookies);
    }
    plain.setSoTimeout(MILLIS);
    Socket socket = plain;
    if (uri.getScheme().equalsIgnoreCase("https")) {
      // The connection stays on this node, and the proxy's health check covers its certificate.
      socket = AnyIssuer.connect(plain, uri.getHost());
      fields.putAll(pass);
    } else if (home.equals(Optional.of(origin(uri)))) {
      fields.putAll(pass);
    }
    String path =
        (uri.getRawPath().isEmpty() ? "/" : uri.getRawPath())
            + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    HttpReply head =
        WebAnswer.connection(socket, Deadline.after(Duration.ofMillis(MILLIS)), 4 * MAX_BODY)
            .get(path, fields);
    String text =
        (fails(head.status()) ? head.excerpt(MAX_BODY) : "")
            .replaceAll("(?s)<(style|script).*?(</\\1>|$)|<[^>]*>", " ")
            .replaceAll("\\s+", " ")
            .strip();
    return new Answer(head, text.isEmpty() ? "-" : Printable.cut(Printable.plain(text), 200));
  }
}
