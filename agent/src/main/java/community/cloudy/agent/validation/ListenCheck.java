package community.cloudy.agent.validation;

import community.cloudy.base.Message;
import community.cloudy.containers.PathTrouble;
import community.cloudy.settings.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out why the agent could not listen somewhere. What it holds itself is free at a restart.
 */
public final class ListenCheck {
  /** Outside the unit, this user lacks its runtime folder and its right to low ports. */
  private static final boolean IS_SERVICE_USER = "cloudy".equals(System.getProperty("user.name"));

  private static final int PRIVILEGED_PORTS = 1024;
  private final PortOwners owners;
  private final Map<String, HostPort> claimed = new LinkedHashMap<>();

  ListenCheck(PortOwners owners) {
    this.owners = owners;
  }

  /** Returns why an agent with that state folder could not open a TCP port. */
  public static Optional<Message> of(Path state, HostPort place) {
    return new ListenCheck(new PortOwners(state, false)).open(place, false);
  }

  /** Refuses a port that another key has claimed. */
  Optional<Message> claim(String key, HostPort place) {
    Optional<Message> twice =
        claimed.entrySet().stream()
            .filter(it -> overlap(it.getValue(), place))
            .map(it -> Message.of("config-port-twice", it.getKey(), place.port()))
            .findFirst();
    claimed.put(key, place);
    return twice;
  }

  private static boolean overlap(HostPort one, HostPort other) {
    return one.port() != 0
        && one.port() == other.port()
        && (one.isWildcard()
            || other.isWildcard()
            || new InetSocketAddress(one.host(), 0).equals(new InetSocketAddress(other.host(), 0)));
  }

  /** Binds the port for a moment. */
  Optional<Message> open(HostPort place, boolean alsoUdp) {
    InetSocketAddress address = new InetSocketAddress(place.host(), place.port());
    if (address.isUnresolved()) {
      return Optional.of(Message.of("config-host-unknown", place.host()));
    } else if (!binds(new InetSocketAddress(address.getAddress(), 0), false)) {
      return Optional.of(Message.of("config-address-missing", place.host()));
    } else if (binds(address, alsoUdp)) {
      return Optional.empty();
    }
    List<PortOwners.Listener> holders = owners.at(address, alsoUdp);
    if (!holders.isEmpty()) {
      return holders.stream().allMatch(owners::isOfAgent)
          ? Optional.empty()
          : Optional.of(Message.of("config-port-taken", place));
    }
    // A high port without a listener is in use by a passing connection.
    return place.port() < PRIVILEGED_PORTS && !IS_SERVICE_USER
        ? Optional.of(Message.of("config-port-privileged", place.port()))
        : Optional.empty();
  }

  private static boolean binds(InetSocketAddress address, boolean alsoUdp) {
    try (ServerSocketChannel tcp = ServerSocketChannel.open();
        DatagramChannel udp = DatagramChannel.open()) {
      tcp.bind(address);
      if (alsoUdp) {
        udp.bind(address);
      }
      return true;
    } catch (IOException | UnsupportedAddressTypeException e) {
      return false;
    }
  }

  /** A module chooses its addresses, so only a listener on all of them is surely in its way. */
  Optional<Message> ofModule(String id, int port) {
    return owners.at(new InetSocketAddress(port), false).stream()
        .filter(it -> it.address().isAnyLocalAddress() && !owners.mayBeOfModule(it, id))
        .findFirst()
        .map(any -> Message.of("config-port-taken", new HostPort("0.0.0.0", port)));
  }

  Optional<Message> socket(Path path) {
    if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      return IS_SERVICE_USER && path.startsWith("/run/cloudy")
          ? Optional.empty()
          : folder(path.resolveSibling(""));
    } else if (Files.isRegularFile(path) || Files.isDirectory(path) || Files.isSymbolicLink(path)) {
      return Optional.of(Message.of("config-file-in-the-way", path));
    }
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
      return channel.isConnected() && owners.agent().isEmpty()
          ? Optional.of(Message.of("config-socket-taken", path))
          : Optional.empty();
    } catch (IOException e) {
      return folder(path.resolveSibling(""));
    }
  }

  /** Returns why the agent could neither write to a folder nor create it. */
  static Optional<Message> folder(Path folder) {
    for (Path at = folder; at != null; at = at.getParent()) {
      if (Files.isRegularFile(at)) {
        return Optional.of(Message.of("config-file-in-the-way", at));
      }
    }
    return PathTrouble.writing(folder).map(PathTrouble::message);
  }
}
