package community.cloudy.services.spi.web;

import community.cloudy.base.Deadline;
import community.cloudy.base.Message;
import community.cloudy.base.Workers;
import community.cloudy.gossip.serf.DaemonThreads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.QuietException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ports at which a module answers by HTTP, lent by the node's one server. Thread-safe.
 *
 * <p>A head has 8 KiB at most. A request takes a thread only once its head and a content of up to
 * 64 KiB are here, so that slow clients hold none; a longer content must say how long it is. A port
 * has 256 connections, 32 of them from one address elsewhere. One ends after two silent minutes, or
 * when it sends a request a byte now and then. A client that sends {@code Prefer: processing} gets
 * {@code 102 Processing} once a minute while its long content is being read.
 */
public final class Listener implements AutoCloseable {
  static final int SHORT = 64 * 1024;

  private static final Logger log = LoggerFactory.getLogger(Listener.class);
  private static final int USUAL = 4;

  private final Handler handler;
  private final Optional<SSLContext> tls;
  private final Duration silence;
  private final Duration reports;
  private final ThreadPoolExecutor workers;
  private final List<Port> ports = new ArrayList<>();
  private List<InetSocketAddress> places = List.of();
  private String problem = "";
  private Optional<String> mutualCipher = Optional.empty();

  /** Answers requests, on several threads. */
  @FunctionalInterface
  public interface Handler {
    /** Answers one. An {@code IOException} ends the connection; any other is logged, and a 500. */
    void answer(Exchange exchange) throws IOException;
  }

  /** Makes one for a few short pages, which answers nowhere yet. */
  public Listener(Handler handler) {
    this(handler, USUAL, Optional.empty());
  }

  /**
   * Makes one that answers nowhere yet.
   *
   * @param atOnce how many it answers at the same time; it has no thread while nobody asks
   * @param tls with a certificate; empty for no TLS
   */
  public Listener(Handler handler, int atOnce, Optional<SSLContext> tls) {
    this(handler, atOnce, tls, Deadline.STALL, Duration.ofMinutes(1));
  }

  Listener(
      Handler handler, int atOnce, Optional<SSLContext> tls, Duration silence, Duration reports) {
    this.handler = handler;
    this.tls = tls;
    this.silence = silence;
    this.reports = reports;
    workers =
        new ThreadPoolExecutor(
            atOnce,
            atOnce,
            30,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(Port.MOST),
            new DaemonThreads("listener"));
    workers.allowCoreThreadTimeOut(true);
  }

  /**
   * Makes one that answers at a place.
   *
   * @param place port 0 lets the system choose
   * @throws IOException if the port cannot be had; the message is the reason alone
   */
  public static Listener at(InetSocketAddress place, int atOnce, Handler handler)
      throws IOException {
    Listener listener = new Listener(handler, atOnce, Optional.empty());
    listener.add(place);
    listener.places = List.of(place);
    return listener;
  }

  /** Makes one that speaks only this TLS 1.3 cipher suite, and asks clients for a certificate. */
  public static Listener mutual(Handler handler, int atOnce, SSLContext tls, String cipher) {
    Listener listener = new Listener(handler, atOnce, Optional.of(tls));
    listener.mutualCipher = Optional.of(cipher);
    return listener;
  }

  /** Answers at these places and no others, as far as it can: see {@link #problem}. */
  public synchronized void open(List<InetSocketAddress> wanted) {
    if (workers.isShutdown() || (wanted.equals(places) && problem.isEmpty())) {
      return;
    }
    closePorts();
    places = List.copyOf(wanted);
    problem = "";
    for (InetSocketAddress place : places) {
      try {
        add(place);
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

  private synchronized void add(InetSocketAddress place) throws IOException {
    ports.add(
        Port.open(place, tls.map(context -> Port.ssl(context, mutualCipher)), silence, this::take));
  }

  private void take(Request request, Response response, Callback callback) {
    // Silence counts while something is read or written, not while the module works.
    request.addIdleTimeoutListener(timeout -> false);
    long length = request.getLength();
    if (length > SHORT) {
      InputStream content = Content.Source.asInputStream(request);
      if (request.getHeaders().contains("Prefer", "processing")) {
        content = new ReportedInput(content, response, reports);
      }
      answerLater(new Exchange(request, response, length, content), request, callback);
      return;
    }
    Content.Source.asByteArrayAsync(
        request,
        SHORT,
        Promise.Invocable.from(
            InvocationType.NON_BLOCKING,
            bytes ->
                answerLater(
                    new Exchange(request, response, bytes.length, new ByteArrayInputStream(bytes)),
                    request,
                    callback),
            failure ->
                Response.writeError(request, response, callback, HttpStatus.BAD_REQUEST_400)));
  }

  private void answerLater(Exchange exchange, Request request, Callback callback) {
    try {
      workers.execute(() -> answer(exchange, request, callback));
    } catch (RejectedExecutionException e) {
      cut(request, callback, e);
    }
  }

  private void answer(Exchange exchange, Request request, Callback callback) {
    try {
      handler.answer(exchange);
      exchange.finish();
      callback.succeeded();
    } catch (IOException e) {
      cut(request, callback, e);
    } catch (RuntimeException | Error e) {
      log.warn("A request failed", e);
      callback.failed(new QuietException.Exception(e));
    }
  }

  private static void cut(Request request, Callback callback, Exception reason) {
    log.debug("A connection ended", reason);
    request.getConnectionMetaData().getConnection().getEndPoint().close();
    callback.failed(new EofException(reason));
  }

  /** Returns where it answers, with the ports that the system chose for those of port 0. */
  public synchronized List<InetSocketAddress> places() {
    return ports.stream().map(Port::place).toList();
  }

  /** Returns the port of the first of them. */
  public int port() {
    return places().get(0).getPort();
  }

  /** Returns why it does not answer everywhere; empty if it does. */
  public synchronized String problem() {
    return problem;
  }

  private void closePorts() {
    ports.forEach(Port::close);
    ports.clear();
  }

  /** Ends it, with what is being answered. */
  @Override
  public void close() {
    synchronized (this) {
      closePorts();
      places = List.of();
      // Under the lock, so that nobody opens it again.
      workers.shutdown();
    }
    Workers.close(workers);
  }
}
