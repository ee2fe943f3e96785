package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Body;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.GossipConfig;
import community.cloudy.agent.invite.Invitations;
import community.cloudy.agent.invite.SharedSettings;
import community.cloudy.agent.invite.TakenName;
import community.cloudy.agent.invite.Welcome;
import community.cloudy.agent.revocation.Revocations;
import community.cloudy.auth.Secret;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.serf.KeyReport;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.settings.Values;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Lets new nodes into the community. */
final class InvitationsEndpoint {
  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration LONGEST = Duration.ofDays(30);
  private static final int MEMBERS = 5;
  private static final int KEY_DIGITS = 16;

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
      InetAddress listen = InetAddress.getByName(node.config().gossip().bind().host());

      Invitations.Made made =
          node.invitations().make(listen, node.peers().addresses()::of, valid, () -> welcome(key));
      node.people()
          .accounts()
          .noteIssued(issuer, () -> node.invitations().withdraw(made.invitation().id()));
      return Reply.json(new Invited(json(made.invitation()), made.code().text()));
    } catch (IOException e) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("not-invited", e));
    }
  }

  private Welcome welcome(Secret key) {
    AgentConfig config = node.config();
    GossipConfig gossip = config.gossip();
    // One with an account of its own takes more than a new node can be told.
    Optional<LdapConfig> ldap =
        config.auth().ldap().filter(directory -> directory.account().isEmpty());
    return new Welcome(
        config.node().community(),
        members(),
        gossip.profile().name().toLowerCase(Locale.ROOT),
        gossip.label(),
        key,
        ldap.map(directory -> directory.servers().stream().map(String::valueOf).toList())
            .orElse(List.of()),
        ldap.map(LdapConfig::base).orElse(""),
        SharedSettings.of(ldap, config.discovery().revokers()),
        taken(),
        node.peers().addresses().gossip());
  }

  /** Returns the names in use, those of running nodes first. That of a revoked key is free. */
  private List<TakenName> taken() {
    List<String> exposed =
        node.community().revocations().map(Revocations::exposedTo).orElse(List.of());
    Map<String, TakenName> names = new TreeMap<>();
    for (Member member : node.community().members()) {
      names.put(
          member.name(), new TakenName(member.name(), "", member.status() == MemberStatus.ALIVE));
    }
    for (Discovery.Pin pin : node.community().services().pins()) {
      TakenName member = names.remove(pin.node());
      if (!node.community().revoked().containsKey(pin.key()) || exposed.contains(pin.node())) {
        names.put(
            pin.node(),
            new TakenName(
                pin.node(),
                pin.key().fingerprint().substring(0, KEY_DIGITS),
                member != null && member.alive()));
      }
    }
    return names.values().stream().sorted(Comparator.comparing(it -> !it.alive())).toList();
  }

  /** Returns this node and some others, for the day it is off. */
  private List<String> members() {
    Member self = node.community().localMember();
    return Stream.concat(
            Stream.of(self),
            node.community().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .filter(member -> !member.name().equals(self.name())))
        .limit(MEMBERS)
        .map(member -> member.endpoint().toString())
        .toList();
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
        one.guest().map(InetAddress::getHostAddress));
  }
}
