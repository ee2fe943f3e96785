package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Relays;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.OwnRequests;
import community.cloudy.services.web.caddy.Outside;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.certificates.Pem;
import community.cloudy.services.web.settings.OutsideSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** How far each public name is: who leads to it, and whether it has its certificate. */
record PublicNames(ModuleContext context, WebFolders folders, OutsideSettings settings) {
  /** The public names, and who could lead to them. */
  record OutsideState(List<PublicName> names, List<OfferedRelay> relays) {}

  record PublicName(
      String name,
      @Doc("The id of its site; none for the name of the login.") Optional<String> site,
      @Doc("The relays that have agreed.") List<String> ledBy,
      @Doc("When its certificate expires; absent until it has one.") Optional<Instant> ends) {}

  record OfferedRelay(
      String node,
      @Doc("The address that DNS names must point to; may be empty.") String address,
      boolean asked) {}

  private List<Service> relays() {
    return context.catalogue().ofTypes(Relays.TYPE).stream()
        .filter(
            it -> it.offer().type().equals(Relays.TYPE) && it.key().isPresent() && !it.elsewhere())
        .toList();
  }

  /**
   * Asks each relay for each name. A grant outlasts its setting, so a site can be off for a while.
   */
  void askRelays() {
    OwnRequests own = new OwnRequests(Agreements.of(context), Relays.TYPE);
    List<Agreement> wanted =
        settings.relays().stream()
            .filter(it -> !it.equals(context.node()))
            .flatMap(relay -> settings.all().stream().map(name -> own.to(relay, name)))
            .toList();
    own.followSettings(wanted, Agreement::granted);
  }

  OutsideState state() {
    List<Service> relays = relays();
    return new OutsideState(
        settings.all().stream().map(name -> state(name, relays)).toList(),
        relays.stream()
            .map(
                it ->
                    new OfferedRelay(
                        it.node(),
                        it.offer().attributes().getOrDefault(Relays.PUBLIC, ""),
                        settings.relays().contains(it.node())))
            .toList());
  }

  private PublicName state(String name, List<Service> relays) {
    return new PublicName(
        name,
        settings.names().entrySet().stream()
            .filter(it -> it.getValue().text().equals(name))
            .map(Map.Entry::getKey)
            .findFirst(),
        relays.stream()
            .filter(
                it ->
                    settings.relays().contains(it.node()) && Relays.leads(it, context.node(), name))
            .map(Service::node)
            .toList(),
        ends(name));
  }

  /** Caddy keeps certificates in a folder for each issuer. */
  private Optional<Instant> ends(String name) {
    try (Stream<Path> issuers = Files.list(folders.work().resolve("caddy/certificates"))) {
      return issuers
          .flatMap(issuer -> WebFolders.read(issuer.resolve(name).resolve(name + ".crt")).stream())
          .flatMap(pem -> Pem.certificates(pem).stream().limit(1))
          .map(it -> it.getNotAfter().toInstant())
          .max(Instant::compareTo);
    } catch (IOException | IllegalArgumentException | ServiceException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns what Caddy is to serve. It asks for no certificate before a relay has agreed: issuers
   * count failures.
   */
  Outside served(Map<String, Site> sites) {
    SortedMap<String, String> names = new TreeMap<>();
    Optional<String> login = Optional.empty();
    for (PublicName one : settings.names().isEmpty() ? List.<PublicName>of() : state().names()) {
      if (settings.relays().isEmpty() || !one.ledBy().isEmpty() || one.ends().isPresent()) {
        one.site().filter(sites::containsKey).ifPresent(id -> names.put(one.name(), id));
        login = one.site().isEmpty() ? Optional.of(one.name()) : login;
      }
    }
    return names.isEmpty()
        ? Outside.NONE
        : new Outside(
            names, Map.copyOf(sites), login, settings.port(), settings.ca(), settings.caRoot());
  }

  /**
   * Returns what the owner is to be told: Caddy renews weeks ahead, so a near end means that it
   * cannot.
   */
  SortedMap<String, Message> alerts() {
    SortedMap<String, Message> alerts = new TreeMap<>();
    for (String name : settings.all()) {
      ends(name)
          .filter(context.clock().instant().plus(Duration.ofDays(10))::isAfter)
          .ifPresent(
              end ->
                  alerts.put(
                      name,
                      Message.of(
                          "certificate-not-renewed", name, end.toString().substring(0, 10))));
    }
    unreachable()
        .forEach(
            name ->
                alerts.put(
                    name,
                    Message.of(
                        "public-name-no-relay", name, String.join(", ", settings.relays()))));
    return alerts;
  }

  /**
   * Returns the names that no relay forwards although one has agreed; a lost grant is another
   * issue.
   */
  private List<String> unreachable() {
    if (settings.relays().isEmpty()) {
      return List.of();
    }
    List<Agreement> asked;
    try {
      asked = new OwnRequests(Agreements.of(context), Relays.TYPE).all();
    } catch (ServiceException e) {
      // The check of the state folder reports it.
      return List.of();
    }
    // A failed node's relay is not known to work, although it may be offered as a last resort.
    List<Service> working = relays().stream().filter(it -> it.availability().isLive()).toList();
    return settings.all().stream()
        .filter(name -> asked.stream().anyMatch(it -> it.granted() && it.subject().equals(name)))
        .filter(name -> state(name, working).ledBy().isEmpty())
        .toList();
  }
}
