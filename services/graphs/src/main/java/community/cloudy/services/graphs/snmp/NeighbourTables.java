package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Neighbour;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;

/**
 * Reads of whom a device has heard: by LLDP, by CDP, and by whatever MikroTik's list takes in.
 * Neighbours that tell no address are left out, for nobody can ask them.
 */
final class NeighbourTables {
  // LLDP-MIB. Rows of lldpRemTable are called by a time, the local port and a number; those of
  // lldpRemManAddrTable by the same, the family of the address, and the address.
  private static final OID LLDP_ADDRESS = new OID("1.0.8802.1.1.2.1.4.2.1.3");
  private static final OID LLDP_NAME = new OID("1.0.8802.1.1.2.1.4.1.1.9");
  private static final OID LLDP_PORT_ID = new OID("1.0.8802.1.1.2.1.3.7.1.3");
  private static final OID LLDP_PORT_DESCRIPTION = new OID("1.0.8802.1.1.2.1.3.7.1.4");
  private static final int LLDP_ROW = 3;

  // CISCO-CDP-MIB, cdpCacheTable, whose rows are called by an ifIndex and a number.
  private static final OID CDP_ADDRESS = new OID("1.3.6.1.4.1.9.9.23.1.2.1.1.4");
  private static final OID CDP_NAME = new OID("1.3.6.1.4.1.9.9.23.1.2.1.1.6");

  // MIKROTIK-MIB, mtxrNeighborTable.
  private static final OID MIKROTIK_ADDRESS = new OID("1.3.6.1.4.1.14988.1.1.11.1.1.2");
  private static final OID MIKROTIK_NAME = new OID("1.3.6.1.4.1.14988.1.1.11.1.1.6");
  private static final OID MIKROTIK_INTERFACE = new OID("1.3.6.1.4.1.14988.1.1.11.1.1.8");

  /** What a device has if it knows of neighbours. */
  static final List<OID> ENTRIES = List.of(LLDP_ADDRESS, CDP_ADDRESS, MIKROTIK_ADDRESS);

  private final Asker asker;
  private final Device device;
  private final int repetitions;
  private final Map<InetAddress, Neighbour> found = new LinkedHashMap<>();

  NeighbourTables(Asker asker, Device device, int repetitions) {
    this.asker = asker;
    this.device = device;
    this.repetitions = repetitions;
  }

  /**
   * Reads those tables that it has; one that does not answer is left out.
   *
   * @param present which of {@link #ENTRIES} those are
   */
  CompletableFuture<List<Neighbour>> read(Set<OID> present, List<Interface> interfaces) {
    return where(present.contains(LLDP_ADDRESS), () -> lldp(interfaces))
        .thenCompose(any -> where(present.contains(CDP_ADDRESS), this::cdp))
        .thenCompose(any -> where(present.contains(MIKROTIK_ADDRESS), this::mikrotik))
        .thenApply(any -> List.copyOf(found.values()));
  }

  private static CompletableFuture<Void> where(
      boolean isThere, Supplier<CompletableFuture<Void>> reading) {
    return isThere
        ? reading.get().exceptionally(failure -> null)
        : CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<SortedMap<OID, Map<OID, Variable>>> rows(OID... columns) {
    return Walk.rows(asker, device, List.of(columns), repetitions);
  }

  private void add(int index, @Nullable Variable name, Optional<InetAddress> address) {
    address.ifPresent(at -> found.putIfAbsent(at, new Neighbour(index, Interface.text(name), at)));
  }

  private CompletableFuture<Void> cdp() {
    return rows(CDP_ADDRESS, CDP_NAME)
        .thenAccept(
            rows ->
                rows.forEach(
                    (row, values) ->
                        add(
                            row.get(0),
                            values.get(CDP_NAME),
                            Addresses.ip(values.get(CDP_ADDRESS)))));
  }

  private CompletableFuture<Void> mikrotik() {
    return rows(MIKROTIK_ADDRESS, MIKROTIK_NAME, MIKROTIK_INTERFACE)
        .thenAccept(
            rows -> {
              for (Map<OID, Variable> values : rows.values()) {
                int index = (int) Interface.number(values.get(MIKROTIK_INTERFACE));
                add(index, values.get(MIKROTIK_NAME), Addresses.ip(values.get(MIKROTIK_ADDRESS)));
              }
            });
  }

  private CompletableFuture<Void> lldp(List<Interface> interfaces) {
    return rows(LLDP_PORT_ID, LLDP_PORT_DESCRIPTION)
        .thenCompose(
            ports ->
                rows(LLDP_ADDRESS, LLDP_NAME).thenAccept(rows -> lldp(rows, ports, interfaces)));
  }

  /** Of several addresses of a neighbour the first that can be used counts: IPv4 comes first. */
  private void lldp(
      SortedMap<OID, Map<OID, Variable>> rows,
      Map<OID, Map<OID, Variable>> ports,
      List<Interface> interfaces) {
    Set<OID> placed = new HashSet<>();
    for (OID row : rows.keySet()) {
      Optional<InetAddress> address = address(row);
      if (address.isPresent()) {
        OID neighbour = new OID(row.getValue(), 0, LLDP_ROW);
        if (placed.add(neighbour)) {
          Map<OID, Variable> port = ports.getOrDefault(new OID(new int[] {row.get(1)}), Map.of());
          add(
              named(port, interfaces).orElse(row.get(1)),
              rows.getOrDefault(neighbour, Map.of()).get(LLDP_NAME),
              address);
        }
      }
    }
  }

  /** Some devices leave out the length before it, so it is read from the end. */
  private static Optional<InetAddress> address(OID row) {
    int family = row.size() > LLDP_ROW ? row.get(LLDP_ROW) : 0;
    int length = family == 1 ? 4 : 16;
    int rest = row.size() - LLDP_ROW - 1 - length;
    return (family == 1 || family == 2) && (rest == 0 || rest == 1)
        ? Addresses.ip(new OID(row.getValue(), row.size() - length, length).toByteArray())
        : Optional.empty();
  }

  /** LLDP numbers ports by itself; many devices take the ifIndex, others tell the name. */
  private static Optional<Integer> named(Map<OID, Variable> port, List<Interface> interfaces) {
    return Stream.of(LLDP_PORT_ID, LLDP_PORT_DESCRIPTION)
        .map(column -> Interface.text(port.get(column)))
        // A number is no name: interfaces without one are called by their ifIndex.
        .filter(name -> !name.matches("[0-9]*"))
        .flatMap(name -> interfaces.stream().filter(one -> one.said().equals(name)))
        .map(Interface::index)
        .findFirst();
  }
}
