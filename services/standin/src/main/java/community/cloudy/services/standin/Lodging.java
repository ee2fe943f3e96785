package community.cloudy.services.standin;

import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Entry;
import community.cloudy.services.spi.carry.Doorway.Lodger;
import community.cloudy.services.standin.Pact.Consent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the front door and the community's DNS are told of apps that run elsewhere, or here. */
record Lodging(ModuleContext context, int port) {
  /** Returns an app as the door judges it. */
  static Lodger of(Terms terms, String stack) {
    Terms.Names names = terms.names();
    return new Lodger(
        terms.home().node(),
        stack,
        names.sites(),
        names.certificate(),
        Entry.NONE,
        0,
        names.logins(),
        names.rules());
  }

  /** Returns what people get at this node under the names of another's app. */
  static Entry entry(Seat seat) {
    Consent consent = seat.pact().place().consent();
    if (seat.isHome() || seat.pact().terms().names().certificate().isEmpty()) {
      return Entry.NONE;
    } else if (consent != Consent.YES) {
      return consent == Consent.KEPT ? Entry.OPEN : Entry.NONE;
    }
    return switch (seat.phase()) {
      case WRITES -> Entry.OPEN;
      case SHOWS -> seat.pact().terms().promise().throwAway() ? Entry.THROW_AWAY : Entry.READ;
      case STARTS, STOPS, YIELDS -> Entry.PAGE;
      case FOLLOWS, LOSES, TORN -> seat.standBy().isMissed() ? Entry.PAGE : Entry.NONE;
    };
  }

  /** Tells the door; without {@code names} only who may open what. */
  void lodge(List<Seat> seats, boolean names) {
    context
        .doorway()
        .ifPresent(
            door ->
                door.lodge(
                    seats.stream()
                        .filter(seat -> !seat.isHome() && !seat.stack().isEmpty())
                        .map(seat -> lodger(seat, names ? served(seat) : Entry.NONE))
                        .toList()));
  }

  private static Entry served(Seat seat) {
    return seat.standBy().rehearsal().isVisiting() ? Entry.READ : entry(seat);
  }

  private Lodger lodger(Seat seat, Entry entry) {
    Terms terms = seat.pact().terms();
    boolean isShown = entry == Entry.READ || entry == Entry.THROW_AWAY;
    Map<String, String> addresses = isShown ? addresses(seat.stack()) : Map.of();
    List<Doorway.Site> sites =
        terms.names().sites().stream()
            .map(site -> site.at(addresses.getOrDefault(site.service(), ""), site.at().port()))
            .toList();
    return new Lodger(
        terms.home().node(),
        seat.stack(),
        sites,
        terms.names().certificate(),
        entry,
        port,
        terms.names().logins(),
        terms.names().rules());
  }

  private Map<String, String> addresses(String stack) {
    try {
      return context.apps().addresses(stack);
    } catch (RefusedException e) {
      // People get the page, which says that it does not run.
      return Map.of();
    }
  }

  /** Returns what is announced of an app; empty while its names are where they belong. */
  Optional<ServiceSpec> announced(Seat seat) {
    Terms terms = seat.pact().terms();
    String id = "standin-" + terms.file().substring(terms.app().length() + 1);
    if (entry(seat) != Entry.NONE) {
      NodeKey home = Delegation.key(terms.home().key());
      Map<String, String> said =
          new TreeMap<>(terms.delegation().answers(home, terms.names().permit()));
      context
          .doorway()
          .filter(any -> !seat.claim().stays())
          .flatMap(door -> door.standbyPage(seat.stack()))
          .ifPresent(link -> said.put(Delegation.LINK, link));
      return Optional.of(spec(id, Delegation.ANSWERS, "Stands in for " + terms.id(), said));
    }
    Map<String, String> away = new TreeMap<>(terms.delegation().away());
    if (seat.isUnreachable()) {
      away.put(Delegation.UNREACHABLE, "yes");
    }
    return seat.isHome()
            && (!seat.claim().isHome() || seat.isDown() || seat.isUnreachable())
            && !terms.names().certificate().isEmpty()
        ? Optional.of(spec(id, Delegation.AWAY, terms.app() + " is at a neighbour's", away))
        : Optional.empty();
  }

  ServiceSpec spec(String id, String type, String name, Map<String, String> said) {
    SortedMap<String, String> attributes = new TreeMap<>(said);
    attributes.put("guests", "no");
    List<ServiceEndpoint> at = List.of(new ServiceEndpoint("tcp", "", port, ""));
    return new ServiceSpec(
        id,
        new Announcement.Offer(
            type, Printable.cut(name, 60), "", at, attributes, Health.unchecked()),
        Optional.empty());
  }
}
