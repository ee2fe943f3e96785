package community.cloudy.services.web.login;

import community.cloudy.base.http.FormFields;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a browser or an app asks, as the front door passes it on.
 *
 * @param fields of the address and, where one was sent, of the form; one that is there twice could
 *     be read in two ways, and counts as empty
 */
public record Asked(Exchange exchange, Map<String, String> fields) {
  static Asked of(Exchange exchange) throws IOException {
    String type = exchange.field("Content-Type").orElse("").toLowerCase(Locale.ROOT);
    String form = type.startsWith("application/x-www-form-urlencoded") ? exchange.text() : "";
    return new Asked(exchange, FormFields.read(exchange.query() + "&" + form));
  }

  /** Returns the method, such as {@code GET}. */
  public String method() {
    return exchange.method();
  }

  /** Returns the path, such as {@code /.cloudy/login}. */
  public String path() {
    return exchange.path();
  }

  /** Returns the name by which the door was called, without a port. */
  public String host() {
    String host = header("Host").toLowerCase(Locale.ROOT);
    return host.replaceFirst(":[0-9]*$", "").replaceFirst("\\.$", "");
  }

  /** Returns a header; empty if there is none. */
  public String header(String name) {
    return exchange.field(name).orElse("");
  }

  /** Returns a field; empty if there is none. */
  public String field(String name) {
    return fields.getOrDefault(name, "");
  }

  /** Returns a cookie. */
  public Optional<String> cookie(String name) {
    return cookies(name).findFirst();
  }

  /** Returns all cookies of a name: a browser has one for each path. */
  Stream<String> cookies(String name) {
    return cookiePairs()
        .filter(cookie -> cookie.startsWith(name + "="))
        .map(cookie -> cookie.substring(name.length() + 1));
  }

  Stream<String> cookieNames() {
    return cookiePairs()
        .map(it -> it.split("=", 2)[0])
        .filter(it -> it.matches("[!-~]{1,200}"))
        .distinct();
  }

  private Stream<String> cookiePairs() {
    return exchange.fields("Cookie").stream()
        .flatMap(line -> List.of(line.split(";", -1)).stream())
        .map(String::strip);
  }

  /** Tells whether a form was sent. */
  public boolean isPost() {
    return method().equals("POST");
  }

  /** Returns the address of the browser, which the door tells, spelled as the dashboard does. */
  String from() {
    String told = header("X-Forwarded-For").strip();
    try {
      return Hosts.address(told).getHostAddress();
    } catch (IllegalArgumentException e) {
      return told;
    }
  }

  /** Tells whether it came without HTTPS, from the home network. */
  boolean isHome() {
    return !header(Guard.HOME).isEmpty();
  }

  /** Tells whether a person waits for a page, who can be led elsewhere. */
  boolean isForPage() {
    String mode = header("Sec-Fetch-Mode");
    return header("X-Forwarded-Method").equals("GET")
        && header("Accept").contains("text/html")
        && (mode.isEmpty() || mode.equals("navigate"));
  }
}
