package community.cloudy.services.standin;

import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Entry;
import community.cloudy.services.spi.carry.Doorway.Lodger;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.standin.FailoverState.Consent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells the reverse proxy and the community's DNS which node serves a shared app.
 *
 * @param pagePort of the take-over page, on loopback
 */
record FailoverRouting(ModuleContext context, int pagePort) {
  /** Returns an app in the form that the reverse proxy validates. */
  static Lodger of(FailoverTerms terms, String stack) {
    FailoverTerms.Names names = terms.names();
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

  /** Returns what this node serves under the host names of the primary's app. */
  static Entry entry(FailoverController controller) {
    Consent consent = controller.state().place().consent();
    if (controller.isPrimary() || controller.state().terms().names().certificate().isEmpty()) {
      return Entry.NONE;
    } else if (consent != Consent.YES) {
      return consent == Consent.KEPT ? Entry.OPEN : Entry.NONE;
    }
    return switch (controller.phase()) {
      case WRITES -> Entry.OPEN;
      case SHOWS ->
          controller.state().terms().promise().throwAway() ? Entry.THROW_AWAY : Entry.READ;
      case STARTS, STOPS, YIELDS -> Entry.PAGE;
      case FOLLOWS, LOSES, TORN ->
          controller.standbyMonitor().isPrimaryMissing() ? Entry.PAGE : Entry.NONE;
    };
  }

  /** Updates the reverse proxy; without {@code names}, only its access rules. */
  void updateProxy(List<FailoverController> controllers, boolean names) {
    context
        .doorway()
        .ifPresent(
            proxy ->
                proxy.lodge(
                    controllers.stream()
                        .filter(
                            controller -> !controller.isPrimary() && !controller.stack().isEmpty())
                        .map(
                            controller ->
                                lodger(controller, names ? served(controller) : Entry.NONE))
                        .toList()));
  }

  private static Entry served(FailoverController controller) {
    return controller.standbyMonitor().rehearsal().isVisiting() ? Entry.READ : entry(controller);
  }

  private Lodger lodger(FailoverController controller, Entry entry) {
    FailoverTerms terms = controller.state().terms();
    boolean isShown = entry == Entry.READ || entry == Entry.THROW_AWAY;
    Map<String, String> addresses = isShown ? addresses(controller.stack()) : Map.of();
    List<Doorway.Site> sites =
        terms.names().sites().stream()
            .map(site -> site.at(addresses.getOrDefault(site.service(), ""), site.at().port()))
            .toList();
    return new Lodger(
        terms.home().node(),
        controller.stack(),
        sites,
        terms.names().certificate(),
        entry,
        pagePort,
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

  /**
   * Returns the announcement that redirects an app's names; empty while they need no redirection.
   */
  Optional<ServiceSpec> announced(FailoverController controller) {
    FailoverTerms terms = controller.state().terms();
    String id = "standin-" + terms.file().substring(terms.app().length() + 1);
    if (entry(controller) != Entry.NONE) {
      NodeKey home = Delegation.key(terms.home().key());
      Map<String, String> said =
          new TreeMap<>(terms.delegation().answers(home, terms.names().permit()));
      context
          .doorway()
          .filter(any -> !controller.claim().stays())
          .flatMap(proxy -> proxy.standbyPage(controller.stack()))
          .ifPresent(link -> said.put(Delegation.LINK, link));
      return Optional.of(spec(id, Delegation.ANSWERS, "Stands in for " + terms.id(), said));
    }
    Map<String, String> away = new TreeMap<>(terms.delegation().away());
    if (controller.isUnreachable()) {
      away.put(Delegation.UNREACHABLE, "yes");
    }
    return controller.isPrimary()
            && (!controller.claim().isPrimary()
                || controller.isDown()
                || controller.isUnreachable())
            && !terms.names().certificate().isEmpty()
        ? Optional.of(spec(id, Delegation.AWAY, terms.app() + " is at a neighbour's", away))
        : Optional.empty();
  }

  ServiceSpec spec(String id, String type, String name, Map<String, String> said) {
    SortedMap<String, String> attributes = new TreeMap<>(said);
    attributes.put("guests", "no");
    return new ServiceSpec(
        id,
        new Announcement.Offer(
            type,
            Printable.cut(name, 60),
            "",
            List.of(Peers.ENDPOINT),
            attributes,
            Health.unchecked()),
        Optional.empty());
  }
}
