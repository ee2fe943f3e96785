package community.cloudy.services.spi.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Json;

/** Reads a long list {@link Page page} by page. */
public final class Pages {
  private Pages() {}

  /**
   * Returns the first {@code most} entries as one answer.
   *
   * @param path with the list's filters, and no limit
   * @param list the field that has the entries
   */
  public static JsonNode first(Api api, String path, String list, long most) {
    ArrayNode all = Json.array();
    ObjectNode page;
    String cursor = Page.START;
    do {
      long limit = Math.min(Page.MOST, most - all.size());
      page =
          (ObjectNode)
              api.get(
                  path + (path.contains("?") ? "&" : "?") + "limit=" + limit + "&cursor=" + cursor);
      page.path(list).forEach(all::add);
      cursor = page.path("next_cursor").asText();
    } while (!cursor.isEmpty() && all.size() < most);
    page.remove("next_cursor");
    return page.set(list, all);
  }

  /**
   * Returns a whole list. Only one that the agent has cut off is paged, so a short one keeps its
   * order, and an agent without cursors answers as far as it can.
   *
   * @param cut how many entries the agent sends without a cursor
   */
  public static JsonNode all(Api api, String path, String list, int cut) {
    JsonNode plain = api.get(path);
    try {
      return plain.path(list).size() < cut ? plain : first(api, path, list, Long.MAX_VALUE);
    } catch (CliException e) {
      if (e.is("bad-request")) {
        return plain;
      }
      throw e;
    }
  }
}
