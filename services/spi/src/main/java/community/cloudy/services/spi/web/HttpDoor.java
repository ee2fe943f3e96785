package community.cloudy.services.spi.web;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import community.cloudy.base.Message;
import community.cloudy.base.Workers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small web server for a few pages of the agent's own, with few threads and none while nobody
 * asks. An answer may take any time, but ends when its reader takes nothing for a minute.
 * Thread-safe.
 *
 * <p>For plug-ins of the first releases; all else has a {@link Listener}.
 */
public final class HttpDoor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HttpDoor.class);
  private static final int WORKERS = 4;
  private static final int WAITING = 200;
  private static final Duration STALLED = Duration.ofMinutes(1);

  static {
    // Java's server waits for ever for the end of a request unless told, and is told this way only.
    if (System.getProperty("sun.net.httpserver.maxReqTime") == null) {
      System.setProperty("sun.net.httpserver.maxReqTime", "5");
    }
    // It sends the head and the content of an answer apart: the second would wait 40 ms.
    if (System.getProperty("sun.net.httpserver.nodelay") == null) {
      System.setProperty("sun.net.httpserver.nodelay", "true");
    }
  }

  private final HttpHandler pages;
  private final Optional<SSLContext> tls;
  private final ThreadPoolExecutor workers;
  private final List<HttpServer> servers = new ArrayList<>();
  private List<InetSocketAddress> places = List.of();
  private String problem = "";

  /**
   * Makes one that answers nowhere yet.
   *
   * @param pages answers, on several threads
   * @param tls with a certificate; empty for no TLS
   */
  public HttpDoor(HttpHandler pages, Optional<SSLContext> tls) {
    this(pages, tls, WORKERS);
  }

  /**
   * Makes one that answers nowhere yet.
   *
   * @param atOnce how many it answers at the same time: more, where answers take long
   */
  public HttpDoor(HttpHandler pages, Optional<SSLContext> tls, int atOnce) {
    this(pages, tls, atOnce, STALLED);
  }

  HttpDoor(HttpHandler pages, Optional<SSLContext> tls, int atOnce, Duration stalled) {
    // An interrupt closes the channel.
    StallTimeout timeout = new StallTimeout(() -> stalled, Thread::interrupt);
    this.pages =
        exchange -> {
          exchange.setStreams(null, timeout.output(exchange.getResponseBody()));
          pages.handle(exchange);
        };
    this.tls = tls;
    workers =
        new ThreadPoolExecutor(
            atOnce, atOnce, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING));
    workers.allowCoreThreadTimeOut(true);
  }

  /** Answers at these places and no others, as far as it can: see {@link #problem}. */
  public synchronized void open(List<InetSocketAddress> wanted) {
    if (workers.isShutdown() || (wanted.equals(places) && problem.isEmpty())) {
      return;
    }
    closeServers();
    places = List.copyOf(wanted);
    problem = "";
    for (InetSocketAddress place : places) {
      try {
        HttpServer server = server(place);
        server.setExecutor(workers);
        server.createContext("/", pages);
        server.start();
        servers.add(server);
      } catch (IOException e) {
        problem =
            Message.of(
                    "listener-port-unusable",
                    place.getPort(),
                    place.getAddress().getHostAddress(),
                    e.getMessage())
                .toString();
        log.debug("Nothing is shown at {}", place, e);
      }
    }
  }

  private HttpServer server(InetSocketAddress place) throws IOException {
    if (tls.isEmpty()) {
      return HttpServer.create(place, 0);
    }
    HttpsServer server = HttpsServer.create(place, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
    return server;
  }

  /** Returns where it answers, with the ports that the system chose for those of port 0. */
  public synchronized List<InetSocketAddress> places() {
    return servers.stream().map(HttpServer::getAddress).toList();
  }

  /** Returns why it does not answer everywhere; empty if it does. */
  public synchronized String problem() {
    return problem;
  }

  private void closeServers() {
    servers.forEach(server -> server.stop(0));
    servers.clear();
  }

  @Override
  public void close() {
    synchronized (this) {
      closeServers();
      places = List.of();
      // Under the lock, so that nobody opens it again.
      workers.shutdown();
    }
    Workers.close(workers);
  }
}
