package community.cloudy.base;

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
import java.util.stream.Stream;

/** The sockets of this network namespace, as proc(5) lists them. */
public final class SocketTable {
  private static final String ESTABLISHED = "01";
  private static final String LISTENING = "0A";

  /** A socket; {@code state} is the kernel's number, in hexadecimal. */
  public record Row(
      InetSocketAddress local, InetSocketAddress remote, String state, String uid, String inode) {
    /** Tells whether it is a TCP socket that accepts connections. */
    public boolean isListening() {
      return state.equals(LISTENING);
    }

    /** Tells whether it is an open connection. */
    public boolean isEstablished() {
      return state.equals(ESTABLISHED);
    }
  }

  private SocketTable() {}

  /** Returns those of {@code tcp} or {@code udp}, by IPv4 and IPv6. */
  public static List<Row> of(String protocol) {
    return Stream.of(protocol, protocol + "6").flatMap(it -> read(it).stream()).toList();
  }

  private static List<Row> read(String table) {
    try (BufferedReader lines = Files.newBufferedReader(Path.of("/proc/net", table))) {
      return lines
          .lines()
          .skip(1)
          .map(it -> it.strip().split(" +", -1))
          .map(it -> new Row(endpoint(it[1]), endpoint(it[2]), it[3], it[7], it[9]))
          .toList();
    } catch (IOException e) {
      // A kernel without IPv6 has no such table.
      return List.of();
    }
  }

  /** The kernel prints each four bytes of an address as a number in the machine's byte order. */
  private static InetSocketAddress endpoint(String hex) {
    int colon = hex.indexOf(':');
    ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
    for (int i = 0; i < colon; i += 8) {
      bytes.putInt(HexFormat.fromHexDigits(hex, i, i + 8));
    }
    try {
      return new InetSocketAddress(
          InetAddress.getByAddress(bytes.array()),
          HexFormat.fromHexDigits(hex, colon + 1, hex.length()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
