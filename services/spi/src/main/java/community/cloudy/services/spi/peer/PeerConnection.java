package community.cloudy.services.spi.peer;

import community.cloudy.base.http.HttpConnection;
import community.cloudy.base.http.HttpReply;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.services.spi.web.StallTimeout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An HTTP connection to another node. Used by one thread; any thread may close it. */
public final class PeerConnection implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PeerConnection.class);

  private final Socket tcp;
  private final Socket stream;
  private final HttpConnection http;
  private Duration silence = Duration.ZERO;
  private volatile int unread;
  private volatile boolean isStalled;

  /** {@code stream} is {@code tcp} itself, or TLS over it. */
  PeerConnection(Socket tcp, Socket stream) throws IOException {
    this.tcp = tcp;
    this.stream = stream;
    StallTimeout writes = new StallTimeout(() -> silence, blocked -> closeUnlessReported());
    http = new HttpConnection(stream.getInputStream(), writes.output(stream.getOutputStream()));
  }

  /** Large buffers block a writer for long, while the other node reports that it still reads. */
  private void closeUnlessReported() throws IOException {
    int before = unread;
    unread = tcp.getInputStream().available();
    if (unread == before) {
      isStalled = true;
      close();
    }
  }

  static Socket dial(InetSocketAddress to, Duration timeout) throws IOException {
    Socket socket = new Socket(java.net.Proxy.NO_PROXY);
    try {
      socket.connect(to, (int) timeout.toMillis());
      socket.setTcpNoDelay(true);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  HttpReply exchange(PeerRequest request, String module) throws IOException {
    tcp.setSoTimeout((int) request.silence().toMillis());
    silence = request.silence();
    unread = 0;
    try {
      return http.exchange(
          request.method(),
          request.target(),
          request.fieldsFor(module),
          request.content(),
          request.length());
    } catch (IOException e) {
      throw isStalled ? new SocketTimeoutException("Write timed out") : e;
    }
  }

  /** An idle connection has nothing to read, not even its end. */
  boolean isStale() {
    try {
      tcp.setSoTimeout(1);
      int unused = stream.getInputStream().read();
      return true;
    } catch (IOException e) {
      return !(e instanceof SocketTimeoutException);
    }
  }

  /** Tells whether this host has lost the address that the connection comes from. */
  boolean hasLostSource() {
    return !HostNetwork.hasAddress(tcp.getLocalAddress());
  }

  /** Closes the TCP socket: closing TLS would wait for a blocked writer. */
  @Override
  public void close() {
    try {
      tcp.close();
    } catch (IOException e) {
      log.debug("Could not close a connection", e);
    }
  }
}
