package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Entry;
import community.cloudy.services.spi.carry.Doorway.Lodger;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.web.caddy.Carried;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.certificates.Pem;
import community.cloudy.services.web.openid.Client;
import community.cloudy.services.web.settings.Allowed;
import community.cloudy.services.web.settings.WebSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Apps of other nodes at this door, and the key that those certify for them. Thread-safe. */
final class Lodgers {
  private final WebFolders folders;
  private final String label;
  private final StateFile<Kept> kept;

  /** What the file has. */
  record Kept(List<Lodger> lodgers) {}

  /**
   * What they come to at the door.
   *
   * @param carried their sites, with who may open each
   * @param allowed who may open the node's own sites, by id
   * @param tenants the logins of the tenants whose sites they are, by id
   * @param certificates files of those that Caddy shows
   * @param alerts what is wrong with the rules, by name
   * @param ownLogin the ids of the private sites that the home networks open without our login
   */
  record Served(
      Map<Carried, Optional<Allowed>> carried,
      Map<String, Allowed> allowed,
      Map<String, String> tenants,
      List<Path> certificates,
      SortedMap<String, Message> alerts,
      Set<String> ownLogin) {}

  /** Reads those that the door of the node with that label has. */
  Lodgers(WebFolders folders, String label) {
    this.folders = folders;
    this.label = label;
    kept = new StateFile<>(folders.own().resolve("lodgers.json"), Kept.class, new Kept(List.of()));
  }

  /** Not the node's own key, which Caddy must not have. */
  synchronized KeyPair keys() {
    return OwnCertificate.keys(folders.own().resolve("lodgers.pem"));
  }

  /** Keeps others; returns whether they are other than before. */
  boolean keep(List<Lodger> now) {
    boolean isOther = !kept.get().lodgers().equals(now);
    kept.change(before -> new Kept(now));
    return isOther;
  }

  List<Lodger> all() {
    return kept.get().lodgers();
  }

  static String base(Lodger lodger, String zone) {
    return Labels.ofNode(lodger.node()).orElse("") + "." + zone;
  }

  /** A certificate for more would be shown for names of this node, or of a third. */
  Optional<String> refusal(Lodger lodger, String zone) {
    try {
      lodger.sites().forEach(site -> RuleTranslator.allowed(site.logins(), site.groups()));
      if (!lodger.logins().issuer().isEmpty()) {
        var unused = new Client("app", "", lodger.logins().redirects());
      }
      if (lodger.certificate().isEmpty()) {
        return Optional.empty();
      }
      Set<String> hosts =
          lodger.sites().stream()
              .flatMap(site -> site.labels().stream())
              .map(it -> it + "." + base(lodger, zone))
              .collect(Collectors.toSet());
      boolean isGood =
          Labels.ofNode(lodger.node()).filter(it -> !it.equals(label)).isPresent()
              && Pem.certificates(lodger.certificate()).stream()
                  .findFirst()
                  .filter(it -> it.getPublicKey().equals(keys().getPublic()))
                  .filter(it -> NodeChain.hosts(it).equals(hosts))
                  .isPresent();
      return isGood
          ? Optional.empty()
          : Optional.of(
              "Its certificate is not for its names in %s, or not for this door.".formatted(zone));
    } catch (IllegalArgumentException e) {
      return Optional.of("Its certificate, or who may open it, cannot be read.");
    }
  }

  /** Returns what they come to beside the node's own sites. */
  Served served(Sites own, WebSettings settings, SiteAccess access) {
    String zone = settings.zone().text();
    Map<Carried, Optional<Allowed>> carried = new LinkedHashMap<>();
    Map<String, Integer> ports = new TreeMap<>();
    own.byId().forEach((id, site) -> ports.put(id, site.at().port()));
    SiteAccess.Rules rules = access.resolve(ports, settings.allow(), kept.get().lodgers());
    List<Path> certificates = new ArrayList<>();
    for (Lodger lodger : kept.get().lodgers()) {
      boolean isNamed =
          lodger.entry() != Entry.NONE
              && !lodger.certificate().isEmpty()
              && refusal(lodger, zone).isEmpty();
      for (Doorway.Site site : lodger.sites()) {
        String id = AccessStore.siteId(lodger.stack(), site.service());
        if (isNamed) {
          Optional<Site> running = Optional.ofNullable(own.byId().get(id));
          Optional<Allowed> who =
              running.isPresent() && lodger.entry() == Entry.OPEN
                  ? Optional.ofNullable(rules.allowed().get(id))
                  : Optional.ofNullable(settings.allow().get(id))
                      .or(() -> access.translator().enforced(RuleTranslator.received(site)));
          carried.put(carried(lodger, site, running, zone), who);
        }
      }
      if (isNamed) {
        certificates.add(shown(lodger));
      }
    }
    return new Served(
        carried, rules.allowed(), rules.tenants(), certificates, rules.alerts(), rules.ownLogin());
  }

  private static Carried carried(
      Lodger lodger, Doorway.Site site, Optional<Site> running, String zone) {
    boolean isOpen = lodger.entry() == Entry.OPEN;
    ServiceEndpoint at = running.filter(any -> isOpen).map(Site::at).orElse(site.at());
    boolean isThere = isOpen ? running.isPresent() : !at.host().isEmpty();
    Site served =
        new Site(
            site.labels(),
            site.title(),
            at,
            Optional.of(site.host()).filter(it -> !it.isEmpty()),
            new TreeMap<>(site.headers()));
    return new Carried(
        base(lodger, zone),
        served,
        isThere ? lodger.entry() : Entry.PAGE,
        lodger.page(),
        lodger.rules());
  }

  private Path shown(Lodger lodger) {
    // Written anew, so that nothing but certificates comes into the file.
    String pem = Pem.write(Pem.certificates(lodger.certificate())) + Pem.write(keys().getPrivate());
    String name = Sha256.of(pem.getBytes(StandardCharsets.UTF_8)).substring(0, 32);
    Path file = folders.shown().resolve("lodger-" + name + ".pem");
    if (WebFolders.read(file).isEmpty()) {
      folders.lend(file, pem);
    }
    return file;
  }

  /** Returns the sites of a stack of this node's, as another door needs them. */
  static List<Doorway.Site> of(
      String stack,
      List<ContainerService> services,
      Plan.Made made,
      RuleTranslator translator,
      List<People.Visitor> local,
      List<PersonName> admins) {
    List<Doorway.Site> sites = new ArrayList<>();
    for (ContainerService service : services) {
      Site site = made.sites().byId().get(service.spec().id());
      String container = service.spec().offer().attributes().getOrDefault("container", "");
      if (site != null && service.stack().equals(stack) && container.startsWith(stack + "-")) {
        Optional<Allowed> who =
            Optional.ofNullable(made.lodgers().allowed().get(service.spec().id()))
                .map(rule -> translator.sent(rule, local, admins));
        sites.add(
            new Doorway.Site(
                container.substring(stack.length() + 1),
                site.labels(),
                site.title(),
                site.at().at(""),
                site.host().orElse(""),
                site.headers(),
                who.isPresent(),
                who.stream().flatMap(it -> it.logins().stream()).map(PersonName::text).toList(),
                who.stream().flatMap(it -> it.groups().stream()).map(GroupName::text).toList()));
      }
    }
    return sites;
  }
}
