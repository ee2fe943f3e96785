package community.cloudy.services.web.login;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * What is answered.
 *
 * @param type of the content
 * @param headers besides those that all answers have
 */
public record Answer(int status, String type, String content, List<Header> headers) {
  /** The status of an answer to the door that somebody may pass. */
  static final int PASSES = 204;

  // No form-action: browsers hold it against where a login leads, too, which is another name.
  private static final String POLICY =
      "default-src 'none'; style-src 'self'; img-src data:; frame-ancestors 'none'; base-uri 'none'; script-src 'self' 'sha256-"
          + Base64.getEncoder()
              .encodeToString(Sha256.begin().digest(Pages.SEND.getBytes(StandardCharsets.US_ASCII)))
          + "'";

  /** A header. */
  public record Header(String name, String value) {}

  /** Copies the list. */
  public Answer {
    headers = List.copyOf(headers);
  }

  /** Leads elsewhere, by {@code GET}. */
  public static Answer to(String url) {
    return new Answer(303, "text/plain", "", List.of(new Header("Location", url)));
  }

  /** Answers with a text. */
  public static Answer text(int status, String type, String text) {
    return new Answer(status, type + "; charset=utf-8", text, List.of());
  }

  /** Answers with JSON. */
  public static Answer json(int status, JsonNode json) {
    return new Answer(status, "application/json", json.toString(), List.of());
  }

  /** Returns a header; empty if it has none of that name. */
  String header(String name) {
    return headers.stream()
        .filter(header -> header.name().equals(name))
        .map(Header::value)
        .findFirst()
        .orElse("");
  }

  /** Returns this with one more header. */
  public Answer with(String name, String value) {
    List<Header> more = new ArrayList<>(headers);
    more.add(new Header(name, value));
    return new Answer(status, type, content, more);
  }

  /**
   * Returns this with a cookie for the name that was called, and no other.
   *
   * @param name begins with {@code __Host-}, so that no other name can set it
   * @param end such as {@code ; Max-Age=60}; empty for as long as the browser is open
   */
  public Answer setting(String name, String value, String end) {
    return with(
        "Set-Cookie", name + "=" + value + "; Path=/; Secure; HttpOnly; SameSite=Lax" + end);
  }

  /** Returns this, which takes a cookie away. */
  public Answer taking(String name) {
    return setting(name, "", "; Max-Age=0");
  }

  void send(Exchange exchange) throws IOException {
    exchange
        .with("Cache-Control", "no-store")
        .with("Referrer-Policy", "no-referrer")
        .with("X-Content-Type-Options", "nosniff")
        .with("Content-Security-Policy", POLICY);
    headers.forEach(header -> exchange.with(header.name(), header.value()));
    if (content.isEmpty()) {
      exchange.answer(status);
    } else {
      exchange.answer(status, type, content.getBytes(StandardCharsets.UTF_8));
    }
  }
}
