package community.cloudy.agent.validation;

import community.cloudy.base.SocketTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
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
  record Listener(InetAddress address, String uid, String inode) {}

  /** Returns the sockets that conflict with that address. */
  List<Listener> at(InetSocketAddress wanted, boolean alsoUdp) {
    return Stream.concat(
            SocketTable.of("tcp").stream().filter(SocketTable.Row::isListening),
            alsoUdp ? SocketTable.of("udp").stream() : Stream.empty())
        .filter(row -> row.local().getPort() == wanted.getPort())
        .map(row -> new Listener(row.local().getAddress(), row.uid(), row.inode()))
        .filter(
            it ->
                it.address().isAnyLocalAddress()
                    || wanted.getAddress().isAnyLocalAddress()
                    || it.address().equals(wanted.getAddress()))
        .toList();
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
      return Stream.empty();
    }
  }
}
