package community.cloudy.containers.apps;

import community.cloudy.base.BoundedInput;
import community.cloudy.base.Deadline;
import community.cloudy.base.http.HttpConnection;
import community.cloudy.base.http.HttpReply;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * What a web server answers to one request for a file, over a connection of its own to an address
 * that was judged before: no name can lead this node to what only this node reaches.
 */
public final class WebAnswer implements Closeable {
  private static final int MAX_HEAD = 16 * 1024;

  private final URI uri;
  private final Socket socket;
  private final HttpReply reply;

  private WebAnswer(URI uri, Socket socket, Deadline deadline) throws IOException {
    this.uri = uri;
    this.socket = socket;
    String path =
        uri.getRawPath() + Optional.ofNullable(uri.getRawQuery()).map(q -> "?" + q).orElse("");
    reply =
        connection(socket, deadline, MAX_HEAD)
            .get(
                path,
                Map.of(
                    "Host",
                    uri.getRawAuthority(),
                    "User-Agent",
                    "cloudy",
                    "Accept-Encoding",
                    "identity"));
  }

  /**
   * Asks for the file at {@code uri}.
   *
   * @param host the address to ask
   */
  public static WebAnswer of(URI uri, InetAddress host, Deadline deadline) throws IOException {
    boolean secure = "https".equals(uri.getScheme());
    int port = uri.getPort() >= 0 ? uri.getPort() : secure ? 443 : 80;
    Socket socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(host, port), deadline.patience());
      socket.setSoTimeout(deadline.patience());
      return new WebAnswer(uri, secure ? secured(socket, uri.getHost(), port) : socket, deadline);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Returns a connection that reads until the deadline. */
  static HttpConnection connection(Socket socket, Deadline deadline, int maxHead)
      throws IOException {
    InputStream patient =
        new FilterInputStream(socket.getInputStream()) {
          @Override
          public int read(byte[] buffer, int offset, int length) throws IOException {
            socket.setSoTimeout(deadline.readMillis());
            int read = super.read(buffer, offset, length);
            deadline.moved(read);
            return read;
          }
        };
    return new HttpConnection(patient, socket.getOutputStream(), maxHead);
  }

  private static Socket secured(Socket socket, String host, int port) throws IOException {
    SSLSocketFactory tls = (SSLSocketFactory) SSLSocketFactory.getDefault();
    SSLSocket secure = (SSLSocket) tls.createSocket(socket, host, port, true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return secure;
  }

  /** Returns what the head says of {@code name}. */
  public Optional<String> header(String name) {
    return reply.field(name);
  }

  /** Returns where to ask instead, if the answer says so. */
  public Optional<URI> redirect() throws IOException {
    if (reply.status() < 300 || reply.status() > 399) {
      return Optional.empty();
    }
    try {
      return Optional.of(uri.resolve(header("Location").orElse("")));
    } catch (IllegalArgumentException e) {
      throw new IOException("the server redirects to another place, which is no address", e);
    }
  }

  /**
   * Returns the file.
   *
   * @param most after which reading it fails
   */
  public InputStream body(long most) throws IOException {
    if (reply.status() != 200) {
      throw new IOException("the server answered " + reply.status());
    }
    if (reply.length() > most) {
      throw new IOException("it has more than " + most + " bytes");
    }
    return new BoundedInput(reply.content(), most);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
