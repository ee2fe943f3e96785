package community.cloudy.services.spi.peer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Calls one module on other nodes, and reuses connections. It uses the peer port, or a fallback
 * port where none is known or reached, as for a backup store that a recovery sheet names.
 * Thread-safe.
 */
public final class PeerClient implements AutoCloseable {
  private static final int MOST_IDLE = 8;

  /** The server closes a connection after two silent minutes. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(90);

  private static final long BLOCKED_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Peers peers;
  private final String module;
  private final Duration connectTimeout;
  private final Map<PeerConnection, Destination> busy = new HashMap<>();
  private final Deque<Idle> idle = new ArrayDeque<>();
  private final Map<String, Long> blockedSince = new ConcurrentHashMap<>();
  private boolean closed;

  /**
   * Whom to call.
   *
   * @param fallback the module's own port there, which speaks plain HTTP
   */
  public record Destination(String node, Optional<InetSocketAddress> fallback) {
    /** Names a node and its fallback port. */
    public Destination(String node, InetSocketAddress fallback) {
      this(node, Optional.of(fallback));
    }
  }

  private record Idle(Destination to, PeerConnection connection, long since) {}

  /** Makes a client for the module with that id. */
  public PeerClient(Peers peers, String module, Duration connectTimeout) {
    this.peers = peers;
    this.module = module;
    this.connectTimeout = connectTimeout;
  }

  /** Calls a node's peer port; blocks until the answer begins. */
  public PeerResponse call(String node, PeerRequest request) throws IOException {
    return call(new Destination(node, Optional.empty()), request);
  }

  /** Calls a node; blocks until the answer begins. A request without content may arrive twice. */
  public PeerResponse call(Destination to, PeerRequest request) throws IOException {
    Optional<PeerConnection> used = takeIdle(to);
    if (used.isPresent() && request.length() > 0 && used.get().isStale()) {
      used.get().close();
    } else if (used.isPresent()) {
      try {
        return exchange(to, used.get(), request);
      } catch (IOException e) {
        // Otherwise the other node may have restarted since the last call.
        if (request.length() > 0 || e instanceof SocketTimeoutException) {
          throw e;
        }
      }
    }
    return exchange(to, connect(to), request);
  }

  private PeerResponse exchange(Destination to, PeerConnection connection, PeerRequest request)
      throws IOException {
    CompletableFuture<Boolean> reusable = new CompletableFuture<>();
    try {
      var unused = reusable.thenAccept(reuse -> release(connection, reuse));
      begin(to, connection);
      if (request.deadline().isPresent()) {
        var unusedTimer =
            reusable.completeOnTimeout(
                false, request.deadline().get().toMillis(), TimeUnit.MILLISECONDS);
      }
      return new PeerResponse(connection.exchange(request, module), reusable::complete);
    } catch (IOException | RuntimeException e) {
      if (!reusable.complete(false)) {
        throw new SocketTimeoutException("it is too slow");
      }
      throw e;
    }
  }

  private PeerConnection connect(Destination to) throws IOException {
    blockedSince.values().removeIf(since -> System.nanoTime() - since > BLOCKED_NANOS);
    if (blockedSince.containsKey(to.node())) {
      try {
        return fallback(to);
      } catch (IOException e) {
        blockedSince.remove(to.node());
      }
    }
    Optional<PeerConnection> secure;
    try {
      secure = peers.connect(to.node(), connectTimeout);
    } catch (SocketException | SocketTimeoutException e) {
      // A wrong key is neither of these, and is no reason to go on without TLS.
      if (to.fallback().isEmpty()) {
        throw e;
      }
      PeerConnection plain = fallback(to);
      blockedSince.put(to.node(), System.nanoTime());
      return plain;
    }
    return secure.isPresent() ? secure.get() : fallback(to);
  }

  private PeerConnection fallback(Destination to) throws IOException {
    InetSocketAddress at =
        to.fallback().orElseThrow(() -> new IOException("it announces no peer port"));
    Socket socket = PeerConnection.dial(at, connectTimeout);
    return new PeerConnection(socket, socket);
  }

  private synchronized Optional<PeerConnection> takeIdle(Destination to) {
    dropIdle(it -> System.nanoTime() - it.since() > IDLE_NANOS);
    Optional<Idle> found = idle.stream().filter(it -> it.to().equals(to)).findFirst();
    found.ifPresent(idle::remove);
    return found.map(Idle::connection);
  }

  private synchronized void begin(Destination to, PeerConnection connection) throws IOException {
    if (closed) {
      throw new IOException("it was stopped");
    }
    busy.put(connection, to);
  }

  private synchronized void release(PeerConnection connection, boolean reuse) {
    Destination to = busy.remove(connection);
    if (to == null || closed || !reuse) {
      connection.close();
      return;
    }
    idle.addFirst(new Idle(to, connection, System.nanoTime()));
    if (idle.size() > MOST_IDLE) {
      idle.removeLast().connection().close();
    }
  }

  private void dropIdle(Predicate<Idle> which) {
    for (Idle one : idle.stream().filter(which).toList()) {
      idle.remove(one);
      one.connection().close();
    }
  }

  /**
   * Aborts the connections that lead elsewhere, or come from an address that this host has lost.
   */
  public synchronized void keepOnly(Destination current) {
    dropIdle(it -> !it.to().equals(current) || it.connection().hasLostSource());
    busy.forEach(
        (connection, to) -> {
          if (!to.equals(current) || connection.hasLostSource()) {
            connection.close();
          }
        });
  }

  /** Aborts all calls. */
  @Override
  public synchronized void close() {
    closed = true;
    dropIdle(any -> true);
    busy.keySet().forEach(PeerConnection::close);
  }
}
