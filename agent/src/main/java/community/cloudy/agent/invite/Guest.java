package community.cloudy.agent.invite;

import community.cloudy.agent.community.Dialler;
import community.cloudy.base.Message;
import community.cloudy.settings.HostPort;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;

/** A new node with an invitation. */
public final class Guest {
  static final String KNOCK = "knock";
  static final String DONE = "done";
  static final int UNKNOWN = -1;
  private static final int PATIENCE_MS = 10_000;
  private static final int MOST = 64 * 1024;

  private final InviteCode code;
  private HostPort answered;

  /** Takes the code that it was given. */
  public Guest(InviteCode code) {
    this.code = code;
    answered = code.doors().get(0);
  }

  InviteCode code() {
    return code;
  }

  /**
   * Asks for what the invitation brings. It stays good for this machine until {@link #done}.
   *
   * @throws IOException with a message for people
   */
  public Welcome welcome() throws IOException {
    Dialler.Reached<HostPort, Welcome> reached =
        Dialler.dial(code.doors(), answered, this::knock, late -> {});
    answered = reached.address();
    return reached.result().reachedAt(answered.host());
  }

  private Welcome knock(HostPort door) throws IOException {
    try {
      return Welcome.parse(code.open(ask(door, KNOCK)));
    } catch (IllegalArgumentException e) {
      throw new IOException(Message.of("invitation-not-theirs", door).toString(), e);
    }
  }

  /** Says that the invitation has served its purpose. */
  public void done() throws IOException {
    ask(answered, DONE);
  }

  private byte[] ask(HostPort door, String purpose) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(door.host(), door.port()), PATIENCE_MS);
      socket.setSoTimeout(PATIENCE_MS);
      socket.getOutputStream().write(code.proof(purpose));
      DataInputStream in = new DataInputStream(socket.getInputStream());
      int length = in.readInt();
      if (length >= 0 && length <= MOST) {
        return in.readNBytes(length);
      }
    } catch (SocketException | UnknownHostException | SocketTimeoutException | EOFException e) {
      // The door is open only as long as somebody is expected.
      throw new IOException(Message.of("invitation-unanswered", door, e).toString(), e);
    }
    throw new IOException(Message.of("invitation-spent").toString());
  }
}
