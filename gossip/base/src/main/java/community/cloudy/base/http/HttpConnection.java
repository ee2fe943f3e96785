package community.cloudy.base.http;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.ProtocolVersion;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestWriter;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.IdentityInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.impl.io.SessionOutputBufferImpl;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicLineParser;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.message.StatusLine;
import org.apache.hc.core5.util.CharArrayBuffer;

/**
 * An HTTP/1.1 client connection, on Apache HttpCore. The caller opens and closes the transport, and
 * so chooses the address, TLS and timeouts. It follows no redirect. Used by one thread.
 */
public final class HttpConnection {
  private static final int USUAL_HEAD = 16 << 10;

  /** Fits one TLS record; 16 KiB would take a second, and each costs as much as its bytes do. */
  private static final int BUFFER = 16_000;

  private static final Http1Config HEAD =
      Http1Config.custom()
          .setMaxLineLength(-1)
          .setMaxHeaderCount(-1)
          .setMaxEmptyLineCount(1)
          .build();
  private static final Http1Config TRAILERS =
      Http1Config.custom().setMaxLineLength(1024).setMaxHeaderCount(32).build();
  private static final Pattern STATUS =
      Pattern.compile("(HTTP/1\\.[01]|ICY) [1-5][0-9]{2}( .*)?", Pattern.DOTALL);
  private static final String CUT = "its answer was cut short";

  private final InputStream in;
  private final OutputStream out;
  private final int maxHead;
  private final SessionInputBufferImpl received;
  private final SessionOutputBufferImpl unsent = new SessionOutputBufferImpl(BUFFER);
  private boolean hasEnded;

