package community.cloudy.services.watch;

import community.cloudy.containers.process.Command;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Follows a way by Debian's traceroute. */
final class Traceroute implements Routes.Tracer {
  private static final Pattern HOP = Pattern.compile("(?m)^ *\\d+[ *]+([0-9a-f]*[.:][0-9a-f.:]+) ");

  @Override
  public List<String> trace(String address) throws IOException {
    Command.Result result =
        Command.run(
            List.of("traceroute", "-n", "-q", "2", "-w", "2", "-m", "20", address),
            Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C"),
            Path.of("/"),
            Duration.ofSeconds(30),
            16_384);
    if (result.output().isEmpty()) {
      throw new IOException(result.errors());
    }
    // Java spells addresses of IPv6 in another way.
    return HOP.matcher(result.output())
        .results()
        .map(hop -> Hosts.address(hop.group(1)).getHostAddress())
        .distinct()
        .toList();
  }

  @Override
  public String name(String address) {
    return Hosts.address(address).getCanonicalHostName();
  }
}
