package community.cloudy.services.graphs.incident;

import community.cloudy.base.Message;
import community.cloudy.services.graphs.link.Link;
import community.cloudy.services.graphs.link.Trouble;
import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.model.Port;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.json.RecordJson;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;

/**
 * Follows troubles from round to round. One is worth an alert once it has lasted, unless another
 * explains it; it is over when it was seen to be, not when nobody can tell. What lasts and the
 * newest outages are kept over restarts. Judged by one thread; may be looked at from any.
 */
public final class Incidents {
  private static final int MAX_OUTAGES = 2000;

  /** So few devices are down together by chance. */
  private static final int FEW = 2;

  /** In rounds: when the next one has said the same. */
  private static final double CONFIRMED = 1.1;

  private static final double TOGETHER = 2.5;

  /** What is followed of ports, and for how many rounds it must be there, and gone. */
  private static final Map<Trouble, Patience> OF_PORTS =
      Map.of(
          Trouble.CUT, new Patience(CONFIRMED, 0),
          Trouble.BUSY, new Patience(3, 12),
          Trouble.FADING, new Patience(0, 288));

  private final Journal<Incident> file;
  private final Topology topology;
  private final Map<Incident.Key, Incident> open = new LinkedHashMap<>();
  private final Deque<Incident> outages = new ArrayDeque<>();

  /** Since when each has been there with nothing else to explain it. */
  private final Map<Incident.Key, Long> unexplained = new HashMap<>();

  /** Since when each that was told has been gone. */
  private final Map<Incident.Key, Long> gone = new HashMap<>();

  /** The devices that have answered since the agent began. */
  private final Set<String> seen = new HashSet<>();

  /** The subjects of the newest alerts that ended without a recovery. */
  private final Deque<String> dropped = new ConcurrentLinkedDeque<>();

  private volatile List<Incident> all;
  private volatile Optional<Issue> notPolled = Optional.empty();

  private record Patience(double there, double gone) {}

  /** Begins with what was known before. */
  public Incidents(Path file, Topology topology) {
    this.file = new Journal<>(file, Incident.class);
    this.topology = topology;
    all = this.file.read();
    for (Incident incident : all) {
      if (incident.to() == 0) {
        open.put(incident.key(), incident);
      } else {
        outages.add(incident);
      }
    }
  }

  /**
   * Returns the issues, each with the time at which it began, also those that are worth no alert.
   */
  public List<Issue> issues() {
    return Stream.concat(failures().stream(), notPolled.stream()).toList();
  }

  private List<Issue> failures() {
    return all.stream()
        .filter(Incident::wasTold)
        .map(
            it ->
                new Issue(
                    "device-" + RecordJson.word(it.trouble()),
                    it.subject(),
                    Issue.Severity.FAILING,
                    Message.uncoded(it.message()),
                    Instant.ofEpochSecond(it.from()),
                    Optional.empty()))
        .toList();
  }

  /** Returns the outages of devices and links: those that last, then the others, newest first. */
  public List<Incident> outages() {
    return all.stream()
        .filter(Incident::wasOutage)
        .sorted(
            Comparator.comparing((Incident it) -> it.to() == 0)
                .thenComparing(Incident::from)
                .reversed())
        .toList();
  }

  /** Returns the outage of a device or link that lasts. */
  public Optional<Incident> outage(Link link) {
    int port = link.port().map(Port::number).orElse(Incident.WHOLE);
    return link.troubles().isEmpty()
        ? Optional.empty()
        : all.stream()
            .filter(it -> it.to() == 0 && it.wasOutage() && it.port() == port)
            .filter(it -> it.device().equals(link.device().id()))
            .findFirst();
  }