  /** Makes one that accepts response headers of {@code maxHead} bytes. */
  public HttpConnection(InputStream in, OutputStream out, int maxHead) {
    this.in =
        new FilterInputStream(in) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = super.read(bytes, offset, length);
            hasEnded = count < 0;
            return count;
          }
        };
    this.out = out;
    this.maxHead = maxHead;
    received = new SessionInputBufferImpl(BUFFER, 2 * maxHead);
  }

  /** Makes one that accepts 16 KiB of response headers. */
  public HttpConnection(InputStream in, OutputStream out) {
    this(in, out, USUAL_HEAD);
  }

  /** Returns one that accepts 16 KiB of response headers. */
  public static HttpConnection over(Socket socket) throws IOException {
    return new HttpConnection(socket.getInputStream(), socket.getOutputStream(), USUAL_HEAD);
  }

  /** Returns the same over a blocking channel, such as a Unix socket. */
  public static HttpConnection over(ByteChannel channel) {
    return new HttpConnection(
        Channels.newInputStream(channel), Channels.newOutputStream(channel), USUAL_HEAD);
  }

  /** Sends a GET as the connection's last request. */
  public HttpReply get(String target, Map<String, String> fields) throws IOException {
    return call("GET", target, fields, new byte[0]);
  }

  /** Sends the connection's last request; {@code fields} must have {@code Host}. */
  public HttpReply call(String method, String target, Map<String, String> fields, byte[] content)
      throws IOException {
    Map<String, String> all = new TreeMap<>(fields);
    all.put("Connection", "close");
    try {
      writeHead(method, target, all, content.length);
      unsent.write(content, out);
      unsent.flush(out);
    } catch (IOException e) {
      if (content.length == 0 || e instanceof AsynchronousCloseException) {
        throw e;
      }
      // A server that refuses a request need not read all of it, and has said why.
    }
    return receive(method, false);
  }

  /**
   * Sends a request and leaves the connection open. With an {@code Expect} field, no byte of the
   * content is read before the server agrees.
   */
  public HttpReply exchange(
      String method, String target, Map<String, String> fields, InputStream content, long length)
      throws IOException {
    writeHead(method, target, fields, length);
    if (fields.containsKey("Expect")) {
      unsent.flush(out);
      HttpReply first = receive(method, true);
      if (first.status() != 100) {
        return first;
      }
    }
    if (length > 0) {
      send(content, length);
    }
    unsent.flush(out);
    return receive(method, false);
  }

  private void send(InputStream content, long length) throws IOException {
    byte[] piece = new byte[(int) Math.min(BUFFER, length)];
    long left = length;
    for (int read = 1; left > 0 && read > 0; left -= read) {
      read = content.readNBytes(piece, 0, (int) Math.min(piece.length, left));
      unsent.write(piece, 0, read, out);
    }
  }

  private void writeHead(String method, String target, Map<String, String> fields, long length)
      throws IOException {
    if (target.chars().anyMatch(it -> it <= ' ')) {
      throw new IOException("the path has a space or a control character");
    }
    // The library would refuse a path that begins with two slashes, which servers redirect to.
    ClassicHttpRequest request =
        new BasicClassicHttpRequest(method, null, null, "/") {
          @Override
          public String getRequestUri() {
            return target.isEmpty() ? "/" : target;
          }
        };
    fields.forEach(request::setHeader);
    if (length > 0) {
      request.setHeader("Content-Length", length);
    }
    try {
      new DefaultHttpRequestWriter().write(request, unsent, out);
    } catch (HttpException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private HttpReply receive(String method, boolean awaitsContinue) throws IOException {
    InputStream head = new HeadInput();
    try {
      ClassicHttpResponse response;
      do {
        response =
            new DefaultHttpResponseParser(HEAD, new StatusParser(), null).parse(received, head);
      } while (response.getCode() < 200
          && response.getCode() != 101
          && !(awaitsContinue && response.getCode() == 100));
      if (awaitsContinue) {
        // If this is a refusal, the server may still count on the content.
        response.setHeader("Connection", "close");
      }
      long length =
          MessageSupport.canResponseHaveBody(method, response)
              ? DefaultContentLengthStrategy.INSTANCE.determineLength(response)
              : 0;
      return new HttpReply(
          response.getVersion().getProtocol(),
          response.getCode(),
          Stream.of(response.getHeaders())
              .map(it -> Map.entry(it.getName(), it.getValue()))
              .toList(),
          Math.max(-1, length),
          new Body(decoder(length)));
    } catch (HttpException | MessageConstraintException e) {
      throw new IOException("not HTTP", e);
    }
  }

  private InputStream decoder(long length) {
    if (length == ContentLengthStrategy.CHUNKED) {
      return new ChunkedInputStream(received, in, TRAILERS);
    }
    return length < 0
        ? new IdentityInputStream(received, in)
        : new ContentLengthInputStream(received, in, length);
  }

  /** Also takes the status line of a Shoutcast server. */
  private static final class StatusParser extends BasicLineParser {
    @Override
    public StatusLine parseStatusLine(CharArrayBuffer line) throws ParseException {
      if (!STATUS.matcher(line).matches()) {
        throw new ParseException("not a status line");
      }
      return line.charAt(0) == 'I'
          ? new StatusLine(
              new ProtocolVersion("ICY", 1, 0), Integer.parseInt(line.substring(4, 7)), "")
          : super.parseStatusLine(line);
    }
  }

  /**
   * The library bounds only single lines, and takes the end of the stream for that of the headers.
   */
  private final class HeadInput extends FilterInputStream {
    private int left = maxHead;

    HeadInput() {
      super(HttpConnection.this.in);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      if (left == 0) {
        throw new IOException("HTTP headers over " + maxHead + " bytes");
      }
      int count = super.read(bytes, offset, Math.min(length, left));
      if (count < 0) {
        throw new EOFException(CUT);
      }
      left -= count;
      return count;
    }
  }

  /** Closing the library's streams would read all the rest, which may be endless. */
  private final class Body extends InputStream {
    private final InputStream decoder;

    Body(InputStream decoder) {
      this.decoder = decoder;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      try {
        return length == 0 ? 0 : decoder.read(bytes, offset, length);
      } catch (ConnectionClosedException | TruncatedChunkException e) {
        throw new EOFException(CUT);
      } catch (MalformedChunkCodingException e) {
        throw new IOException(hasEnded ? CUT : "its answer is damaged", e);
      }
    }
  }
}
