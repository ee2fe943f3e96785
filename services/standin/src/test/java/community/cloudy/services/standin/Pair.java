package community.cloudy.services.standin;

import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.carry.Doorway;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** Two boxes that have agreed on an app, and the link between them, on a time of their own. */
final class Pair {
  final Box attic;
  final Box cellar;

  /** All that people were told is stored. */
  final Set<Integer> acknowledged = new TreeSet<>();

  Instant now = Instant.parse("2026-12-01T00:00:00Z");
  boolean isCut;

  /** Says whether somebody writes between two steps of a box. */
  BooleanSupplier busy = () -> false;

  private int ids;

  Pair() {
    Doorway.Site site =
        new Doorway.Site(
            "web",
            List.of("pad"),
            "Pad",
            new ServiceEndpoint("http", "", 80, ""),
            "",
            Map.of(),
            false,
            List.of(),
            List.of());
    Terms terms =
        new Terms(
            "pad",
            new Terms.Party("attic", "a"),
            new Terms.Party("cellar", "c"),
            "p".repeat(43),
            0,
            new Terms.Promise(1800, 86_400, false, List.of()),
            new Terms.Names(List.of(site), "certificate", "permit"));
    attic = new Box(this, Pact.of(terms, true), true);
    cellar =
        new Box(
            this,
            Pact.of(terms, false).with(new Pact.Place(Pact.Consent.YES, "pad-attic", false)),
            false);
    attic.on();
    cellar.on();
  }

  Box other(Box box) {
    return box == attic ? cellar : attic;
  }

  boolean reaches(Box box) {
    return !isCut && other(box).seat != null;
  }

  String id(DateTimeFormatter form) {
    return form.format(Instant.EPOCH.plusSeconds(++ids));
  }

  void between(Box box) {
    if (busy.getAsBoolean()) {
      write(box);
    }
  }

  /** Writes if the app takes it there; returns whether it did. */
  boolean write(Box box) {
    if (box.takesChanges()) {
      int number = acknowledged.size() + 1;
      box.data.add(number);
      acknowledged.add(number);
    }
    return box.takesChanges();
  }

  void pass(Duration time) {
    for (long i = 0; i < Seat.looks(time); i++) {
      now = now.plus(Seat.LOOK);
      look(attic, true);
      look(cellar, true);
    }
  }

  void minutes(int minutes) {
    pass(Duration.ofMinutes(minutes));
  }

  /** Gives a box its turn; one that does not hear goes by the last word that it has. */
  void look(Box box, boolean hears) {
    if (box.seat == null) {
      return;
    }
    box.seat.look(reaches(box));
    if (hears) {
      box.seat.hear(reaches(box) ? Optional.of(other(box).seat.word("door")) : Optional.empty());
    }
    try {
      box.seat.step();
    } catch (Box.PowerCut e) {
      box.off();
    }
  }

  /** Returns what a person can get back on these boxes: the apps' data, and backups. */
  static Set<Integer> within(Box... boxes) {
    Set<Integer> all = new TreeSet<>();
    for (Box box : boxes) {
      if (box.has("")) {
        all.addAll(box.data);
      }
      box.backups.values().forEach(all::addAll);
    }
    return all;
  }
}
