package community.cloudy.agent.box;

import community.cloudy.agent.config.ApiConfig;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.people.People;
import community.cloudy.agent.setup.Surroundings;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.SafeFile;
import community.cloudy.base.TaskQueue;
import community.cloudy.containers.network.NetworkWatch;
import community.cloudy.settings.HostPort;
import io.nayuki.qrcodegen.QrCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a file up to date that says where the box is and, until it is set up, its setup code. The
 * installer prints it, and {@code cloudy-console.service} shows it on the console.
 */
public final class ConsoleBanner implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ConsoleBanner.class);
  private static final int MARGIN = 2;
  private static final Duration PAUSE = Duration.ofSeconds(15);

  private final TaskQueue timer = TaskQueue.serial("banner");
  private String written = "";
  private Optional<NetworkWatch> network = Optional.empty();

  private ConsoleBanner() {}

  /**
   * Where a new node is set up.
   *
   * @param typed the URLs that people type
   * @param forms those of the form itself, which saves who scans a press
   */
  public record SetupPages(Supplier<List<String>> typed, Supplier<List<String>> forms) {}

  /**
   * Writes it now and when it changes, if the agent runs as the package's service.
   *
   * @param setup the setup pages, on a node that is not set up yet
   */
  public static ConsoleBanner start(ApiConfig api, People people, Optional<SetupPages> setup) {
    ConsoleBanner banner = new ConsoleBanner();
    if (setup.isEmpty()) {
      FirstAdmin.forgetSetupCode(people);
    }
    if ("/run/cloudy".equals(System.getenv("RUNTIME_DIRECTORY"))) {
      Runnable refresh =
          () ->
              banner.write(
                  setup
                      .map(
                          pages ->
                              beforeSetup(
                                  pages.typed.get(),
                                  pages.forms.get(),
                                  FirstAdmin.setupCode(people)))
                      .orElseGet(() -> afterSetup(api)));
      refresh.run();
      var unused = Recurring.begin(banner.timer, PAUSE, PAUSE, refresh, log, "write the banner");
      banner.network = Optional.of(NetworkWatch.onChange(() -> banner.timer.execute(refresh)));
    }
    return banner;
  }

  static String beforeSetup(List<String> urls, List<String> forms, Optional<String> code) {
    String picture =
        code.flatMap(it -> forms.stream().findFirst().map(url -> url + "#" + it.replace("-", "")))
            .map(ConsoleBanner::squares)
            .orElse("");
    return picture
        + "Set up Cloudy in a browser, on a phone or computer in the same network:\n"
        + lines(urls)
        + "  Setup code: "
        + code.orElse("the password of the user admin")
        + "\n"
        + (picture.isEmpty()
            ? ""
            : "Or scan the QR code. Your browser warns once: choose Advanced, then Continue.\n");
  }

  /** Returns a QR code in ASCII, which is all that root's script passes on; the script draws it. */
  private static String squares(String url) {
    QrCode code = QrCode.encodeText(url, QrCode.Ecc.LOW);
    StringBuilder rows = new StringBuilder();
    for (int y = -MARGIN; y < code.size + MARGIN; y++) {
      rows.append("QR ");
      for (int x = -MARGIN; x < code.size + MARGIN; x++) {
        rows.append(code.getModule(x, y) ? '#' : '.');
      }
      rows.append('\n');
    }
    return rows.toString();
  }

  private static String afterSetup(ApiConfig api) {
    if (api.listen().isEmpty() || !api.mayListen()) {
      return "Cloudy runs without a dashboard. See: cloudy status\n";
    }
    HostPort listen = api.listen().get();
    String scheme = api.tls().isPresent() ? "https://" : "http://";
    Collection<String> hosts =
        listen.isWildcard() ? Surroundings.ownAddresses().values() : List.of(listen.host());
    return "Cloudy's dashboard:\n"
        + lines(
            hosts.stream().map(host -> scheme + new HostPort(host, listen.port()) + "/").toList());
  }

  private static String lines(List<String> urls) {
    return urls.isEmpty()
        ? "  This box has no IPv4 address yet. Check its network cable.\n"
        : urls.stream().map(url -> "  Address:    " + url + "\n").collect(Collectors.joining());
  }

  private void write(String text) {
    try {
      if (!text.equals(written)) {
        SafeFile.write(
            Path.of("/run/cloudy/banner"), text.getBytes(StandardCharsets.UTF_8), "rw-------");
        written = text;
      }
    } catch (IOException e) {
      log.debug("Could not write the banner", e);
    }
  }

  @Override
  public void close() {
    network.ifPresent(NetworkWatch::close);
    timer.close();
  }
}
