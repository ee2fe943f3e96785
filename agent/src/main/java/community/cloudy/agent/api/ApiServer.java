package community.cloudy.agent.api;

import community.cloudy.agent.alerts.Observation;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.stream.EventStreams;
import community.cloudy.agent.api.stream.Waiting;
import community.cloudy.agent.config.ApiConfig;
import community.cloudy.agent.health.Certificates;
import community.cloudy.agent.health.Issues;
import community.cloudy.base.Deadline;
import community.cloudy.base.Message;
import community.cloudy.services.spi.web.HttpsRedirect;
import community.cloudy.services.spi.web.SlowClients;
import community.cloudy.settings.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP server: a unix socket and a port, within small bounds. */
public final class ApiServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ApiServer.class);

  /** Of the socket, and of the port: callers from the network must not keep root out. */
  static final int MAX_CONNECTIONS = EventStreams.MAX + 256;

  /**
   * Connections that wait to be accepted: whoever finds 50 of them on a socket is refused at once.
   */
  private static final int ACCEPT_QUEUE = 256;

  private static final int MAX_HEADER_BYTES = 8 * 1024;
  private static final Duration IDLE = Duration.ofSeconds(30);
  private static final long HEARTBEAT_SECONDS = 15;

  private final Server server;
  private final Waiting waiting;
  private final Blocking blocking = new Blocking();
  private final Blocking engine =
      new Blocking("api-engine", 8, 64, Message.of("engine-busy").toString());
  private final Blocking modules =
      new Blocking("api-modules", 8, 256, Message.of("modules-busy").toString());
  private final Jobs jobs;
  private final SlowClients slowClients = new SlowClients();
  private final AtomicReference<SocketUsers> socketUsers = new AtomicReference<>(SocketUsers.NONE);
  private final Optional<TlsFiles> tls;
  private final Optional<CertificateRenewal> renewal;
  private final Certificates certificates;
  private final Issues issues;
  private final Optional<ServerConnector> tcp;
  private final Optional<SocketFile> socketFile;

  private ApiServer(Node node, Issues issues) {
    ApiConfig config = node.config().api();
    QueuedThreadPool threads = threads();
    server = new Server(threads, new ScheduledExecutorScheduler("api-timer", true), null);
    waiting = Waiting.on(node, threads);
    jobs = new Jobs(node.clock(), new SecureRandom(), node.events(), waiting.jobs());
    node.containers().ifPresent(host -> host.stacks().showJobsBy(jobs));
    this.issues = issues;
    Routes routes = Routes.of(node, issues, waiting, blocking, engine, modules, jobs);
    server.setHandler(new HttpsRedirect(new ApiHandler(node, routes, socketUsers::get)));
    server.setErrorHandler(new ErrorPage());
    Optional<HostPort> listen = config.listen().filter(address -> config.mayListen());
    certificates = new Certificates(node);
    tls = listen.flatMap(address -> config.tls()).map(TlsFiles::open);
    renewal = tls.map(it -> new CertificateRenewal(node, it));
    tcp = listen.map(this::tcp);
    socketFile = config.socket().map(SocketFile::prepare);
    socketFile.ifPresent(file -> socket(file.path()));
  }

  /**
   * Opens the socket and the port and answers for {@code node}.
   *
   * @throws ApiStartException if either cannot be opened
   */
  public static ApiServer start(Node node) {
    return start(node, new Issues(node));
  }

  /** Starts it in the same way, with these checks. */
  public static ApiServer start(Node node, Issues issues) {
    ApiServer api = new ApiServer(node, issues);
    node.running().onReload(config -> api.setOperators(config.api().operators()));
    api.open(node.config().api().operators());
    return api;
  }

  private void open(List<String> operators) {
    try {
      renewal.ifPresent(CertificateRenewal::start);
      server.start();
      if (socketFile.isPresent()) {
        socketUsers.set(socketFile.get().open(operators));
      }
      beatLater();
    } catch (Exception e) {
      close();
      throw ApiStartException.of(e);
    }
  }

  private void setOperators(List<String> names) {
    socketUsers.updateAndGet(it -> new SocketUsers(it.admins(), SocketFile.operators(names)));
  }

  private void beatLater() {
    Runnable beat =
        () -> {
          try {
            beat();
          } catch (RuntimeException e) {
            log.warn("Could not check the API's connections and certificates", e);
          }
          beatLater();
        };
    server.getScheduler().schedule(beat, HEARTBEAT_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Shows those who follow streams that this node is alive, cuts off those who do not read or
   * hardly send, looks for another certificate, and tells of one that expires.
   */
  void beat() {
    waiting.streams().beat();
    slowClients.beat();
    renewal.ifPresent(CertificateRenewal::retry);
    tls.ifPresent(TlsFiles::reloadIfChanged);
    certificates.tell();
  }

  private static QueuedThreadPool threads() {
    QueuedThreadPool threads = new QueuedThreadPool(8, 3);
    threads.setName("api");
    threads.setReservedThreads(0);
    threads.setIdleTimeout((int) IDLE.toMillis());
    return threads;
  }

  private ServerConnector tcp(HostPort listen) {
    HttpConnectionFactory http = http();
    ServerConnector connector =
        tls.map(
                files ->
                    new ServerConnector(
                        server, 0, 1, HttpsRedirect.orPlain(ssl(files, http)), http))
            .orElseGet(() -> new ServerConnector(server, 0, 1, http));
    connector.setHost(listen.host());
    connector.setPort(listen.port());
    connector.setAcceptQueueSize(ACCEPT_QUEUE);
    open(connector);
    return connector;
  }

  private static SslConnectionFactory ssl(TlsFiles files, HttpConnectionFactory http) {
    SslConnectionFactory ssl = files.connections(http.getProtocol());
    // It would demand that the certificate has the name called; that is the callers' to check.
    ssl.setEnsureSecureRequestCustomizer(false);
    return ssl;
  }

  private void socket(Path path) {
    UnixDomainServerConnector connector = new UnixDomainServerConnector(server, 0, 1, http());
    connector.setUnixDomainPath(path);
    connector.setAcceptQueueSize(ACCEPT_QUEUE);
    open(connector);
  }

  private void open(AbstractConnector connector) {
    connector.setIdleTimeout(IDLE.toMillis());
    connector.addEventListener(slowClients);
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, connector));
  }

  private static HttpConnectionFactory http() {
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(MAX_HEADER_BYTES);
    http.setOutputBufferSize(16 * 1024);
    // While a request is served, so that an upload or a download outlasts an outage.
    http.setIdleTimeout(Deadline.STALL.toMillis());
    return new HttpConnectionFactory(http);
  }

  /** Returns the port in use, where one is; it was chosen by the system if 0 was configured. */
  public Optional<Integer> port() {
    return tcp.map(ServerConnector::getLocalPort);
  }

  /**
   * Tells whether somebody who calls is answered, by calling; blocks while nobody answers. Where
   * there is no door without TLS, it is taken for granted.
   */
  public boolean answers() throws IOException {
    Optional<SocketAddress> door =
        socketFile
            .<SocketAddress>map(file -> UnixDomainSocketAddress.of(file.path()))
            .or(() -> port().filter(open -> tls.isEmpty()).map(ApiServer::loopback));
    return door.isEmpty() || answers(door.get());
  }

  private static SocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static boolean answers(SocketAddress door) throws IOException {
    String request = "GET /healthz HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n";
    ByteBuffer start = ByteBuffer.allocate("HTTP/1.1".length());
    try (SocketChannel channel = SocketChannel.open(door)) {
      channel.write(StandardCharsets.US_ASCII.encode(request));
      while (start.hasRemaining() && channel.read(start) >= 0) {}
    }
    return !start.hasRemaining();
  }

  /** Returns the results of all checks; looks at the disk. */
  public Observation problems() {
    return issues.fresh().forAlerts();
  }

  /** Stops answering and deletes the socket. */
  @Override
  public void close() {
    renewal.ifPresent(CertificateRenewal::close);
    waiting.close();
    blocking.close();
    engine.close();
    modules.close();
    jobs.close();
    try {
      server.stop();
    } catch (Exception e) {
      throw new IllegalStateException("the API did not stop", e);
    } finally {
      socketFile.ifPresent(SocketFile::delete);
    }
  }

  /** Returns the long work this API does. */
  Jobs jobs() {
    return jobs;
  }

  /** Tells how many callers wait for a change, an event or a job. */
  int waiting() {
    return waiting.lists().waiting() + waiting.events().waiting() + waiting.jobs().waiting();
  }

  /** Tells how many callers follow a stream. */
  int following() {
    return waiting.streams().count();
  }

  /** Tells how much the connected clients have sent. */
  long bytesIn() {
    return slowClients.bytesIn();
  }
}
