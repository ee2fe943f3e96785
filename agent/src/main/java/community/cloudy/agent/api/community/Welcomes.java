package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.GossipConfig;
import community.cloudy.agent.invite.Invitations;
import community.cloudy.agent.invite.SharedSettings;
import community.cloudy.agent.invite.TakenName;
import community.cloudy.agent.invite.Welcome;
import community.cloudy.agent.revocation.Revocations;
import community.cloudy.auth.Secret;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.gossip.discovery.Discovery;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Connects the open invitations to the node: what guests are told, and who has invited them. */
public record Welcomes(Node node) {
  private static final int MEMBERS = 5;
  private static final int KEY_DIGITS = 16;

  /** Opens the invitations of the agent before again. */
  public void start() {
    node.invitations().start(listen(), this::welcome);
    node.invitations().list().forEach(this::endWithIssuer);
  }

  InetAddress listen() {
    return new InetSocketAddress(node.config().gossip().bind().host(), 0).getAddress();
  }

  void endWithIssuer(Invitations.Invitation one) {
    node.people().accounts().noteIssued(one.issuer(), () -> node.invitations().withdraw(one.id()));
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
}
