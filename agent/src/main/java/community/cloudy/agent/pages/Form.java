package community.cloudy.agent.pages;

import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** What somebody filled in, in an address or in a form that was sent. */
record Form(Map<String, String> fields) {

  static Form ofQuery(Exchange exchange) {
    return parse(exchange.query());
  }

  static Form ofBody(Exchange exchange) throws IOException {
    return parse(exchange.text());
  }

  private static Form parse(String text) {
    Map<String, String> fields = new HashMap<>();
    for (String part : text.split("&", 100)) {
      String[] field = part.split("=", 2);
      if (field.length == 2) {
        fields.put(decoded(field[0]), decoded(field[1]));
      }
    }
    return new Form(fields);
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      // A percent sign that somebody typed into the address.
      return text;
    }
  }

  /** Returns what was written, without spaces around it; empty where nothing was. */
  String text(String name) {
    return raw(name).strip();
  }

  /** Returns it as it was written: spaces may belong to a password. */
  String raw(String name) {
    return fields.getOrDefault(name, "");
  }

  boolean isTicked(String name) {
    return !text(name).isEmpty();
  }
}
