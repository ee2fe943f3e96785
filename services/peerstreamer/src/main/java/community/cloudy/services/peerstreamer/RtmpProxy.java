package community.cloudy.services.peerstreamer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import community.cloudy.gossip.serf.DaemonThreads;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the stream key of RTMP encoders, one at a time, and relays them to ffmpeg on loopback.
 * ffmpeg itself only warns of a wrong key, and would show the right one on its command line.
 */
final class RtmpProxy implements Closeable {
  private static final Logger log = LoggerFactory.getLogger(RtmpProxy.class);
  private static final int KEY_WITHIN_SECONDS = 10;
  private static final int HANDSHAKE = 1536;
  private static final int FIRST_CHUNK_SIZE = 128;
  private static final int MAX_MESSAGE = 4096;
  private static final int CHUNK_STREAMS = 64;
  private static final int EXTENDED_TIME = 0xffffff;
  private static final int SET_CHUNK_SIZE = 1;
  private static final int COMMAND = 20;

  /** Message types without sound or pictures; 3 to 6 are flow control. */
  private static final Set<Integer> BEFORE_KEY = Set.of(SET_CHUNK_SIZE, 3, 4, 5, 6, COMMAND);

  /** By a chunk's format. What a header omits is as in the last one of its chunk stream. */
  private static final int[] HEADER_LENGTHS = {11, 7, 3, 0};

  private static final byte[] PUBLISH = amf("publish");

  /** Behind the command's name, a number and a null. */
  private static final int KEY_OFFSET = PUBLISH.length + 10;

  private final ServerSocket server;
  private final int ffmpegPort;
  private final byte[] key;
  private final Consumer<Boolean> checked;

  /**
   * Listens on all addresses.
   *
   * @param checked is told whether a key was right, on the proxy's thread
   */
  RtmpProxy(int port, String key, Consumer<Boolean> checked) throws IOException {
    this.key = amf(key);
    this.checked = checked;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ffmpegPort = free.getLocalPort();
    }
    server = new ServerSocket(port);
    DaemonThreads.start("video-rtmp", this::serve);
  }

  /** Returns the port of 127.0.0.1 at which ffmpeg is to listen. */
  int ffmpegPort() {
    return ffmpegPort;
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket encoder = server.accept();
          Socket ffmpeg = new Socket(InetAddress.getLoopbackAddress(), ffmpegPort)) {
        DaemonThreads.start("video-rtmp-answers", () -> answer(ffmpeg, encoder));
        CompletableFuture<Void> deadline =
            CompletableFuture.runAsync(
                () -> drop(encoder),
                CompletableFuture.delayedExecutor(KEY_WITHIN_SECONDS, TimeUnit.SECONDS));
        boolean isRight = relayUntilKey(encoder.getInputStream(), ffmpeg.getOutputStream());
        deadline.cancel(false);
        checked.accept(isRight);
        if (isRight) {
          encoder.getInputStream().transferTo(ffmpeg.getOutputStream());
        }
      } catch (IOException e) {
        log.debug("An RTMP connection ended", e);
      }
    }
  }

  private static void answer(Socket ffmpeg, Socket encoder) {
    try (encoder) {
      ffmpeg.getInputStream().transferTo(encoder.getOutputStream());
    } catch (IOException e) {
      log.debug("An RTMP connection ended", e);
    }
  }

  private static void drop(Socket encoder) {
    try {
      encoder.close();
    } catch (IOException e) {
      log.debug("Could not close an RTMP connection", e);
    }
  }

  /** Relays up to the command "publish", and that only if it has the key; tells whether it had. */
  private boolean relayUntilKey(InputStream in, OutputStream out) throws IOException {
    copy(in, out, 1 + HANDSHAKE);
    copy(in, out, HANDSHAKE);
    byte[][] headers = new byte[CHUNK_STREAMS][HEADER_LENGTHS[0]];
    int chunkSize = FIRST_CHUNK_SIZE;
    while (true) {
      ByteArrayOutputStream held = new ByteArrayOutputStream();
      int first = copy(in, held, 1)[0] & 0xff;
      int stream = first % CHUNK_STREAMS;
      byte[] header = headers[stream];
      byte[] changed = copy(in, held, HEADER_LENGTHS[first / CHUNK_STREAMS]);
      System.arraycopy(changed, 0, header, 0, changed.length);
      int length = number(header, 3, 3);
      int type = header[6];
      // Streams 0 and 1 and an extended time mean longer headers, which nobody needs this early.
      require(stream > 1 && number(header, 0, 3) != EXTENDED_TIME);
      require(BEFORE_KEY.contains(type) && length >= Integer.BYTES && length <= MAX_MESSAGE);
      byte[] body = new byte[MAX_MESSAGE];
      for (int at = 0; at < length; at += chunkSize) {
        require(at == 0 || copy(in, held, 1)[0] == (byte) (0xc0 | stream));
        byte[] chunk = copy(in, held, Math.min(chunkSize, length - at));
        System.arraycopy(chunk, 0, body, at, chunk.length);
      }
      if (type == SET_CHUNK_SIZE) {
        chunkSize = number(body, 0, Integer.BYTES);
        require(chunkSize > 0);
      }
      boolean publishes = type == COMMAND && has(body, 0, PUBLISH);
      if (publishes && !has(body, KEY_OFFSET, key)) {
        return false;
      }
      held.writeTo(out);
      if (publishes) {
        return true;
      }
    }
  }

  private static byte[] copy(InputStream in, OutputStream out, int count) throws IOException {
    byte[] bytes = in.readNBytes(count);
    if (bytes.length < count) {
      throw new EOFException();
    }
    out.write(bytes);
    return bytes;
  }

  private static void require(boolean isExpected) throws ProtocolException {
    if (!isExpected) {
      throw new ProtocolException("an unexpected message came before the stream key");
    }
  }

  private static int number(byte[] bytes, int offset, int length) {
    return new BigInteger(1, bytes, offset, length).intValue();
  }

  private static boolean has(byte[] body, int offset, byte[] part) {
    return MessageDigest.isEqual(part, Arrays.copyOfRange(body, offset, offset + part.length));
  }

  /** Encodes a string of under 128 characters in AMF0. */
  private static byte[] amf(String text) {
    return ("\2\0" + (char) text.length() + text).getBytes(US_ASCII);
  }

  /** Stops listening; an open connection ends with its ffmpeg. */
  @Override
  public void close() throws IOException {
    server.close();
  }
}
