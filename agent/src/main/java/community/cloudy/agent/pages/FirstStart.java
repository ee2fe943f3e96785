package community.cloudy.agent.pages;

import community.cloudy.agent.box.RootService;
import community.cloudy.agent.setup.Surroundings;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.http.AnyIssuer;
import community.cloudy.containers.network.NetworkWatch;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the owner of a new node set it up in a browser: from the first start until there is a
 * configuration. A page without TLS leads to the one with the form, at the address where the
 * dashboard will be, so that a browser warns of the node's own certificate once.
 */
public final class FirstStart implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(FirstStart.class);
  private static final int LOOK_SECONDS = 5;
  private static final int AT_ONCE = 4;

  private final Ports ports;
  private final SelfSignedCertificate certificate;
  private volatile CertificateBundle shown;
  private final FirstSetup setup;
  private final FirstRestore restore = new FirstRestore(RootService.here());
  private final Runnable again;
  private final Listener plain = new Listener(this::lead);
  private final Listener door;
  private final TaskQueue looking = TaskQueue.serial("first-start");
  private List<InetAddress> told = List.of();
  private Optional<NetworkWatch> network = Optional.empty();

  /**
   * Where the pages are.
   *
   * @param plain without TLS
   * @param dashboard of the form now, and of the dashboard later
   */
  public record Ports(int plain, int dashboard) {}

  private FirstStart(
      Ports ports, SelfSignedCertificate certificate, FirstSetup setup, Runnable again)
      throws IOException {
    this.ports = ports;
    this.certificate = certificate;
    shown = certificate.forSetup(List.of());
    this.setup = setup;
    this.again = again;
    CertificateSelector keys = new CertificateSelector(() -> shown, any -> "");
    door = new Listener(this::answer, AT_ONCE, Optional.of(AnyIssuer.context(keys)));
  }

  /**
   * Opens the pages at all addresses that others can use, also those that come later.
   *
   * @param again starts the agent anew with what was set up
   */
  public static FirstStart open(Ports ports, FirstSetup setup, Path folder, Runnable again)
      throws IOException {
    SelfSignedCertificate certificate = SelfSignedCertificate.in(folder, setup.node(), addresses());
    FirstStart start = new FirstStart(ports, certificate, setup, again);
    start.look();
    start.network = Optional.of(NetworkWatch.onChange(() -> start.looking.execute(start::look)));
    // A port that was taken may have become free.
    var unused =
        start.looking.scheduleWithFixedDelay(
            start::look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
    return start;
  }

  private static List<InetAddress> addresses() {
    List<InetAddress> addresses = new ArrayList<>();
    for (String address : Surroundings.ownAddresses().values()) {
      try {
        addresses.add(InetAddress.getByName(address));
      } catch (IOException e) {
        throw new IllegalStateException("is no address: " + address, e);
      }
    }
    return addresses;
  }

  /** Opens the pages at the present addresses, and returns these. */
  private synchronized List<InetAddress> look() {
    List<InetAddress> now = addresses();
    if (!now.equals(told)) {
      try {
        shown = certificate.forSetup(SelfSignedCertificate.hosts(setup.node(), now));
      } catch (IOException e) {
        log.warn("Could not renew the node's certificate reason={}", e.getMessage());
      }
    }
    plain.open(now.stream().map(a -> new InetSocketAddress(a, ports.plain)).toList());
    door.open(now.stream().map(a -> new InetSocketAddress(a, ports.dashboard)).toList());
    if (!now.equals(told)) {
      told = now;
      now.forEach(this::tell);
    }
    return now;
  }

  private void tell(InetAddress address) {
    boolean leads = plain.problem().isEmpty();
    log.info(
        "Set this node up in a browser: {}  The code is the first admin's password (another one:"
            + " cloudy user passwd admin). Its certificate has the SHA-256 {}",
        leads ? url("http", address, ports.plain, 80) : secure(address),
        shown.fingerprint());
  }

  /** Returns where a browser finds the pages now. */
  public List<String> urls() {
    return look().stream()
        .map(at -> plain.problem().isEmpty() ? url("http", at, ports.plain, 80) : secure(at))
        .toList();
  }

  /** Returns where the form itself is. */
  public List<String> formUrls() {
    return look().stream().map(this::secure).toList();
  }

  private String secure(InetAddress address) {
    return url("https", address, ports.dashboard, 443);
  }

  private static String url(String scheme, InetAddress address, int port, int usual) {
    String end = port == usual ? "" : ":" + port;
    return scheme + "://" + address.getHostAddress() + end + "/";
  }

  /** Says what a browser will warn of, and leads to the form. */
  private void lead(Exchange exchange) throws IOException {
    if (Page.sentFile(exchange)) {
      return;
    }
    Words words = Page.words(exchange);
    String content =
        "<h1>%s</h1><p>%s<p><a class=\"button\" href=\"%s\">%s</a><p><small>%s</small>"
            .formatted(
                words.text("first.title"),
                words.text("first.warning"),
                secure(exchange.at()),
                words.text("first.go"),
                words.text("first.fingerprint"));
    Page.send(exchange, 200, words, words.text("first.title"), content);
  }

  private void answer(Exchange exchange) throws IOException {
    if (Page.sentFile(exchange)) {
      return;
    }
    Words words = Page.words(exchange);
    if (exchange.method().equals("POST")) {
      submit(exchange, words, Form.ofBody(exchange));
    } else {
      List<String> problems =
          restore.failure().map(why -> words.text("first.failed", why)).stream().toList();
      Page.send(
          exchange,
          200,
          words,
          words.text("first.title"),
          current(words, new Form(Map.of()), problems));
    }
  }

  private String current(Words words, Form form, List<String> problems) {
    return restore.isRunning() ? FirstForm.restoring(words) : FirstForm.page(words, form, problems);
  }

  private synchronized void submit(Exchange exchange, Words words, Form form) throws IOException {
    List<String> problems;
    if (restore.isRunning()) {
      problems = List.of();
    } else if (!setup.hasCode(form, exchange.from())) {
      problems = List.of(words.text("first.wrong.code"));
    } else if (form.text("how").equals("restore")) {
      problems = restore.begin(form, words);
    } else {
      problems = setup.tryOut(form, words, exchange.from());
      if (problems.isEmpty()) {
        Page.send(exchange, 200, words, words.text("first.title"), FirstForm.done(words));
        var unused = looking.schedule(again, 1, TimeUnit.SECONDS);
        return;
      }
    }
    Page.send(
        exchange,
        problems.isEmpty() ? 200 : 400,
        words,
        words.text("first.title"),
        current(words, form, problems));
  }

  @Override
  public void close() {
    network.ifPresent(NetworkWatch::close);
    looking.close();
    plain.close();
    door.close();
  }
}
