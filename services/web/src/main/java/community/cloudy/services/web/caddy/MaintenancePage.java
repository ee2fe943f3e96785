package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What visitors get instead of sites whose stack is being updated or restored. Caddy answers by
 * itself, so the page stays while the agent is down.
 *
 * @param stacks the stack behind each closed endpoint
 * @param pass the value of {@link #PASS} that lets the node's health checks through; it is no login
 * @param pages the HTML by language
 */
public record MaintenancePage(
    Map<ServiceEndpoint, String> stacks, String pass, Map<String, String> pages) {
  /** No site is closed. */
  public static final MaintenancePage NONE = new MaintenancePage(Map.of(), "", Map.of());

  /** The header of the node's health checks; no site sees it. */
  public static final String PASS = "X-Cloudy-Check";

  /** After how many seconds visitors try again. */
  public static final String RETRY_AFTER = "15";

  /**
   * Returns the name of a file among the pages without which a stack is open. A full disk takes no
   * new configuration, but that file can still be deleted.
   */
  public static String marker(String stack) {
    return "maintenance." + stack;
  }

  /** Returns what answers in a site's place, if it is closed; {@code folder} has the pages. */
  Optional<ObjectNode> handler(Site site, Path folder) {
    return Optional.ofNullable(stacks.get(site.at())).map(stack -> handler(stack, folder));
  }

  private ObjectNode handler(String stack, Path folder) {
    ObjectNode check = Json.object();
    Json.texts(check.putObject("header"), PASS, List.of(pass));
    ObjectNode closed = Json.not(check);
    closed
        .putObject("file")
        .put("root", folder.toString())
        .putArray("try_files")
        .add("/" + marker(stack));
    return Json.all(
        Json.passing(
            closed,
            Json.all(
                Json.route(List.of(Json.language("ca")), answer("ca")),
                Json.route(List.of(Json.language("es")), answer("es")),
                Json.route(List.of(), answer("en")))));
  }

  private ObjectNode answer(String language) {
    ObjectNode answer =
        Json.handler("static_response")
            .put("status_code", 503)
            .put("body", pages.getOrDefault(language, ""));
    ObjectNode headers = answer.putObject("headers");
    headers.putArray("Content-Type").add("text/html; charset=utf-8");
    headers.putArray("Cache-Control").add("no-store");
    headers.putArray("Retry-After").add(RETRY_AFTER);
    return answer;
  }
}
