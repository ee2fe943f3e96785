package community.cloudy.services.graphs.watch;

import community.cloudy.services.graphs.settings.Address;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first line of a table of devices, which names its columns in English, Catalan or Spanish.
 *
 * @param places the columns that may tell each thing, the preferred first
 */
record CsvHeader(Map<Column, List<Integer>> places) {
  /** Of a list without a header whose lines have an address, and perhaps a title. */
  static final CsvHeader ADDRESSES =
      new CsvHeader(Map.of(Column.ADDRESS, List.of(0), Column.TITLE, List.of(1)));

  /** In other monitors' lists, "port" is where the device listens. */
  private static final String SNMP_PORT = "161";

  private static final Column[] ADDRESS_COLUMNS = {Column.ADDRESS, Column.HOST, Column.INTERFACE};

  /** What a table may tell of a device, with its names in the order of preference. */
  enum Column {
    ID("id|device_id|identifier|identificador|number|num|número"),
    /** An id, or else a title. */
    DEVICE("device|dispositiu|dispositivo"),
    TITLE(
        "title|títol|título|name|nom|nombre|device_name|display_name|visible_name|sysname|identity"
            + "|description|descripció|descripción"),
    ADDRESS(
        "address|ip|ip_address|ipv4|mainipv4|adreça|adreça_ip|dirección|dirección_ip|ipv6"
            + "|primary_ip|primary_ipv4|primary_ip4|ipv4_address|management_ip|ipaddress"),
    /** An address, or else a title. */
    HOST("host|hostname|host_name"),
    /** An address, as in Zabbix, or else a port. */
    INTERFACE("interface|interfaces"),
    PORTS("ports|port|ifname|interfícies|puertos|puerto"),
    DISABLED("disabled"),
    STATUS("status|state|estat|estado"),
    NODE("node|node_id|site|place|nodo|lloc|lugar");

    private final String names;

    Column(String names) {
      this.names = names;
    }
  }

  /** What a line tells; what it does not is empty. */
  record Fields(
      String id, String title, String address, String ports, String status, String node) {}

  CsvHeader {
    places = Map.copyOf(places);
  }

  /**
   * Returns what a line names; empty if it is not a header.
   *
   * @throws IllegalArgumentException if it names something twice, or no address
   */
  static Optional<CsvHeader> of(CsvLine line) {
    if (line.field(0).matches("[0-9]+")) {
      return Optional.empty();
    }
    List<String> names =
        line.fields().stream()
            .map(it -> it.strip().toLowerCase(Locale.ROOT).replaceAll("[ .-]+", "_"))
            .toList();
    Map<Column, List<Integer>> places = new EnumMap<>(Column.class);
    List<String> known = new ArrayList<>();
    for (Column column : Column.values()) {
      for (String name : column.names.split("\\|", -1)) {
        int at = names.indexOf(name);
        if (at != names.lastIndexOf(name)) {
          throw new IllegalArgumentException(
              "line %d: two columns are the %s of a device: %s and %s"
                  .formatted(
                      line.number(),
                      column.name().toLowerCase(Locale.ROOT),
                      line.field(at),
                      line.field(names.lastIndexOf(name))));
        } else if (at >= 0) {
          places.computeIfAbsent(column, any -> new ArrayList<>()).add(at);
          known.add(name);
        }
      }
    }
    if (known.isEmpty()) {
      return Optional.empty();
    }
    if (Stream.of(ADDRESS_COLUMNS).noneMatch(places::containsKey)) {
      throw new IllegalArgumentException(
          "line %d: it names %s, but no column is called address"
              .formatted(line.number(), String.join(", ", known)));
    }
    return Optional.of(new CsvHeader(places));
  }

  /** Returns the fields of a line; a device without an id is called by its address. */
  Fields fields(CsvLine line) {
    String address =
        values(line, ADDRESS_COLUMNS)
            .flatMap(it -> address(it).stream())
            .findFirst()
            .orElse(field(line, ADDRESS_COLUMNS));
    String id =
        Stream.concat(
                values(line, Column.ID),
                values(line, Column.DEVICE).filter(it -> it.matches("[A-Za-z0-9-]{1,40}")))
            .findFirst()
            .orElse(address.replaceAll("[^A-Za-z0-9-]", "-"));
    Stream<String> otherNames =
        values(line, Column.DEVICE, Column.HOST)
            .filter(it -> !it.equals(id) && address(it).isEmpty());
    return new Fields(
        id,
        Stream.concat(values(line, Column.TITLE), otherNames)
            .filter(it -> !it.matches("v?2c"))
            .findFirst()
            .orElse(""),
        address,
        values(line, Column.PORTS, Column.INTERFACE)
            .filter(it -> !it.equals(SNMP_PORT) && address(it).isEmpty())
            .findFirst()
            .orElse(""),
        field(line, Column.DISABLED).matches("(?i)1|true|yes")
            ? "disabled"
            : field(line, Column.STATUS),
        field(line, Column.NODE));
  }

  /** Returns an IP address without its prefix length or port, if the text is one. */
  static Optional<String> address(String text) {
    return Optional.of(
            text.replaceFirst("/[0-9]{1,3}$|^(?:([0-9.]+)|\\[(.+)]):[0-9]{1,5}$", "$1$2"))
        .filter(it -> Address.parsed(it).isPresent());
  }

  private String field(CsvLine line, Column... columns) {
    return values(line, columns).findFirst().orElse("");
  }

  private Stream<String> values(CsvLine line, Column... columns) {
    return Stream.of(columns)
        .flatMap(it -> places.getOrDefault(it, List.of()).stream())
        .filter(it -> it < line.fields().size())
        .map(line::field)
        .filter(it -> !it.isEmpty());
  }
}
