package community.cloudy.agent.invite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.auth.Secret;
import community.cloudy.settings.HostPort;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Guests and the door, over loopback. */
@Timeout(60)
final class InvitationsTest {
  private static final Welcome WELCOME =
      new Welcome(
          "vall d'Àger",
          List.of("10.1.2.3:7946"),
          "mesh",
          "",
          Secret.of("planted-canary"),
          List.of(),
          "");

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  @TempDir private Path folder;
  private Invitations invitations;

  @BeforeEach
  void start() {
    invitations = new Invitations(now::get, new SecureRandom(), folder.resolve("invitations.json"));
    invitations.start(InetAddress.getLoopbackAddress(), key -> WELCOME);
  }

  @AfterEach
  void close() {
    invitations.close();
  }

  private InviteCode make() throws IOException {
    InetAddress here = InetAddress.getLoopbackAddress();
    return invitations
        .make(
            here,
            port -> List.of(new HostPort("127.0.0.1", port)),
            Duration.ofHours(1),
            WELCOME.key(),
            "maria")
        .code();
  }

  private static void refuses(InviteCode code) {
    assertThatThrownBy(() -> new Guest(code).welcome())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("already used, has expired");
  }

  @Test
  void anOpenOneOutlastsARestartAndAWithdrawnOrUsedOneDoesNot() throws IOException {
    InviteCode withdrawn = make();
    InviteCode used = make();
    InviteCode kept = make();
    invitations.withdraw("1");
    new Guest(used).done();

    int port = invitations.port().orElseThrow();
    invitations.close();
    await().ignoreExceptions().until(() -> isFree(port));
    start();

    assertThat(invitations.list()).extracting(Invitations.Invitation::id).containsExactly("3");
    assertThat(new Guest(kept).welcome().community()).isEqualTo(WELCOME.community());
    refuses(withdrawn);
    refuses(used);
  }

  /** The thread that accepts lets go of the port a moment after it is closed. */
  private static boolean isFree(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    }
  }

  @Test
  void aGuestMayAskAgainUntilItIsIn() throws IOException {
    Guest guest = new Guest(make());

    assertThat(guest.welcome()).isEqualTo(WELCOME);
    assertThat(guest.welcome()).isEqualTo(WELCOME);
    assertThat(invitations.list())
        .singleElement()
        .satisfies(one -> assertThat(one.guest()).contains("127.0.0.1"));

    InviteCode other = make();
    guest.done();
    refuses(guest.code());
    assertThat(new Guest(other).welcome()).isEqualTo(WELCOME);
  }

  @Test
  void nobodyComesInWithAnotherCodeOrTooLate() throws IOException {
    InviteCode code = make();
    refuses(InviteCode.at(code.doors(), new SecureRandom()));

    // The port closes with the last invitation, and then nobody answers at all.
    now.set(Instant.EPOCH.plus(Duration.ofMinutes(1)));
    InviteCode later = make();
    now.set(Instant.EPOCH.plus(Duration.ofHours(1)));
    refuses(code);
    assertThat(invitations.list()).hasSize(1);
    assertThat(invitations.has(later)).isTrue();
  }

  @Test
  void aGuestJoinsAtTheAddressWhereItsInviterAnswers() throws IOException {
    HostPort stranger = make().doors().get(0);
    Welcome welcome =
        new Welcome(
            "",
            WELCOME.join(),
            "lan",
            "",
            WELCOME.key(),
            List.of(),
            "",
            SharedSettings.NONE,
            List.of(),
            Stream.of("10.1.2.3:7946", "127.0.0.1:7000", "127.0.0.2:7001")
                .map(HostPort::parse)
                .toList());
    try (Invitations inviter =
        new Invitations(now::get, new SecureRandom(), folder.resolve("other.json"))) {
      inviter.start(Hosts.address("127.0.0.2"), key -> welcome);
      InviteCode code =
          inviter
              .make(
                  Hosts.address("127.0.0.2"),
                  port -> List.of(stranger, new HostPort("127.0.0.2", port)),
                  Duration.ofHours(1),
                  welcome.key(),
                  "maria")
              .code();
      Guest guest = new Guest(InviteCode.parse(code.text()));

      assertThat(guest.welcome().join()).containsExactly("127.0.0.2:7001", "10.1.2.3:7946");
      guest.done();
      assertThat(inviter.list()).isEmpty();
      assertThat(invitations.list().get(0).guest()).isEmpty();
    }
  }

  @Test
  void withdrawnIsGone() throws IOException {
    InviteCode code = make();
    InviteCode stays = make();

    assertThat(invitations.withdraw("1")).isTrue();
    assertThat(invitations.withdraw("1")).isFalse();
    refuses(code);
    assertThat(new Guest(stays).welcome()).isEqualTo(WELCOME);
  }

  @Test
  void thereIsADoorOnlyWhileSomebodyIsExpected() throws IOException {
    Guest guest = new Guest(make());
    guest.welcome();
    guest.done();

    // The next connection finds the door closed, or sees it close.
    assertThatThrownBy(guest::welcome).isInstanceOf(IOException.class);
    assertThat(new Guest(make()).welcome()).isEqualTo(WELCOME);
  }
}
