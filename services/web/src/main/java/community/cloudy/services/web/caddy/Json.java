package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The words that Caddy's configuration is made of. */
final class Json {
  private Json() {}

  static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  static ObjectNode handler(String name) {
    return object().put("handler", name);
  }

  /** Returns what passes requests on. */
  static ObjectNode pass(ServiceEndpoint at) {
    ObjectNode proxy = handler("reverse_proxy");
    String host = at.host().contains(":") ? "[" + at.host() + "]" : at.host();
    proxy.putArray("upstreams").addObject().put("dial", host + ":" + at.port());
    return proxy;
  }

  static ObjectNode texts(ObjectNode object, String key, Collection<String> texts) {
    texts.forEach(object.putArray(key)::add);
    return object;
  }

  /** Returns what is done with the requests that {@code match}, and with these alone. */
  static ObjectNode route(List<ObjectNode> matches, JsonNode... handlers) {
    ObjectNode route = object();
    if (!matches.isEmpty()) {
      matches.forEach(route.putArray("match")::add);
    }
    List.of(handlers).forEach(route.putArray("handle")::add);
    return route.put("terminal", true);
  }

  /** Returns what is done in passing with requests that {@code match}. */
  static ObjectNode passing(ObjectNode match, JsonNode... handlers) {
    return passing(List.of(match), handlers);
  }

  /** Returns the same for any of several matches; none means every request. */
  static ObjectNode passing(List<ObjectNode> matches, JsonNode... handlers) {
    return route(matches, handlers).without("terminal");
  }

  /** Returns what holds where {@code match} does not. */
  static ObjectNode not(ObjectNode match) {
    ObjectNode not = object();
    not.putArray("not").add(match);
    return not;
  }

  /** Returns what holds for a browser that prefers {@code language}. */
  static ObjectNode language(String language) {
    ObjectNode match = object();
    match
        .putObject("header_regexp")
        .putObject("Accept-Language")
        .put("pattern", "^\\s*" + language);
    return match;
  }

  /** Returns a handler that does one after the other. */
  static ObjectNode all(ObjectNode... routes) {
    ObjectNode subroute = handler("subroute");
    subroute.putArray("routes").addAll(List.of(routes));
    return subroute;
  }

  static ObjectNode text(int status, String text) {
    return withBody(handler("static_response").put("status_code", status), text);
  }

  /** Takes a status that may be one of Caddy's placeholders. */
  static ObjectNode text(String status, String text) {
    return withBody(handler("static_response").put("status_code", status), text);
  }

  private static ObjectNode withBody(ObjectNode answer, String text) {
    answer.put("body", text);
    answer.putObject("headers").putArray("Content-Type").add("text/plain; charset=utf-8");
    return answer;
  }

  /** Adds a step to the replacements in a header. */
  static void replace(ArrayNode steps, String pattern, String by) {
    steps.addObject().put("search_regexp", pattern).put("replace", by);
  }

  /** Returns a regular expression for any of these texts. */
  static String anyOf(Collection<String> texts) {
    return texts.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?:", ")"));
  }

  static ObjectNode to(String url) {
    ObjectNode answer = handler("static_response").put("status_code", 307);
    answer.putObject("headers").putArray("Location").add(url);
    return answer;
  }

  /** Returns a text in which Caddy finds no name of a value to put in its place. */
  static String plain(String text) {
    return text.replace("{", "%7B").replace("}", "%7D");
  }
}
