package community.cloudy.services.graphs.snmp;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.snmp.RadioTable.Column;
import community.cloudy.services.graphs.snmp.RadioTable.Rows;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;

/**
 * What the radios of a device tell, by the interface they are. Of some chains or stations it is the
 * mean; of what several tables tell, the first counts.
 */
final class Radios {
  /** Of a device without radios. */
  static final Radios NONE = new Radios(List.of());

  private static final Pattern NAMED =
      Pattern.compile("(clients|noise-floor|snr|rate-tx|rate-rx)-(.+?)(-avg)?");
  private static final Map<String, Fact> NAMES =
      Map.of(
          "clients", Fact.CLIENTS,
          "noise-floor", Fact.NOISE,
          "snr", Fact.DISTINCTION,
          "rate-tx", Fact.SENT,
          "rate-rx", Fact.RECEIVED);

  private final Collection<Interface> interfaces;
  private final Map<Integer, Map<Fact, Double>> facts = new HashMap<>();

  private final Map<Integer, List<Registration>> stations = new HashMap<>();

  /** Which interfaces radios are, by their numbers, as the device says it. */
  private final Map<Integer, Integer> told = new HashMap<>();

  private Radios(Collection<Interface> interfaces) {
    this.interfaces = interfaces;
  }

  /** Reads tables one after the other; one that does not answer is left out. */
  static CompletableFuture<Radios> read(
      Asker asker,
      Device device,
      List<RadioTable> tables,
      Collection<Interface> interfaces,
      int repetitions) {
    Radios radios = new Radios(interfaces);
    CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
    for (RadioTable table : tables) {
      all =
          all.thenCompose(any -> Walk.rows(asker, device, table.oids(), repetitions))
              .handle(
                  (rows, failure) -> {
                    if (rows != null) {
                      radios.add(table, rows);
                    }
                    return null;
                  });
    }
    return all.thenApply(any -> radios.whole());
  }

  private void add(RadioTable table, SortedMap<OID, Map<OID, Variable>> rows) {
    if (table.rows() == Rows.BY_NAME) {
      rows.forEach((row, values) -> named(row, values.get(table.columns().get(0).oid())));
      return;
    }
    Map<Integer, Map<Fact, List<Double>>> here = new HashMap<>();
    rows.forEach(
        (row, values) -> {
          if (table.stations().map(it -> it.isThere(table.entry(), values)).orElse(true)) {
            place(table, row, values)
                .ifPresent(
                    index -> {
                      Map<Fact, List<Double>> all =
                          here.computeIfAbsent(index, any -> new HashMap<>());
                      row(table, index, row, values)
                          .forEach(
                              (fact, value) ->
                                  all.computeIfAbsent(fact, any -> new ArrayList<>())
                                      .addAll(value));
                    });
          }
        });
    here.forEach(
        (index, all) ->
            all.forEach(
                (fact, values) -> {
                  double sum = sum(values);
                  put(index, fact, table.rows() == Rows.SUMMED ? sum : sum / values.size());
                }));
  }

  /** Returns what a row says, and notes it if it is a station. */
  private Map<Fact, List<Double>> row(
      RadioTable table, int index, OID row, Map<OID, Variable> values) {
    Map<Fact, List<Double>> said = new EnumMap<>(Fact.class);
    for (Column column : table.columns()) {
      Fact fact = table.rows() == Rows.BY_END && row.last() == 2 ? Fact.FAR : column.fact();
      double value = fact.checked(number(values.get(column.oid())) * column.unit());
      if (!Double.isNaN(value)) {
        said.computeIfAbsent(fact, any -> new ArrayList<>()).add(value);
      }
    }
    if (table.stations().isPresent()) {
      Map<Fact, Double> means = new EnumMap<>(Fact.class);
      said.forEach((fact, all) -> means.put(fact, sum(all) / all.size()));
      stations
          .computeIfAbsent(index, any -> new ArrayList<>())
          .add(table.stations().get().read(table.entry(), row, values, means));
    }
    return said;
  }

