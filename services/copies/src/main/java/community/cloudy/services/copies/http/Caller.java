package community.cloudy.services.copies.http;

import community.cloudy.base.http.Content;
import community.cloudy.base.http.Head;
import community.cloudy.gossip.serf.DaemonThreads;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Calls one store, over connections that are used again. It asks before it sends long contents, so
 * a refusal costs nothing. Thread-safe.
 */
public final class Caller implements AutoCloseable {
  /** A content up to this size is sent without asking. */
  public static final int SHORT = 64 * 1024;

  private static final int CONNECT_MILLIS = 15_000;
  private static final int SILENCE_MILLIS = 300_000;
  private static final int BUFFER = 64 * 1024;
  // The other side gives a silent connection up after two minutes.
  private static final long IDLE_NANOS = 60_000_000_000L;

  private static final long LOOK_MILLIS = 5_000;

  private final Supplier<InetSocketAddress> to;
  private final Deque<Connection> idle = new ArrayDeque<>();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private boolean closed;
  private boolean watched;

  /** Makes one; {@code to} is asked at each new connection, for nodes move. */
  public Caller(Supplier<InetSocketAddress> to) {
    this.to = to;
  }

  private record Connection(Socket socket, InputStream in, long since, boolean used) {}

  /** What is sent with a request. */
  public record Sent(InputStream content, long length) {}

  /** An answer. It must be closed; what was not read of it is lost. */
  public final class Answer implements AutoCloseable {
    private final Head head;
    private final int status;
    private final Connection connection;
    private final Content content;
    private final boolean whole;

    private Answer(Head head, Connection connection, boolean headAlone, boolean whole)
        throws IOException {
      this.head = head;
      this.connection = connection;
      this.whole = whole && !head.field("connection").orElse("").equals("close");
      status = head.status();
      content = Content.ofLength(connection.in(), headAlone ? 0 : head.length());
    }

    /** Returns the status, such as 200. */
    public int status() {
      return status;
    }

    /** Returns a field of the head; its name is in lower case. */
    public Optional<String> field(String name) {
      return head.field(name);
    }

    /** Returns how many bytes there are. */
    public long length() throws IOException {
      return head.length();
    }

    /** Returns the content. */
    public InputStream content() {
      return content;
    }

    /** Returns the content as a text, at most 64 KiB of it. */
    public String text() throws IOException {
      return new String(content.readNBytes(SHORT), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
      if (whole && content.finish()) {
        keep(connection.socket(), connection.in());
      } else {
        connection.socket().close();
      }
    }
  }

  /** Asks; blocks until the answer begins. */
  public Answer call(String method, String path, Map<String, String> fields, Optional<Sent> sent)
      throws IOException {
    while (true) {
      Connection connection = connection();
      try {
        return call(connection, method, path, fields, sent);
      } catch (IOException e) {
        // The other side may have started anew since it was last used.
        if (!connection.used() || sent.isPresent()) {
          throw e;
        }
      }
    }
  }

  private Answer call(
      Connection connection,
      String method,
      String path,
      Map<String, String> fields,
      Optional<Sent> sent)
      throws IOException {
    try {
      boolean asks = sent.map(one -> one.length() > SHORT).orElse(false);
      Map<String, String> all = new TreeMap<>(fields);
      all.put("Host", "cloudy");
      sent.ifPresent(one -> all.put("Content-Length", Long.toString(one.length())));
      if (asks) {
        all.put("Expect", "100-continue");
      }
      OutputStream out = connection.socket().getOutputStream();
      new Head(method + " " + path + " HTTP/1.1", all).write(out);
      if (asks) {
        Head first = Head.read(connection.in());
        if (first.status() != 100) {
          return new Answer(first, connection, method.equals("HEAD"), false);
        }
      }
      if (sent.isPresent()) {
        long unused = sent.get().content().transferTo(out);
      }
      return new Answer(Head.read(connection.in()), connection, method.equals("HEAD"), true);
    } catch (IOException | RuntimeException e) {
      connection.socket().close();
      throw e;
    }
  }

  private Connection connection() throws IOException {
    synchronized (idle) {
      while (!idle.isEmpty()) {
        Connection last = idle.pop();
        if (System.nanoTime() - last.since() < IDLE_NANOS) {
          return last;
        }
        last.socket().close();
      }
    }
    Socket socket = new Socket();
    try {
      socket.connect(to.get(), CONNECT_MILLIS);
      socket.setSoTimeout(SILENCE_MILLIS);
      socket.setTcpNoDelay(true);
      InputStream in = new BufferedInputStream(socket.getInputStream(), BUFFER);
      watch(socket);
      return new Connection(socket, in, System.nanoTime(), false);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private void watch(Socket socket) {
    synchronized (idle) {
      if (!watched) {
        watched = true;
        DaemonThreads.start("copies-moves", this::follow);
      }
    }
    open.add(socket);
  }

  /**
   * Ends connections that lead to where the other node was, or come from where this one was: the
   * kernel would wait for a quarter of an hour for somebody to answer.
   */
  private void follow() {
    while (pause()) {
      InetSocketAddress now = to.get();
      open.removeIf(Socket::isClosed);
      for (Socket socket : open) {
        if (!now.equals(socket.getRemoteSocketAddress()) || !isHere(socket)) {
          close(socket);
        }
      }
    }
  }

  private boolean pause() {
    synchronized (idle) {
      try {
        if (!closed) {
          idle.wait(LOOK_MILLIS);
        }
        return !closed;
      } catch (InterruptedException e) {
        return false;
      }
    }
  }

  private static boolean isHere(Socket socket) {
    try {
      return NetworkInterface.getByInetAddress(socket.getLocalAddress()) != null;
    } catch (SocketException e) {
      // Nobody can say.
      return true;
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // Nobody used it any more.
    }
  }

  private void keep(Socket socket, InputStream in) throws IOException {
    synchronized (idle) {
      if (closed) {
        socket.close();
      } else {
        idle.push(new Connection(socket, in, System.nanoTime(), true));
      }
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (idle) {
      closed = true;
      idle.notifyAll();
      for (Connection connection : idle) {
        connection.socket().close();
      }
      idle.clear();
    }
  }
}
