package community.cloudy.services.time;

import community.cloudy.settings.Network;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The command line of chronyd. It has no file of settings: Debian's AppArmor profile would not let
 * it read ours.
 */
final class ChronyLine {
  static final List<Network> PRIVATE =
      List.of(
          Network.COMMUNITY,
          Network.MIXED_USE,
          Network.HOME_ROUTERS,
          Network.parse("100.64.0.0/10"),
          Network.UNIQUE_LOCAL);

  private ChronyLine() {}

  static List<String> of(TimeSettings settings, List<Sources.Source> neighbours, Path pid) {
    List<String> line = new ArrayList<>(List.of(settings.program().toString(), "-d", "-U"));
    // A box that woke up in 1970 would slew for centuries. But told to step a clock that it may not
    // touch, chronyd tells that clock's time as the right one.
    line.add(settings.setClock() ? "makestep 1 -1" : "-x");
    line.addAll(List.of("pidfile " + pid, "cmdport 0", "bindcmdaddress /"));
    line.addAll(List.of("port " + settings.port(), "allow 127.0.0.0/8"));
    (settings.networks().isEmpty()
            ? PRIVATE.stream().map(Network::cidr).toList()
            : settings.networks().stream().map(Network::cidr).toList())
        .forEach(network -> line.add("allow " + network));
    if (settings.battery()) { // Of several such boxes, one leads.
      line.add("local stratum 10 orphan");
    }
    if (settings.internet()) {
      line.add("pool 2.debian.pool.ntp.org iburst");
    }
    settings.servers().forEach(server -> line.add("server " + server + " iburst"));
    // Often at first: the neighbour may learn the time only after this node has begun to ask.
    neighbours.forEach(
        one -> line.add("server " + one.host() + " port " + one.port() + " iburst minpoll 4"));
    return line;
  }
}
