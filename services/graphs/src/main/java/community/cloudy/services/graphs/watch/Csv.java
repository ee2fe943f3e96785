package community.cloudy.services.graphs.watch;

import community.cloudy.base.Message;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.graphs.settings.Address;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.settings.TextFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Reads a list of devices, a line each.
 *
 * <p>That of guifi.net's {@code cnml2mrtgcsv} has no header: {@code ID,#TITLE,ADDRESS[,PORTS],
 * STATUS}. Version 2 has ports, {@code INDEX} or {@code NAME;SSID}, with a bar between two; version
 * 3 has none and stands for {@code eth0}.
 *
 * <p>One that people keep begins with the names of its columns, in any order, of which only the
 * address is needed; a spreadsheet may have saved it in its own way.
 */
final class Csv {
  /** What stands for a device of which no interface is named, as the legacy servers had it. */
  static final Port FIRST = new Port(0, Optional.of("eth0"), OptionalInt.empty(), "");

  private static final int MAX_BYTES = 64 << 20;
  private static final int MAX_PORTS = 64;

  private final Map<String, Device> devices = new LinkedHashMap<>();
  private final List<String> reasons = new ArrayList<>();
  private Optional<CsvHeader> header = Optional.empty();
  private int skipped;

  private Csv() {}

  /**
   * Reads a list.
   *
   * @throws ServiceException if it is no such list; the message says which line, and why
   */
  static Listed read(Path document) throws IOException {
    Csv csv = new Csv();
    try {
      String text = TextFile.read(document, MAX_BYTES);
      List<CsvLine> lines = CsvLine.all(text);
      lines.stream().skip(titleRows(lines)).forEach(csv::line);
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("device-list-not-read", e), e);
    }
    return new Listed(
        List.copyOf(csv.devices.values()), Map.of(), csv.skipped, List.copyOf(csv.reasons));
  }

  /** Counts the rows of one cell that stand above a header. */
  private static int titleRows(List<CsvLine> lines) {
    int rows =
        (int)
            lines.stream()
                .takeWhile(
                    it -> it.fields().size() == 1 && CsvHeader.address(it.field(0)).isEmpty())
                .count();
    return rows < lines.size()
            && lines.get(rows).fields().size() > 1
            && CsvHeader.of(lines.get(rows)).isPresent()
        ? rows
        : 0;
  }

  private static IllegalArgumentException broken(CsvLine line, String why) {
    return new IllegalArgumentException("line %d: %s".formatted(line.number(), why));
  }

  private void line(CsvLine line) {
    boolean isFirst = devices.isEmpty() && skipped == 0 && header.isEmpty();
    if (isFirst && CsvHeader.address(line.field(0)).isPresent()) {
      header = Optional.of(CsvHeader.ADDRESSES);
    } else if (isFirst) {
      header = CsvHeader.of(line);
      if (header.isPresent()) {
        return;
      }
    }
    if (devices.size() >= Listed.MAX_DEVICES) {
      throw broken(line, "there are more than " + Listed.MAX_DEVICES + " devices");
    }
    if (header.isPresent()) {
      add(line, header.get().fields(line));
    } else {
      legacy(line);
    }
  }

  private void legacy(CsvLine line) {
    List<String> fields = line.fields();
    int last = fields.size() - 1;
    // A title may hold commas, so the rest is found from the end.
    int at = last;
    while (at > last - 2 && at > 1 && Address.parsed(line.field(at)).isEmpty()) {
      at--;
    }
    boolean found = at > 0 && Address.parsed(line.field(at)).isPresent();
    if (!line.field(0).matches("[0-9]{1,20}") || last < 2 || (last < 3 && !found)) {
      throw broken(
          line,
          "it does not begin with the number of a device, or has under 4 fields. Name the columns"
              + " in the first line, such as id,title,address");
    }
    at = found ? at : last - 1;
    add(
        line,
        new CsvHeader.Fields(
            line.field(0),
            String.join(",", fields.subList(1, at)),
            line.field(at),
            at + 1 < last ? line.field(at + 1) : "",
            at < last ? line.field(last) : "",
            ""));
  }

  private void add(CsvLine line, CsvHeader.Fields fields) {
    if (!Listed.stands(fields.status())) {
      return;
    }
    Optional<InetAddress> address = Address.parsed(fields.address());
    if (address.isEmpty()) {
      skip(line, "“" + Listed.title(fields.address()) + "” is no address");
      return;
    }
    boolean named = header.isPresent();
    List<Port> ports = ports(fields.ports());
    try {
      Device device =
          new Device(
              fields.id(),
              Listed.title(fields.title().strip().replaceFirst("^#", "")),
              fields.node(),
              address,
              Optional.empty(),
              ports.isEmpty() && !named ? List.of(FIRST) : ports,
              ports.isEmpty() && named,
              List.of());
      if (devices.putIfAbsent(device.id(), device) != null) {
        skip(line, "there is a device " + device.id() + " above");
      }
    } catch (IllegalArgumentException e) {
      skip(line, String.valueOf(e.getMessage()));
    }
  }

  private void skip(CsvLine line, String why) {
    skipped++;
    if (reasons.size() < Listed.MAX_REASONS) {
      reasons.add("line %d: %s".formatted(line.number(), why));
    }
  }

  private static List<Port> ports(String text) {
    Map<Integer, Port> ports = new LinkedHashMap<>();
    List<String> entries = new ArrayList<>(Arrays.asList(text.strip().split("\\|", -1)));
    for (int place = 0; place < Math.min(entries.size(), MAX_PORTS); place++) {
      String entry = entries.get(place).strip();
      OptionalInt index = Cnml.index(entry);
      String name = Listed.title(entry.replaceFirst(";.*", ""));
      if (index.isPresent()) {
        int number = index.getAsInt();
        ports.putIfAbsent(number, new Port(number, Optional.empty(), index, ""));
      } else if (!name.isEmpty()) {
        String title = Listed.title(entry.contains(";") ? entry.replaceFirst("^[^;]*;", "") : "");
        ports.putIfAbsent(place, new Port(place, Optional.of(name), OptionalInt.empty(), title));
      }
    }
    return List.copyOf(ports.values());
  }
}