  /** Takes in a round. Returns whether anything is other than before. */
  public boolean judge(Round round) {
    Map<Incident.Key, Link> troubled = new HashMap<>();
    Set<String> followed = new HashSet<>();
    List<String> silent = new ArrayList<>();
    open.keySet().forEach(key -> followed.add(key.device()));
    seen.retainAll(round.inventory().devices().keySet());
    for (Device device : round.inventory().all()) {
      if (round.links().answers(device.id())) {
        seen.add(device.id());
      }
      for (Link link : round.links().briefly(device)) {
        if (!link.troubles().isEmpty() || followed.contains(device.id())) {
          follow(link, round, troubled);
        }
        if (link.troubles().contains(Trouble.SILENT) && round.alerted().test(device.id())) {
          silent.add(device.id());
        }
      }
    }
    for (Incident incident : List.copyOf(open.values())) {
      if (hasRecovered(incident.key(), round)) {
        end(incident.key(), round.second());
      } else if (isUnwatched(incident.key(), round)) {
        drop(incident);
        end(incident.key(), round.second());
      }
    }
    followAll(round);
    explain(round);
    tell(troubled, round);
    open.values().stream().filter(Incident::wasTold).forEach(it -> dropped.remove(it.subject()));
    Optional<Message> before = notPolled.map(Issue::evidence);
    notPolled = Messages.notPolled(silent, round);
    List<Incident> now = Stream.concat(outages.stream(), open.values().stream()).toList();
    if (now.equals(all)) {
      return !before.equals(notPolled.map(Issue::evidence));
    }
    all = now;
    file.write(now);
    return true;
  }

  private void follow(Link link, Round round, Map<Incident.Key, Link> troubled) {
    String device = link.device().id();
    if (link.troubles().contains(Trouble.DOWN) && wasUp(device, round)) {
      begin(Incident.Key.down(device), link, round);
    }
    for (Trouble trouble : link.port().isEmpty() ? Set.<Trouble>of() : OF_PORTS.keySet()) {
      Incident.Key key = new Incident.Key(device, link.port().orElseThrow().number(), trouble);
      if (link.troubles().contains(trouble)) {
        begin(key, link, round);
        gone.remove(key);
        troubled.put(key, link);
      } else if (open.containsKey(key) && link.isKnownToBeWithout(trouble)) {
        long since = gone.computeIfAbsent(key, any -> round.second());
        if (!open.get(key).wasTold() || hasLasted(since, patience(trouble).gone(), round)) {
          end(key, since);
        }
      }
    }
  }

  /** Lists have devices that have been dead for years: those do not go down. */
  private boolean wasUp(String device, Round round) {
    return open.containsKey(Incident.Key.down(device))
        || seen.contains(device)
        || round.spells().hasAnswered(device);
  }

  private static Patience patience(Trouble trouble) {
    return OF_PORTS.getOrDefault(trouble, new Patience(CONFIRMED, 0));
  }

  /** A clock that was put back must not make anybody wait for as long. */
  private static boolean hasLasted(long since, double rounds, Round round) {
    return Math.abs(round.second() - since) >= round.seconds(rounds);
  }

  private void begin(Incident.Key key, Link link, Round round) {
    open.computeIfAbsent(key, any -> Incident.begun(key, link.name(), round.second()));
  }

  private static boolean hasRecovered(Incident.Key key, Round round) {
    return key.device().equals(Incident.ALL)
        ? isAnyUp(round)
        : key.port() == Incident.WHOLE && round.links().answers(key.device());
  }

  private static boolean isUnwatched(Incident.Key key, Round round) {
    if (key.device().equals(Incident.ALL)) {
      return round.inventory().all().size() <= FEW;
    }
    Optional<Device> device = round.inventory().device(key.device());
    return device.flatMap(Device::address).isEmpty()
        || (key.port() != Incident.WHOLE
            && (device.flatMap(Device::credential).isEmpty()
                || round.links().hasLost(key.device(), key.port())));
  }

  private void drop(Incident incident) {
    if (incident.wasTold()) {
      dropped.add(incident.subject());
      if (dropped.size() > MAX_OUTAGES) {
        dropped.remove();
      }
    }
  }

  /** Tells whether an alert ended because its device or port is no longer watched or alerted. */
  public boolean isDropped(String subject) {
    return dropped.contains(subject);
  }

