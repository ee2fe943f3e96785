package community.cloudy.services.web.login;

import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a browser or an app asks, as the front door passes it on.
 *
 * @param fields of the address and, where one was sent, of the form; one that is there twice could
 *     be read in two ways, and counts as empty
 */
public record Asked(Exchange exchange, Map<String, String> fields) {
  static Asked of(Exchange exchange) throws IOException {
    Map<String, String> fields = new HashMap<>();
    read(exchange.query(), fields);
    String type = exchange.field("Content-Type").orElse("").toLowerCase(Locale.ROOT);
    if (type.startsWith("application/x-www-form-urlencoded")) {
      read(exchange.text(), fields);
    }
    return new Asked(exchange, fields);
  }

  /** Returns the method, such as {@code GET}. */
  public String method() {
    return exchange.method();
  }

  private static void read(String text, Map<String, String> fields) {
    for (String part : text.split("&", 100)) {
      String[] field = part.split("=", 2);
      if (!part.isEmpty()) {
        fields.merge(decoded(field[0]), field.length == 2 ? decoded(field[1]) : "", (a, b) -> "");
      }
    }
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return "";
    }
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
    return exchange.fields("Cookie").stream()
        .flatMap(line -> List.of(line.split(";", -1)).stream())
        .map(String::strip)
        .filter(cookie -> cookie.startsWith(name + "="))
        .map(cookie -> cookie.substring(name.length() + 1))
        .findFirst();
  }

  /** Tells whether a form was sent. */
  public boolean isPost() {
    return method().equals("POST");
  }

  /** Returns the address of the browser, which the door tells. */
  String from() {
    return header("X-Forwarded-For").strip();
  }

  /** Tells whether a person waits for a page, who can be led elsewhere. */
  boolean isForPage() {
    String mode = header("Sec-Fetch-Mode");
    return header("X-Forwarded-Method").equals("GET")
        && header("Accept").contains("text/html")
        && (mode.isEmpty() || mode.equals("navigate"));
  }
}
