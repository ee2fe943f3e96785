package community.cloudy.agent.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks once a minute for what does not work, and tells each place once of each thing: when it has
 * lasted for two looks, and when its check has passed for two. What was told is kept, so that a
 * restart repeats nothing; what could not be sent is sent as soon as the link is back.
 */
public final class Alerts implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Alerts.class);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int MOST = 256 * 1024;
  private static final int MOST_CAUSES = 3;

  /** In the file, precedes the name of a check. Older releases take that for an unused address. */
  private static final String CHECK = "check:";

  /** In the file, precedes a place, and holds the box's address as it was last told there. */
  private static final String ADDRESS = "address:";

  /** In place of a place: the box's address, for places that have not been told any. */
  private static final String ANY_PLACE = "";

  private final String node;
  private final Supplier<InetAddress> address;
  private final Map<String, String> addressByPlace = new HashMap<>();
  private String addressBefore = "";
  private final Supplier<List<URI>> to;
  private final Sender sender;
  private final Supplier<Observation> problems;
  private final StateFile<JsonNode> file;
  private final Map<String, Set<String>> told = new HashMap<>();
  private final Map<URI, Map<String, Set<String>>> causes = new HashMap<>();
  private final Set<URI> silent = new HashSet<>();
  private final TaskQueue timer = TaskQueue.serial("alerts");
  private final Map<String, String> checkBySubject = new HashMap<>();
  private Map<String, Message> before = Map.of();
  private Map<String, Outcome> outcomesBefore = Map.of();

  /** Sends an alert to one place. */
  @FunctionalInterface
  public interface Sender {
    /** Returns once it is taken. */
    void send(URI to, Alert alert) throws IOException;
  }

  /** Tells nobody before {@link #look} is called. */
  Alerts(
      String node,
      Supplier<List<URI>> to,
      Sender sender,
      Supplier<Observation> problems,
      Supplier<InetAddress> address,
      Path file) {
    this.node = node;
    this.address = address;
    this.to = to;
    this.sender = sender;
    this.problems = problems;
    this.file =
        new StateFile<>(
            file, new StateFormat<JsonNode>(Json::read, Json::write), Json.object(), MOST);
    read();
    if (!addressByPlace.containsKey(ANY_PLACE)) {
      noteAddress(address.get());
    }
  }

  /**
   * Begins to look, whenever there is somebody to tell.
   *
   * @param problems runs the checks
   * @param address the box's own
   * @param file what was told before
   */
  public static Alerts start(
      String node,
      Supplier<List<URI>> to,
      Sender sender,
      Supplier<Observation> problems,
      Supplier<InetAddress> address,
      Path file) {
    Alerts alerts = new Alerts(node, to, sender, problems, address, file);

    var unused =
        Recurring.begin(
            alerts.timer, MINUTE, MINUTE, alerts::look, log, "look for what does not work");
    return alerts;
  }

  /** Looks once, and tells what has changed for good. */
  void look() {
    InetAddress own = address.get();
    if (!own.isLoopbackAddress()) {
      to.get().forEach(place -> tellAddress(place, own.getHostAddress()));
    }
    addressBefore = own.getHostAddress();
    noteAddress(own);
    if (to.get().isEmpty()) {
      return;
    }
    Observation seen = problems.get();
    Map<String, Message> now = new HashMap<>();
    Map<String, Outcome> outcomes = new HashMap<>();
    told.values().stream()
        .flatMap(Set::stream)
        .distinct()
        .forEach(
            name ->
                outcomes.put(
                    name, seen.outcome().apply(name, checkBySubject.getOrDefault(name, ""))));
    checkBySubject.keySet().retainAll(outcomes.keySet());
    seen.failures()
        .forEach(
            (name, failure) -> {
              now.put(name, failure.text());
              checkBySubject.put(name, failure.check());
            });
    to.get().forEach(place -> tell(place, now, outcomes));
    before = now;
    outcomesBefore = outcomes;
  }

  /** Without this, a change before a place's first look would pass for the first address. */
  private void noteAddress(InetAddress own) {
    String now = own.getHostAddress();
    if (!own.isLoopbackAddress() && !now.equals(addressByPlace.put(ANY_PLACE, now))) {
      write();
    }
  }

  /** Tells once of each address that has replaced another. The sender adds the new link. */
  private void tellAddress(URI place, String now) {
    String known =
        addressByPlace.computeIfAbsent(
            place.toString(), any -> addressByPlace.getOrDefault(ANY_PLACE, now));
    // IPv6 often comes before the lease.
    boolean awaitsLease = now.contains(":") && known.contains(".");
    if (now.equals(known) || awaitsLease || isStillHere(known)) {
      return;
    }

    Message text = Message.of("box-address-changed", known, now);
    Alert alert =
        new Alert(
            node, new TreeMap<>(Map.of("box-address", text)), new TreeSet<>(), new TreeSet<>());
    if (now.equals(addressBefore) && isSent(place, alert)) {
      addressByPlace.put(place.toString(), now);
      write();
    }
  }

  private static boolean isStillHere(String known) {
    return HostNetwork.current().addresses().stream()
        .anyMatch(it -> it.address().getHostAddress().equals(known));
  }

  private void tell(URI place, Map<String, Message> now, Map<String, Outcome> outcomes) {
    Set<String> known = told.computeIfAbsent(place.toString(), unused -> new HashSet<>());
    SortedMap<String, Message> begun = new TreeMap<>(now);
    begun.keySet().retainAll(before.keySet());
    Map<String, Set<String>> said = causes.computeIfAbsent(place, unused -> new HashMap<>());
    said.keySet().retainAll(known);
    begun.entrySet().removeIf(it -> known.contains(it.getKey()) && !hasOtherCause(it, said));
    Alert alert =
        new Alert(
            node,
            begun,
            twice(Outcome.PASSES, known, outcomes),
            twice(Outcome.REMOVED, known, outcomes));
    if (!alert.isEmpty() && isSent(place, alert)) {
      known.addAll(begun.keySet());
      known.removeAll(alert.over());
      known.removeAll(alert.removed());
      begun.forEach(
          (name, text) -> said.computeIfAbsent(name, any -> new HashSet<>()).add(cause(text)));
      write();
    }
  }

  private SortedSet<String> twice(
      Outcome wanted, Set<String> subjects, Map<String, Outcome> outcomes) {
    return subjects.stream()
        .filter(it -> outcomes.get(it) == wanted && outcomesBefore.get(it) == wanted)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** What fails for one reason must not hide that it fails for another by now. */
  private boolean hasOtherCause(Map.Entry<String, Message> problem, Map<String, Set<String>> said) {
    String cause = cause(problem.getValue());
    // After a restart nobody knows what was said: it is taken to be this.
    Set<String> all = said.computeIfAbsent(problem.getKey(), any -> new HashSet<>(Set.of(cause)));
    return cause.equals(cause(before.getOrDefault(problem.getKey(), Message.EMPTY)))
        && !all.contains(cause)
        && all.size() < MOST_CAUSES;
  }

  /** Figures, times and ids change while a trouble lasts. */
  private static String cause(Message text) {
    return text.toString().replaceAll("[0-9a-f.]*[0-9][0-9a-f.]*", "");
  }

  private boolean isSent(URI place, Alert alert) {
    try {
      sender.send(place, alert);
      silent.remove(place);
      return true;
    } catch (IOException e) {
      if (silent.add(place)) {
        log.warn(
            "Could not send an alert, trying again each minute to={} reason={}",
            place.getScheme() + ":" + place.getHost(),
            e.getMessage());
      }
      return false;
    }
  }

  private void read() {

    for (Map.Entry<String, JsonNode> place : file.get().properties()) {
      Set<String> names = new HashSet<>();
      place.getValue().forEach(name -> names.add(name.asText()));
      if (place.getKey().startsWith(CHECK)) {
        names.forEach(name -> checkBySubject.put(name, place.getKey().substring(CHECK.length())));
      } else if (place.getKey().startsWith(ADDRESS)) {
        names.forEach(it -> addressByPlace.put(place.getKey().substring(ADDRESS.length()), it));
      } else {
        told.put(place.getKey(), names);
      }
    }
  }

  private void write() {
    ObjectNode json = Json.object();
    Optional.ofNullable(addressByPlace.get(ANY_PLACE))
        .ifPresent(it -> json.putArray(ADDRESS + ANY_PLACE).add(it));
    for (URI place : to.get()) {
      Optional.ofNullable(addressByPlace.get(place.toString()))
          .ifPresent(it -> json.putArray(ADDRESS + place).add(it));
      told.getOrDefault(place.toString(), Set.of()).stream()
          .sorted()
          .forEach(json.withArrayProperty(place.toString())::add);
    }
    checkBySubject.forEach(
        (name, check) -> {
          if (told.values().stream().anyMatch(it -> it.contains(name))) {
            json.withArrayProperty(CHECK + check).add(name);
          }
        });
    file.tryWrite(json);
  }

  @Override
  public void close() {
    timer.close();
  }
}
