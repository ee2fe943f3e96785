package community.cloudy.services.images;

import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Debian's apt-cacher-ng, if it runs on this machine. The community's DNS has what is announced as
 * {@code _apt_proxy._tcp}, where Debian's auto-apt-proxy looks.
 */
final class Packages {
  static final String TYPE = "apt_proxy";
  private static final int USUAL_PORT = 3142;
  private static final int MILLIS = 1_000;
  private static final int MAX_FILE = 1 << 20;
  private static final Pattern PORT =
      Pattern.compile("(?mi)^\\h*port\\h*[:=]\\h*([0-9]{1,5})\\h*$");

  private final ModuleContext context;
  private final Path configuration;

  /**
   * Makes it.
   *
   * @param configuration apt-cacher-ng's file
   */
  Packages(ModuleContext context, Path configuration) {
    this.context = context;
    this.configuration = configuration;
  }

  /** Returns what is to be announced; nothing if it does not run or is announced as an app. */
  Optional<ServiceSpec> look() {
    boolean isApp =
        context.containerServices().stream()
            .anyMatch(service -> service.spec().offer().type().equals(TYPE));
    if (isApp || !Files.exists(configuration)) {
      return Optional.empty();
    }
    int port = port();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(context.listenAddress(), port), MILLIS);
      return Optional.of(
          ServiceSpec.of(
              "apt-cacher-ng",
              TYPE,
              "Debian packages",
              "Debian packages from nearby",
              List.of(new ServiceEndpoint("tcp", "", port, "")),
              new TreeMap<>()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private int port() {
    try {
      Matcher port = PORT.matcher(TextFile.read(configuration, MAX_FILE));
      return port.find() ? Integer.parseInt(port.group(1)) : USUAL_PORT;
    } catch (IllegalArgumentException e) {
      return USUAL_PORT;
    }
  }
}
