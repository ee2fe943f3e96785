package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.watch.Found;
import community.cloudy.settings.TextFile;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snmp4j.smi.AssignableFromLong;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.Variable;

/**
 * An interface of a device (IF-MIB).
 *
 * @param index its ifIndex
 * @param column where its name is
 * @param raw what stands there, by which it is seen to be still the same
 * @param said its name as the device says it
 * @param name the same, with what tells it from others that are called so
 * @param title its ifAlias
 * @param speed in bits a second; 0 if it is not known
 * @param speedColumn where it is told
 * @param up whether it is in use
 * @param mark what stays if it is renamed; see {@link Found}
 * @param radio 0 if it is none, 1 if it is a radio or a network of one, 2 if it may be
 */
record Interface(
    int index,
    OID column,
    Optional<Variable> raw,
    String said,
    String name,
    String title,
    double speed,
    OID speedColumn,
    boolean up,
    String mark,
    int radio) {
  static final List<OID> COLUMNS =
      List.of(
          Oids.IF_DESCRIPTION,
          Oids.IF_TYPE,
          Oids.IF_SPEED,
          Oids.IF_HARDWARE,
          Oids.IF_STATUS,
          Oids.IF_NAME,
          Oids.IF_HIGH_SPEED,
          Oids.IF_ALIAS);

  /** Where a name may be, the best first. */
  private static final List<OID> NAMES = List.of(Oids.IF_NAME, Oids.IF_DESCRIPTION, Oids.IF_ALIAS);

  /** What may tell those of the same name from each other, and stays when they are renumbered. */
  private static final List<OID> DIFFERENCES =
      List.of(Oids.IF_DESCRIPTION, Oids.IF_ALIAS, Oids.IF_HARDWARE);

  private static final int MAX_TEXT = 200;
  private static final int MAX_NAME = 100;
  private static final int IEEE80211 = 71;
  private static final Set<Integer> PORTS = Set.of(6, 62, 69, IEEE80211, 117, 161);
  private static final Pattern RADIO =
      Pattern.compile("(?i)(ath|wl|ra|air|phy.*-(ap|sta))[0-9].*|wlan.*");
  private static final Pattern PARENT = Pattern.compile("(?i)(wifi|radio|wireless)[^.]*");

  /** What many agents say of an interface whose speed they do not know. */
  private static final double COMMONPLACE = 10e6;

  /** The greatest that ifSpeed can say; the true one is in ifHighSpeed. */
  private static final double BEYOND = 0xffffffffL;

  /** What ifHighSpeed cannot say in millions: some devices tell it in bits. */
  private static final double IN_BITS = 10e6;

  /** Returns all interfaces of a table with those columns. */
  static List<Interface> all(SortedMap<Integer, Map<OID, Variable>> table) {
    Map<String, List<Integer>> called =
        table.keySet().stream()
            .collect(Collectors.groupingBy(index -> said(index, row(table, index))));
    List<Interface> all = new ArrayList<>();
    Set<String> names = new HashSet<>();
    table.forEach(
        (index, row) -> {
          String said = said(index, row);
          List<Integer> others = Optional.ofNullable(called.get(said)).orElse(List.of());
          String name = others.size() > 1 ? distinct(said, index, others, table) : said;
          name = names.add(name) ? name : name + "." + index;
          names.add(name);
          all.add(of(index, row, said, name));
        });
    return List.copyOf(all);
  }

  private static Map<OID, Variable> row(
      SortedMap<Integer, Map<OID, Variable>> table, Integer index) {
    return Optional.ofNullable(table.get(index)).orElse(Map.of());
  }

  private static OID column(Map<OID, Variable> row) {
    return NAMES.stream()
        .filter(column -> !text(row.get(column)).isEmpty())
        .findFirst()
        .orElse(Oids.IF_DESCRIPTION);
  }

  private static String said(int index, Map<OID, Variable> row) {
    String text = text(row.get(column(row)));
    return text.isEmpty() ? String.valueOf(index) : text;
  }

  private static String distinct(
      String said, int index, List<Integer> others, SortedMap<Integer, Map<OID, Variable>> table) {
    for (OID column : DIFFERENCES) {
      List<String> texts =
          others.stream()
              .map(other -> difference(column, row(table, other)))
              .filter(text -> !text.isEmpty() && !text.equals(said))
              .distinct()
              .toList();
      if (texts.size() == others.size()) {
        String difference = difference(column, row(table, index));
        return shortened(said) + " " + shortened(difference);
      }
    }
    return said + "." + index;
  }

  private static String shortened(String text) {
    return text.substring(0, Math.min(MAX_NAME, text.length()));
  }

  private static String difference(OID column, Map<OID, Variable> row) {
    return column.equals(Oids.IF_HARDWARE) ? hardware(row) : text(row.get(column));
  }

  private static String hardware(Map<OID, Variable> row) {
    return row.get(Oids.IF_HARDWARE) instanceof OctetString octets
            && octets.length() == 6
            && new BigInteger(octets.getValue()).signum() != 0
        ? octets.toHexString()
        : "";
  }

  private static Interface of(int index, Map<OID, Variable> row, String said, String name) {
    int type = (int) number(row.get(Oids.IF_TYPE));
    boolean sure = type == IEEE80211 || RADIO.matcher(said).matches();
    String hardware = hardware(row);
    OID column = column(row);
    return new Interface(
        index,
        column,
        Optional.ofNullable(row.get(column)),
        said,
        name,
        text(row.get(Oids.IF_ALIAS)),
        speed(row, sure),
        row.containsKey(Oids.IF_HIGH_SPEED) ? Oids.IF_HIGH_SPEED : Oids.IF_SPEED,
        number(row.get(Oids.IF_STATUS)) == 1,
        hardware.isEmpty() ? PORTS.contains(type) ? "" : said : hardware,
        sure ? 1 : PARENT.matcher(said).matches() ? 2 : 0);
  }

  /** Radios tell the rate of the moment, not the most they can. */
  private static double speed(Map<OID, Variable> row, boolean radio) {
    boolean high = row.containsKey(Oids.IF_HIGH_SPEED);
    OID column = high ? Oids.IF_HIGH_SPEED : Oids.IF_SPEED;
    return radio ? 0 : speed(column, (double) number(row.get(column)));
  }

  private static double speed(OID column, double said) {
    boolean millions = column.equals(Oids.IF_HIGH_SPEED) && said < IN_BITS;
    double speed = millions ? said * 1e6 : said;
    return speed == COMMONPLACE || (column.equals(Oids.IF_SPEED) && speed >= BEYOND) ? 0 : speed;
  }

  /** Returns its speed by what it says of it now; 0 if that is not known. */
  double speed(Variable now) {
    return radio > 0 ? 0 : speed(speedColumn, (double) number(now));
  }

  /**
   * Returns a text of a device, on one line and not too long; empty if it is none. Old ones write
   * in Latin-1, and some end with a zero.
   */
  static String text(@Nullable Variable value) {
    if (!(value instanceof OctetString octets) || octets.length() == 0) {
      return "";
    }
    byte[] bytes = octets.getValue();
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] == 0) {
      length--;
    }
    bytes = Arrays.copyOf(bytes, length);
    String text;
    try {
      text = TextFile.text(bytes);
    } catch (IllegalArgumentException e) {
      text = new String(bytes, StandardCharsets.ISO_8859_1);
    }
    String clean = text.replaceAll("\\p{Cntrl}", " ").strip();
    return clean.substring(0, Math.min(MAX_TEXT, clean.length()));
  }

  /** Returns a number of a device; 0 if it is none. */
  static long number(@Nullable Variable value) {
    return value != null && isNumber(value) ? value.toLong() : 0;
  }

  /** Tells whether a device answered with a number, of any kind. */
  static boolean isNumber(Variable value) {
    return value instanceof Integer32 || value instanceof AssignableFromLong;
  }

  /** Returns its name to the last character: some end with zeros, which people are not shown. */
  String verbatim() {
    return raw.map(Interface::zeros).map(said::concat).orElse(said);
  }

  private static String zeros(Variable value) {
    byte[] bytes = value instanceof OctetString octets ? octets.getValue() : new byte[0];
    int count = 0;
    while (count < bytes.length && bytes[bytes.length - 1 - count] == 0) {
      count++;
    }
    return "\0".repeat(count);
  }

  /** Tells whether a device still says the same of it as when it was found. */
  boolean isStill(Variable value) {
    return raw.map(value::equals).orElse(text(value).isEmpty());
  }

  Found found() {
    return new Found(index, name, title, said, mark, up);
  }
}
