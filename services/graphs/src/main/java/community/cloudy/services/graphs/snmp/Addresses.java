package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.settings.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snmp4j.smi.IpAddress;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.Variable;

/** Reads addresses that devices tell of others, in the forms that makers use. */
final class Addresses {
  static final int HARDWARE = 6;

  private Addresses() {}

  /** Returns the address of one machine; empty for what stands for none, or is no address. */
  static Optional<InetAddress> ip(@Nullable Variable value) {
    if (value instanceof IpAddress address) {
      return ip(address.toByteArray());
    }
    return value instanceof OctetString octets
        ? Address.parsed(Interface.text(octets))
            .map(written -> ip(written.getAddress()))
            .orElseGet(() -> ip(octets.getValue()))
        : Optional.empty();
  }

  static Optional<InetAddress> ip(byte[] bytes) {
    try {
      return Optional.of(InetAddress.getByAddress(bytes))
          .filter(it -> !it.isAnyLocalAddress() && !it.isMulticastAddress())
          .filter(it -> !it.isLinkLocalAddress());
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /** Returns a MAC address as {@code 00:15:6d:00:00:01}; empty if it is none. */
  static String hardware(@Nullable Variable value) {
    if (value instanceof OctetString octets && octets.length() == HARDWARE) {
      return octets.toHexString();
    }
    String text = Interface.text(value).toLowerCase(Locale.ROOT).replace('-', ':');
    return text.matches("([0-9a-f]{2}:){5}[0-9a-f]{2}") ? text : "";
  }

  /** Returns the MAC address by which a row is called, from a place in its name on. */
  static String hardware(OID row, int from) {
    return from < 0 || from + HARDWARE > row.size()
        ? ""
        : hardware(new OctetString(new OID(row.getValue(), from, HARDWARE).toByteArray()));
  }
}
