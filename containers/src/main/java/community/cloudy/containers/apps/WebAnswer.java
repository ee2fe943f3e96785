package community.cloudy.containers.apps;

import community.cloudy.base.Deadline;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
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
  private final Deadline deadline;
  private final Socket socket;
  private final InputStream in;
  private final String head;

  private WebAnswer(URI uri, Socket socket, Deadline deadline) throws IOException {
    this.uri = uri;
    this.deadline = deadline;
    this.socket = socket;
    String path =
        uri.getRawPath() + Optional.ofNullable(uri.getRawQuery()).map(q -> "?" + q).orElse("");
    String request =
        String.join(
            "\r\n",
            "GET " + path + " HTTP/1.1",
            "Host: " + uri.getRawAuthority(),
            "User-Agent: cloudy",
            "Accept-Encoding: identity",
            "Connection: close",
            "",
            "");
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    this.in = new BufferedInputStream(socket.getInputStream());
    this.head = line("\r\n\r\n");
    if (!head.matches("(?s)HTTP/1\\.[01] [1-5][0-9][0-9][ \r].*")) {
      throw new IOException("the server does not speak HTTP");
    }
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

  private static Socket secured(Socket socket, String host, int port) throws IOException {
    SSLSocketFactory tls = (SSLSocketFactory) SSLSocketFactory.getDefault();
    SSLSocket secure = (SSLSocket) tls.createSocket(socket, host, port, true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return secure;
  }

  /** Reads until {@code end} has come. */
  private String line(String end) throws IOException {
    StringBuilder text = new StringBuilder();
    while (text.indexOf(end, text.length() - end.length()) < 0) {
      socket.setSoTimeout(deadline.patience());
      int next = in.read();
      if (next < 0 || text.length() >= MAX_HEAD) {
        throw new IOException("the server's answer has no proper head");
      }
      text.append((char) next);
    }
    return text.toString();
  }

  /** Returns what the head says of {@code name}. */
  public Optional<String> header(String name) {
    String wanted = name.toLowerCase(Locale.ROOT) + ":";
    return head.lines()
        .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(wanted))
        .map(line -> line.substring(wanted.length()).strip())
        .findFirst();
  }

  private int status() {
    return Integer.parseInt(head.substring(9, 12));
  }

  /** Returns where to ask instead, if the answer says so. */
  public Optional<URI> redirect() throws IOException {
    if (status() < 300 || status() > 399) {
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
    if (status() != 200) {
      throw new IOException("the server answered " + status());
    }
    Optional<String> encoding = header("Transfer-Encoding");
    if (encoding.isPresent()) {
      if (!encoding.get().equalsIgnoreCase("chunked")) {
        throw new IOException("the server encodes its answer as " + encoding.get());
      }
      return new Body(most, 0, true);
    }
    String length = header("Content-Length").orElse("");
    if (!length.matches("[0-9]{0,15}")) {
      throw new IOException("the server's answer has no proper head");
    }
    long bytes = length.isEmpty() ? -1 : Long.parseLong(length);
    if (bytes > most) {
      throw new IOException("it has more than " + most + " bytes");
    }
    return new Body(most, bytes, false);
  }

  /** The content, of a known length, in chunks (RFC 9112, 7.1), or until the server hangs up. */
  private final class Body extends InputStream {
    private final long most;
    private final boolean chunked;
    private long left;
    private long read;
    private boolean ended;

    Body(long most, long length, boolean chunked) {
      this.most = most;
      this.left = length;
      this.chunked = chunked;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      if (left == 0 && chunked && !ended) {
        nextChunk();
      }
      if (left == 0 || length == 0) {
        return length == 0 ? 0 : -1;
      }
      socket.setSoTimeout(deadline.patience());
      int got = in.read(buffer, offset, left < 0 ? length : (int) Math.min(length, left));
      if (got < 0) {
        if (left > 0) {
          throw new IOException("the answer ended early");
        }
        return -1;
      }
      left -= left > 0 ? got : 0;
      read += got;
      if (read > most) {
        throw new IOException("it has more than " + most + " bytes");
      }
      return got;
    }

    private void nextChunk() throws IOException {
      String size = line("\r\n").strip();
      // After a chunk stands the end of its line.
      size = (size.isEmpty() ? line("\r\n") : size).split(";", 2)[0].strip();
      if (!size.matches("[0-9a-fA-F]{1,12}")) {
        throw new IOException("the server's answer has no proper chunks");
      }
      left = Long.parseLong(size, 16);
      ended = left == 0;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
