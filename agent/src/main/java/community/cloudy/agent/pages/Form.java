package community.cloudy.agent.pages;

import community.cloudy.base.http.FormFields;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.util.Map;

/** What somebody filled in, in an address or in a form that was sent. */
record Form(Map<String, String> fields) {

  static Form ofQuery(Exchange exchange) {
    return new Form(FormFields.read(exchange.query()));
  }

  static Form ofBody(Exchange exchange) throws IOException {
    return new Form(FormFields.read(exchange.text()));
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
