package community.cloudy.agent.validation;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads from proc(5) who listens on a port. The agent is not asked, because it may be of an older
 * release.
 *
 * @param state the node's folder
 * @param isAgent whether this process is the node's agent
 */
record PortOwners(Path state, boolean isAgent) {
  private static final String TCP_LISTENING = "0A";

  record Listener(InetAddress address, String uid, String inode) {}

  /** Returns the sockets that conflict with that address. */
  List<Listener> at(InetSocketAddress wanted, boolean alsoUdp) {
    String port = ":" + HexFormat.of().withUpperCase().toHexDigits((short) wanted.getPort());
    return Stream.of("tcp", "tcp6", "udp", "udp6")
        .filter(table -> alsoUdp || table.startsWith("tcp"))
        .flatMap(
            table ->
                rows("/proc/net/" + table, port)
                    .filter(
                        row ->
                            row[1].endsWith(port)
                                && (table.startsWith("udp") || row[3].equals(TCP_LISTENING))))
        .map(row -> new Listener(address(row[1].replace(port, "")), row[7], row[9]))
        .filter(
            it ->
                it.address().isAnyLocalAddress()
                    || wanted.getAddress().isAnyLocalAddress()
                    || it.address().equals(wanted.getAddress()))
        .toList();
  }

  /** The kernel prints each four bytes as a number in the machine's byte order. */
  private static InetAddress address(String hex) {
    ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
    for (int i = 0; i < hex.length(); i += 8) {
      bytes.putInt(HexFormat.fromHexDigits(hex, i, i + 8));
    }
    try {
      return InetAddress.getByAddress(bytes.array());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the process that has locked the state folder. Opening the lock could release it. */
  Optional<String> agent() {
    if (isAgent) {
      return Optional.of("self");
    }
    String inode = ":" + attribute(state.resolve("agent.lock"), "unix:ino") + " ";
    return rows("/proc/locks", inode)
        .filter(row -> row[1].equals("POSIX"))
        .map(row -> row[4])
        .findFirst();
  }

  boolean isOfAgent(Listener listener) {
    return agent().filter(pid -> holds(pid, listener)).isPresent();
  }

  private boolean holds(String pid, Listener listener) {
    try (Stream<Path> open = Files.list(Path.of("/proc", pid, "fd"))) {
      List<String> inodes =
          open.map(it -> attribute(it, "unix:ino")).filter(it -> !it.equals("?")).toList();
      return inodes.isEmpty() ? listener.uid().equals(uid()) : inodes.contains(listener.inode());
    } catch (IOException | UncheckedIOException e) {
      // The service's capability hides its files from other processes of its user.
      return listener.uid().equals(uid());
    }
  }

  /** A module's program outlives the agent, and has a user of its own if the agent is root. */
  boolean mayBeOfModule(Listener listener, String id) {
    return isOfAgent(listener)
        || ((uid().equals("0") || uid().equals(listener.uid()))
            && Files.exists(state.resolve("services/" + id + "/run")));
  }

  private String uid() {
    return attribute(state, "unix:uid");
  }

  private static String attribute(Path file, String name) {
    try {
      return Files.getAttribute(file, name).toString();
    } catch (IOException e) {
      return "?";
    }
  }

  private static Stream<String[]> rows(String table, String containing) {
    try (BufferedReader lines = Files.newBufferedReader(Path.of(table))) {
      return lines.lines().filter(it -> it.contains(containing)).toList().stream()
          .map(it -> it.strip().split("\\s+", -1));
    } catch (IOException e) {
      // A kernel without IPv6 has no such table.
      return Stream.empty();
    }
  }
}
