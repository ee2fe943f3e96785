package community.cloudy.agent.invite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.auth.Secret;
import community.cloudy.services.spi.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * What a new node must know of its community.
 *
 * @param community its name; may be empty
 * @param join {@code host:port} of some members
 * @param profile the kind of network
 * @param label that keeps it apart from others; may be empty
 * @param key the gossip key in base64; empty where there is none
 * @param ldap servers of its directory; none where there is none, or where it needs an account
 * @param ldapBase the DN below which its people are
 */
public record Welcome(
    String community,
    List<String> join,
    String profile,
    String label,
    Secret key,
    List<String> ldap,
    String ldapBase) {
  /** Copies the lists. */
  public Welcome {
    join = List.copyOf(join);
    ldap = List.copyOf(ldap);
  }

  byte[] json() {
    ObjectNode json =
        Json.object()
            .put("community", community)
            .put("profile", profile)
            .put("label", label)
            .put("key", key.revealText())
            .put("ldap_base", ldapBase);
    join.forEach(json.putArray("join")::add);
    ldap.forEach(json.putArray("ldap")::add);
    return Json.write(json);
  }

  /** Reads what {@link #json} wrote, also one of a later version, which may say more. */
  static Welcome parse(byte[] bytes) {
    JsonNode json = Json.read(bytes);
    return new Welcome(
        json.path("community").asText(),
        texts(json.path("join")),
        json.path("profile").asText(),
        json.path("label").asText(),
        Secret.of(json.path("key").asText()),
        texts(json.path("ldap")),
        json.path("ldap_base").asText());
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(text -> texts.add(text.asText()));
    return texts;
  }
}
