package community.cloudy.agent.invite;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.auth.Secret;
import community.cloudy.services.spi.json.Json;
import community.cloudy.settings.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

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
 * @param shared further settings that all nodes have alike
 * @param taken the names that its nodes have
 * @param inviter the gossip endpoints of the inviting node, first the one that is in {@code join}
 */
public record Welcome(
    String community,
    List<String> join,
    String profile,
    String label,
    Secret key,
    List<String> ldap,
    String ldapBase,
    SharedSettings shared,
    List<TakenName> taken,
    List<HostPort> inviter) {
  /** A guest reads 64 KiB at most. */
  private static final int NAMES_BYTES = 48 * 1024;

  private static final int BYTES_BESIDE_NAME = 32;

  /** Copies the lists. */
  public Welcome {
    join = List.copyOf(join);
    ldap = List.copyOf(ldap);
    taken = List.copyOf(taken);
    inviter = List.copyOf(inviter);
  }

  /** Makes one without further settings and names. */
  public Welcome(
      String community,
      List<String> join,
      String profile,
      String label,
      Secret key,
      List<String> ldap,
      String ldapBase) {
    this(
        community,
        join,
        profile,
        label,
        key,
        ldap,
        ldapBase,
        SharedSettings.NONE,
        List.of(),
        List.of());
  }

  /** Returns the node from which the one with this fingerprint would take {@code name}. */
  public Optional<TakenName> clash(String name, String fingerprint) {
    return taken.stream().filter(it -> it.clashesWith(name, fingerprint)).findFirst();
  }

  /**
   * Returns it for a guest that has reached the inviting node at {@code host}, and joins there too.
   */
  Welcome reachedAt(String host) {
    List<String> all =
        Stream.concat(
                inviter.stream()
                    .skip(1)
                    .filter(it -> it.host().equals(host))
                    .map(HostPort::toString),
                join.stream())
            .distinct()
            .toList();
    return new Welcome(community, all, profile, label, key, ldap, ldapBase, shared, taken, inviter);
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
    inviter.stream().map(HostPort::toString).forEach(json.putArray("inviter")::add);
    ldap.forEach(json.putArray("ldap")::add);
    shared.ldap().forEach(json.putObject("ldap_settings")::put);
    shared.revokers().forEach(json.putArray("revokers")::add);
    ArrayNode names = json.putArray("taken");
    int room = NAMES_BYTES;
    for (TakenName it : taken) {
      room -= it.node().getBytes(UTF_8).length + BYTES_BESIDE_NAME;
      if (room >= 0) {
        names.addArray().add(it.node()).add(it.key()).add(it.alive());
      }
    }
    return Json.write(json);
  }

  /** Reads what {@link #json} wrote, also one of a later version, which may say more. */
  static Welcome parse(byte[] bytes) {
    JsonNode json = Json.read(bytes);
    Map<String, String> ldap = new TreeMap<>();
    json.path("ldap_settings").forEachEntry((key, value) -> ldap.put(key, value.asText()));
    return new Welcome(
        json.path("community").asText(),
        texts(json.path("join")),
        json.path("profile").asText(),
        json.path("label").asText(),
        Secret.of(json.path("key").asText()),
        texts(json.path("ldap")),
        json.path("ldap_base").asText(),
        new SharedSettings(ldap, texts(json.path("revokers"))),
        json.path("taken")
            .valueStream()
            .map(
                it ->
                    new TakenName(it.path(0).asText(), it.path(1).asText(), it.path(2).asBoolean()))
            .toList(),
        texts(json.path("inviter")).stream().map(HostPort::parse).toList());
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(text -> texts.add(text.asText()));
    return texts;
  }
}