  private static boolean isAnyUp(Round round) {
    return round.inventory().all().stream().anyMatch(it -> round.links().answers(it.id()));
  }

  private void end(Incident.Key key, long at) {
    Incident incident = open.remove(key);
    unexplained.remove(key);
    gone.remove(key);
    // When this node is cut off, that is one outage, and perhaps none of any device.
    if (incident != null && incident.wasOutage() && !incident.cause().equals(Incident.ALL)) {
      outages.add(incident.ended(at));
      if (outages.size() > MAX_OUTAGES) {
        outages.remove();
      }
    }
  }

  private Map<String, Long> down() {
    Map<String, Long> down = new HashMap<>();
    open.values().stream()
        .filter(it -> it.trouble() == Trouble.DOWN && !it.device().equals(Incident.ALL))
        .forEach(it -> down.put(it.device(), it.from()));
    return down;
  }

  private void followAll(Round round) {
    if (down().size() > FEW && !isAnyUp(round)) {
      Incident.Key key = Incident.Key.down(Incident.ALL);
      open.computeIfAbsent(key, any -> Incident.begun(key, "", round.second()));
    }
  }

  private void explain(Round round) {
    Map<String, Long> down = down();
    Map<String, String> causes =
        Causes.of(topology, round.links()::answers, down, round.seconds(TOGETHER), round.behind());
    Optional<Long> cutOff =
        Optional.ofNullable(open.get(Incident.Key.down(Incident.ALL))).map(Incident::from);
    open.replaceAll(
        (key, incident) -> {
          boolean withAll =
              cutOff.filter(it -> incident.from() >= it - round.seconds(TOGETHER)).isPresent();
          if (key.port() == Incident.WHOLE) {
            return incident.causedBy(
                withAll && !key.device().equals(Incident.ALL)
                    ? Incident.ALL
                    : causes.getOrDefault(key.device(), ""));
          }
          return incident.causedBy(
              topology.beyond(key.device(), key.port()).stream()
                  .filter(other -> key.trouble() == Trouble.CUT && down.containsKey(other))
                  .map(other -> causes.getOrDefault(other, other))
                  .findFirst()
                  .orElse(""));
        });
  }

  private void tell(Map<Incident.Key, Link> troubled, Round round) {
    Map<String, List<String>> behind = new HashMap<>();
    open.values().stream()
        .filter(it -> it.port() == Incident.WHOLE)
        .forEach(
            it -> behind.computeIfAbsent(it.cause(), any -> new ArrayList<>()).add(it.device()));
    for (Incident incident : List.copyOf(open.values())) {
      Incident.Key key = incident.key();
      List<String> others =
          key.port() == Incident.WHOLE ? behind.getOrDefault(key.device(), List.of()) : List.of();
      if (!round.alerted().test(key.device()) && others.stream().noneMatch(round.alerted())) {
        drop(incident);
        open.put(key, incident.told("", ""));
      } else if (!incident.cause().isEmpty() || isToldAtOtherEnd(key)) {
        unexplained.remove(key);
      } else if (!incident.wasTold() && isDue(key, round)) {
        Link link = troubled.get(key);
        if (key.port() == Incident.WHOLE) {
          open.put(key, Messages.down(incident, others, round));
        } else if (link != null) {
          open.put(key, Messages.of(incident, link, round));
        }
      }
    }
  }

  private boolean isDue(Incident.Key key, Round round) {
    long since = unexplained.computeIfAbsent(key, any -> round.second());
    return hasLasted(since, patience(key.trouble()).there(), round);
  }

  /** A link has two ends, and one trouble. */
  private boolean isToldAtOtherEnd(Incident.Key key) {
    List<String> beyond =
        key.port() == Incident.WHOLE ? List.of() : topology.beyond(key.device(), key.port());
    return !beyond.isEmpty()
        && open.values().stream()
            .filter(
                it -> it.wasTold() && it.trouble() == key.trouble() && beyond.contains(it.device()))
            .anyMatch(it -> topology.beyond(it.device(), it.port()).contains(key.device()));
  }
}