  private static double sum(List<Double> values) {
    return values.stream().mapToDouble(value -> value).sum();
  }

  /** Some devices write numbers as texts. */
  private static double number(@Nullable Variable value) {
    if (value != null && Interface.isNumber(value)) {
      return (double) value.toLong();
    }
    String text = Interface.text(value);
    return text.matches("-?[0-9]{1,12}(\\.[0-9]{1,6})?") ? Double.parseDouble(text) : Double.NaN;
  }

  private void put(int index, Fact fact, double value) {
    facts.computeIfAbsent(index, any -> new EnumMap<>(Fact.class)).putIfAbsent(fact, value);
  }

  private OptionalInt place(RadioTable table, OID row, Map<OID, Variable> values) {
    if (table.rows() == Rows.BY_INTERFACE) {
      return OptionalInt.of(row.last());
    }
    if (table.rows() == Rows.NAMING_INTERFACE) {
      return called(Interface.text(values.get(table.index()))::equals);
    }
    int number = table.rows() == Rows.BY_RADIO ? row.last() : 1;
    long index = Interface.number(values.get(table.index()));
    if (table == RadioTable.AIROS && interfaces.stream().anyMatch(one -> one.index() == index)) {
      told.put(number, (int) index);
    }
    Integer known = told.get(number);
    OptionalInt found = known == null ? radio(number) : OptionalInt.of(known);
    return found.isPresent() ? found : called(table::isRadio);
  }

  private OptionalInt called(Predicate<String> name) {
    return interfaces.stream()
        .filter(one -> name.test(one.said()))
        .mapToInt(Interface::index)
        .min();
  }

  /**
   * Returns the interface that is a radio, by its type and name; of a device with one interface,
   * that.
   *
   * @param number 1 for the first
   */
  private OptionalInt radio(int number) {
    List<Interface> radios =
        interfaces.stream()
            .filter(one -> one.radio() > 0)
            .sorted(Comparator.comparing(Interface::radio).thenComparing(Interface::said))
            .toList();
    if (radios.isEmpty()) {
      List<Interface> all = interfaces.stream().filter(one -> !one.said().equals("lo")).toList();
      return all.size() == 1 ? OptionalInt.of(all.get(0).index()) : OptionalInt.empty();
    }
    // Below its networks, a radio has an interface of its own, which is not the one that is meant.
    List<Interface> best =
        radios.stream().filter(one -> one.radio() == radios.get(0).radio()).toList();
    return number >= 1 && number <= best.size()
        ? OptionalInt.of(best.get(number - 1).index())
        : OptionalInt.empty();
  }

  private void named(OID row, @Nullable Variable value) {
    byte[] letters = new byte[Math.max(0, row.size() - 1)];
    for (int i = 0; i < letters.length; i++) {
      letters[i] = (byte) row.get(i + 1);
    }
    Matcher name = NAMED.matcher(new String(letters, StandardCharsets.US_ASCII));
    if (!name.matches()) {
      return;
    }
    Fact fact = Optional.ofNullable(NAMES.get(name.group(1))).orElseThrow();
    double number = fact.checked(number(value));
    interfaces.stream()
        .filter(one -> one.said().equals(name.group(2)) && !Double.isNaN(number))
        .findFirst()
        .ifPresent(one -> put(one.index(), fact, number));
  }

  private Radios whole() {
    facts
        .values()
        .forEach(
            all -> {
              Double noise = all.get(Fact.NOISE);
              Double above = all.get(Fact.DISTINCTION);
              if (noise != null && above != null) {
                all.putIfAbsent(Fact.SIGNAL, noise + above);
              }
            });
    return this;
  }

  /** Returns what was told, by ifIndex. */
  Map<Integer, Map<Fact, Double>> facts() {
    return facts;
  }

  /** Returns the other ends of the radio at an ifIndex. */
  List<Registration> stations(int index) {
    return stations.getOrDefault(index, List.of());
  }
}
