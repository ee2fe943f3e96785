package community.cloudy.agent.community;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** How members and payloads look in JSON, in the API's answers and in events alike. */
public final class CommunityJson {
  private CommunityJson() {}

  /** Who and where a member is, its status and its tags; on Earth, too, if it says so. */
  @Doc(name = "MemberEventData")
  public record About(
      String name,
      @Doc("ip:port") String address,
      MemberStatus status,
      Map<String, String> tags,
      @Flat Optional<Place> place) {
    /** Tells of {@code member}. */
    public static About of(Member member) {
      return new About(
          member.name(),
          member.endpoint().toString(),
          member.status(),
          member.tags(),
          Place.of(member));
    }
  }

  /**
   * Returns what {@link About} says, without the means that reading records takes: each agent tells
   * of itself when it starts, and many of nothing else.
   */
  static ObjectNode member(Member member) {
    ObjectNode json =
        Json.object()
            .put("name", member.name())
            .put("address", member.endpoint().toString())
            .put("status", RecordJson.word(member.status()));
    ObjectNode tags = json.putObject("tags");
    member.tags().forEach(tags::put);
    Place.of(member)
        .ifPresent(at -> json.put("latitude", at.latitude()).put("longitude", at.longitude()));
    return json;
  }

  /** Some bytes. */
  public record Payload(
      @Doc("As text.") String payload, @Doc("Exactly, in base64.") String payloadBase64) {
    /** Tells of {@code payload}. */
    public static Payload of(Bytes payload) {
      return new Payload(payload.utf8(), Base64.getEncoder().encodeToString(payload.array()));
    }
  }
}
