package community.cloudy.services.squid;

import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.squid.conf.FederationList;
import community.cloudy.services.squid.conf.Surroundings;
import community.cloudy.services.squid.login.LoginPipe;
import community.cloudy.services.squid.settings.SquidSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Looks at what Squid's file depends on besides the settings. */
record Vicinity(ModuleContext context, SquidFolders folders, Paces paces) {
  private static final int MAX_RESOLV_CONF = 16 << 10;

  /**
   * Returns what there is now.
   *
   * @param current the proxies that are asked so far
   * @param list the imported list of the federation
   */
  Surroundings now(
      SquidSettings settings, List<Surroundings.Parent> current, Optional<FederationList> list) {
    OwnAddresses own = OwnAddresses.fresh();
    return new Surroundings(
        context.node(),
        folders.work(),
        folders.door(),
        folders.user(),
        Path.of(System.getProperty("java.home"), "bin", "java"),
        classes(),
        List.copyOf(own.addresses()),
        List.copyOf(own.containers()),
        List.copyOf(own.homes(context.address(), context.listenAddress(), otherNodes())),
        neighbours(own).choose(settings.parents(), current),
        list,
        resolver());
  }

  private List<InetAddress> otherNodes() {
    return context.catalogue().nodes().stream()
        .filter(it -> !it.equals(context.node()))
        .flatMap(it -> context.catalogue().address(it).stream())
        .toList();
  }

  private static String resolver() {
    try (InputStream in = Files.newInputStream(Path.of("/etc/resolv.conf"))) {
      return new String(in.readNBytes(MAX_RESOLV_CONF), StandardCharsets.UTF_8)
          .lines()
          .map(String::strip)
          .filter(line -> line.matches("(nameserver|search|domain)\\s.*"))
          .collect(Collectors.joining(", "));
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns the community's other proxies. */
  Neighbours neighbours() {
    return neighbours(OwnAddresses.now());
  }

  private Neighbours neighbours(OwnAddresses own) {
    return new Neighbours(context.catalogue(), own.addresses(), paces);
  }

  /** The helper needs no class but those that lie beside its own. */
  private static Path classes() {
    try {
      return Path.of(LoginPipe.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
