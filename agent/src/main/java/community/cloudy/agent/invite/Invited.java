package community.cloudy.agent.invite;

import community.cloudy.agent.community.Dialler;
import community.cloudy.base.Message;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.settings.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An invitation that its node has answered: for the first form, {@code cloudy setup} and a box that
 * joins later.
 *
 * @param guest who has it
 * @param welcome what it brings
 */
public record Invited(Guest guest, Welcome welcome) {
  /** The keys of the configuration that {@link #settings} decides. */
  public static final Set<String> KEYS =
      Set.of(
          "node.community",
          "gossip.join",
          "gossip.profile",
          "gossip.label",
          "gossip.encrypt_key_file",
          "gossip.keyring_file",
          "discovery.revokers");

  private static final int GOSSIP_PORT = 7946;
  private static final int PATIENCE_MS = 10_000;

  /**
   * Refuses an invitation where addresses are asked for.
   *
   * @throws ServiceException {@link Code#INVALID}
   */
  public static void refuseAmong(List<String> addresses) {
    if (addresses.stream().anyMatch(InviteCode::resembles)) {
      throw new ServiceException(Code.INVALID, Message.of("invitation-is-no-address"));
    }
  }

  /**
   * Reads what somebody pasted.
   *
   * @throws ServiceException {@link Code#INVALID}
   */
  public static InviteCode code(String written) {
    try {
      return InviteCode.parse(written);
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("invitation-unreadable"), e);
    }
  }

  /**
   * Asks the inviting node; blocks. The invitation stays good for this machine until {@link #done}.
   *
   * @throws ServiceException {@link Code#CONFLICT}, with the cause
   */
  public static Invited by(InviteCode code) {
    try {
      Guest guest = new Guest(code);
      return new Invited(guest, guest.welcome());
    } catch (IOException e) {
      throw new ServiceException(Code.CONFLICT, Message.of("invitation-refused", e), e);
    }
  }

  /**
   * Makes sure that a member's gossip port answers; blocks. A router may forward only the
   * invitation's.
   *
   * @throws ServiceException {@link Code#CONFLICT}
   */
  public void requireMember() {
    try {
      List<HostPort> members =
          welcome.join().stream().map(it -> HostPort.parse(it, GOSSIP_PORT)).toList();
      var unused = Dialler.dial(members, members.get(0), Invited::connect, late -> {});
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("invitation-no-member", String.join(", ", welcome.join())), e);
    }
  }

  private static HostPort connect(HostPort member) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(member.host(), member.port()), PATIENCE_MS);
      return member;
    }
  }

  /**
   * Returns what makes a configured node a member. The community's LDAP directory is left out: its
   * people would get the web proxy of a node that is in use already.
   *
   * @param keyFile where the gossip key is; empty if the community has none
   */
  public Map<String, Object> settings(String keyFile) {
    return Map.of(
        "node.community", welcome.community(),
        "gossip.join", welcome.join(),
        "gossip.profile", welcome.profile(),
        "gossip.label", welcome.label(),
        "gossip.encrypt_key_file", keyFile,
        "gossip.keyring_file", "",
        "discovery.revokers", welcome.shared().revokers());
  }

  /** Closes the invitation, or returns why it will only end by itself. */
  public Optional<String> done() {
    try {
      guest.done();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("The invitation stays open until its time is over: " + e.getMessage());
    }
  }
}
