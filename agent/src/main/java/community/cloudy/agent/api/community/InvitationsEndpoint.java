package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Body;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.invite.Invitations;
import community.cloudy.auth.Secret;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.gossip.serf.KeyReport;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.settings.Values;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets new nodes into the community. */
final class InvitationsEndpoint {
  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration LONGEST = Duration.ofDays(30);

  private final Node node;

  record Invite(@Doc(value = "The validity period, 1m to 30d.", fallback = "24h") String valid) {}

  record InvitationJson(
      String id,
      Instant expires,
      @Doc("The address that first used the invitation; no other address can use it after that.")
          Optional<String> guest) {}

  record Invited(
      @Flat InvitationJson invitation,
      @Doc("For cloudy setup --invitation, cloudy join, or the dashboard.") String code) {}

  @Doc(name = "Invitations")
  record InvitationList(List<InvitationJson> invitations) {}

  record InvitationId(String id) {}

  InvitationsEndpoint(Node node) {
    this.node = node;
  }

  CompletableFuture<Reply> make(Call call) {
    Invite asked = call.body().as(Invite.class);
    CommunityEndpoints.requireOpen(node);
    Duration valid = Body.made("valid", () -> valid(asked.valid()));
    return key().thenApply(key -> made(valid, key, call.caller().known().login()));
  }

  /** Reads a time from a minute to thirty days. */
  static Duration valid(String text) {
    Duration time = Values.time(text);
    if (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0) {
      throw new InvalidValueException(Message.of("invitation-time-bounds"));
    }
    return time;
  }

  /**
   * Returns the key that most members encrypt with: it may be another than this node began with.
   */
  private CompletableFuture<Secret> key() {
    List<Secret> own = node.config().gossip().keys();
    if (own.isEmpty()) {
      return CompletableFuture.completedFuture(Secret.of(""));
    }
    String first = Base64.getEncoder().encodeToString(own.get(0).reveal());
    return node.community()
        .listKeys()
        .thenApply(KeyReport::primaryKeys)
        .thenApply(keys -> keys.entrySet().stream().max(Map.Entry.comparingByValue()))
        .thenApply(most -> Secret.of(most.map(Map.Entry::getKey).orElse(first)));
  }

  private Reply made(Duration valid, Secret key, String issuer) {
    try {
      Welcomes welcomes = new Welcomes(node);
      Invitations.Made made =
          node.invitations()
              .make(welcomes.listen(), node.peers().addresses()::of, valid, key, issuer);
      welcomes.endWithIssuer(made.invitation());
      return Reply.json(new Invited(json(made.invitation()), made.code().text()));
    } catch (IOException e) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("not-invited", e));
    }
  }

  CompletableFuture<Reply> list(Call call) {
    return Reply.now(
        new InvitationList(node.invitations().list().stream().map(this::json).toList()));
  }

  CompletableFuture<Reply> withdraw(Call call) {
    String id = call.at("id");
    if (!node.invitations().withdraw(id)) {
      throw new ApiException(ProblemCode.NOT_FOUND, Message.of("invitation-not-found", id));
    }
    return Reply.now(new InvitationId(id));
  }

  private InvitationJson json(Invitations.Invitation one) {
    return new InvitationJson(
        one.id(),
        node.clock().instant().plus(one.left()).truncatedTo(ChronoUnit.SECONDS),
        one.guest());
  }
}
