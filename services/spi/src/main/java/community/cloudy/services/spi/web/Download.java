package community.cloudy.services.spi.web;

import community.cloudy.base.BoundedInput;
import community.cloudy.base.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;
import java.util.Set;

/**
 * A document at a URL, as it comes. Redirects are followed on the same server alone, so that it
 * comes from where a person said.
 */
public final class Download implements Closeable {
  private static final int MILLIS = 30_000;
  private static final int MAX_VERSION = 200;
  private static final int MAX_REDIRECTS = 5;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
  private static final int HTTP = 80;
  private static final int HTTPS = 443;

  private final HttpURLConnection connection;
  private final int code;

  private Download(HttpURLConnection connection, int code) {
    this.connection = connection;
    this.code = code;
  }

  /**
   * Asks for a document; blocks.
   *
   * @param url of http or https
   * @param version the {@link #version} that is known, or empty
   * @throws IOException if the answer is neither the document nor that it is still the same
   */
  public static Download open(String url, String version) throws IOException {
    URI at = URI.create(url);
    for (int i = 0; i <= MAX_REDIRECTS; i++) {
      HttpURLConnection connection = ask(at, version);
      try {
        int code = connection.getResponseCode();
        boolean same = code == HttpURLConnection.HTTP_NOT_MODIFIED && !version.isEmpty();
        if (code == HttpURLConnection.HTTP_OK || same) {
          return new Download(connection, code);
        }
        at = next(at, code, Optional.ofNullable(connection.getHeaderField("Location")));
      } catch (IOException e) {
        connection.disconnect();
        throw e;
      }
      connection.disconnect();
    }
    throw new IOException("the server redirects more than " + MAX_REDIRECTS + " times");
  }

  private static HttpURLConnection ask(URI at, String version) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) at.toURL().openConnection();
    connection.setConnectTimeout(MILLIS);
    connection.setReadTimeout((int) Deadline.STALL.toMillis());
    connection.setInstanceFollowRedirects(false);
    if (!version.isEmpty()) {
      boolean isTag = version.startsWith("\"") || version.startsWith("W/");
      connection.setRequestProperty(isTag ? "If-None-Match" : "If-Modified-Since", version);
    }
    return connection;
  }

  /** Returns where an answer leads, if that is the server that gave it. */
  private static URI next(URI from, int code, Optional<String> location) throws IOException {
    return location
        .filter(to -> REDIRECTS.contains(code))
        .flatMap(to -> resolved(from, to))
        .filter(to -> isSameServer(from, to))
        .orElseThrow(
            () ->
                new IOException(
                    "the server answered "
                        + code
                        + location.map(to -> " and named " + to).orElse("")));
  }

  private static Optional<URI> resolved(URI from, String location) {
    try {
      return Optional.of(from.resolve(location));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // It is no address.
    }
  }

  /** Tells whether {@code to} is at the same port, or at the same host's usual one of HTTPS. */
  private static boolean isSameServer(URI from, URI to) {
    boolean toTls = "https".equalsIgnoreCase(to.getScheme());
    boolean isWeb = toTls || "http".equalsIgnoreCase(to.getScheme());
    boolean isLess = "https".equalsIgnoreCase(from.getScheme()) && !toTls;
    return isWeb
        && !isLess
        && String.valueOf(from.getHost()).equalsIgnoreCase(to.getHost())
        && (port(to) == port(from) || (toTls && port(to) == HTTPS));
  }

  private static int port(URI uri) {
    int usual = "https".equalsIgnoreCase(uri.getScheme()) ? HTTPS : HTTP;
    return uri.getPort() < 0 ? usual : uri.getPort();
  }

  /** Tells whether the document is still of the version that was known. */
  public boolean isSame() {
    return code == HttpURLConnection.HTTP_NOT_MODIFIED;
  }

  /** Returns by what to ask whether it is another; empty if the server does not say. */
  public String version() {
    return Optional.ofNullable(connection.getHeaderField("ETag"))
        .or(() -> Optional.ofNullable(connection.getHeaderField("Last-Modified")))
        .filter(version -> version.length() <= MAX_VERSION)
        .orElse("");
  }

  /**
   * Returns what it holds.
   *
   * @param most bytes, more of which are refused while reading
   */
  public InputStream content(long most) throws IOException {
    return new BoundedInput(
        new Whole(connection.getInputStream(), connection.getContentLengthLong()), most);
  }

  /** The JDK takes a connection that closes early for the end of the document. */
  private static final class Whole extends InputStream {
    private final InputStream in;
    private long missing;

    Whole(InputStream in, long announced) {
      this.in = in;
      missing = announced;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = in.read(buffer, offset, length);
      if (count < 0 && missing > 0) {
        throw new IOException("the download ended " + missing + " bytes early");
      }
      missing -= Math.max(0, count);
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  @Override
  public void close() {
    connection.disconnect();
  }
}
