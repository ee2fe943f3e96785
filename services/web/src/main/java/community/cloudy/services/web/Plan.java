package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.web.acme.Issued;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Door.Base;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Home;
import community.cloudy.services.web.caddy.HomeNetwork;
import community.cloudy.services.web.caddy.MaintenancePage;
import community.cloudy.services.web.caddy.Outside;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.login.Doorkeeper;
import community.cloudy.services.web.openid.Client;
import community.cloudy.services.web.settings.CertificateFiles;
import community.cloudy.services.web.settings.HomeSettings;
import community.cloudy.services.web.settings.WebSettings;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Makes of settings and of what there is on the node what Caddy is to do. */
final class Plan {
  private final ModuleContext context;
  private final WebFolders folders;
  private final String label;
  private final boolean isRecent;
  private final Doorkeeper doorkeeper;
  private final Lodgers lodgers;
  private final AppIssuers issuers;
  private final StandbyLogins standby;
  private final SiteAccess access;
  private final BooleanSupplier isAsked;
  private final HomePorts homePorts;
  private volatile Around seen = new Around(List.of(), Optional.empty(), Optional.empty());

  /** What changes without a word from the catalogue. */
  private record Around(
      List<ContainerService> containers,
      Optional<ServiceEndpoint> dashboard,
      Optional<ServiceEndpoint> publicPage) {}

  /**
   * What was made.
   *
   * @param roots what people install, the node's own first
   * @param asking apps that ask who people are, and where people may be sent back to, by stack
   * @param signs whether certificates for other nodes lie here
   * @param givenEnds when the first of the certificates ends that come from elsewhere
   * @param lodgers apps of other nodes, and who may open each site
   */
  record Made(
      Door door,
      Sites sites,
      List<X509Certificate> roots,
      Map<String, List<String>> asking,
      boolean signs,
      Optional<Instant> givenEnds,
      Lodgers.Served lodgers) {
    boolean isPrivate(String id) {
      return lodgers.allowed().containsKey(id);
    }

    /** Tells whether a site is not announced: at home, people find it after their login. */
    boolean hides(String id) {
      return door.home().isPresent() && isPrivate(id);
    }

    /** Returns the sites that strangers may see. */
    List<Site> listed() {
      List<Site> listed = new ArrayList<>(sites.listed());
      sites.byId().forEach((id, site) -> listed.removeIf(it -> it.equals(site) && isPrivate(id)));
      return listed;
    }

    static final Made NOTHING =
        new Made(
            new Door(
                List.of(new Base("", false)),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Outside.NONE,
                List.of(),
                80,
                443,
                List.of(),
                Path.of("/"),
                false),
            new Sites(Map.of(), Map.of(), List.of()),
            List.of(),
            Map.of(),
            false,
            Optional.empty(),
            new Lodgers.Served(Map.of(), Map.of(), Map.of(), List.of(), new TreeMap<>(), Set.of()));
  }

  /**
   * Makes a planner.
   *
   * @param isAsked whether apps ask the doorkeeper who people are, also where all sites are open
   */
  Plan(
      ModuleContext context,
      WebFolders folders,
      String label,
      boolean isRecent,
      Doorkeeper doorkeeper,
      StandbyLogins standby,
      BooleanSupplier isAsked,
      HomePorts homePorts) {
    this.homePorts = homePorts;
    this.standby = standby;
    this.doorkeeper = doorkeeper;
    lodgers = new Lodgers(folders, label);
    issuers = new AppIssuers(folders.own());
    AccessStore store =
        context
            .stackAccess()
            .orElseGet(() -> new AccessStore(folders.own().resolve("access"), Map::of));
    access = new SiteAccess(store, context.people(), context::containerServices, folders.own());
    this.isAsked = isAsked;
    this.context = context;
    this.folders = folders;
    this.label = label;
    this.isRecent = isRecent;
  }

  Lodgers lodgers() {
    return lodgers;
  }

  AppIssuers issuers() {
    return issuers;
  }

  HomePorts homePorts() {
    return homePorts;
  }

  SiteAccess access() {
    return access;
  }

  private Around around() {
    return new Around(context.containerServices(), context.dashboard(), context.publicPage());
  }

  /** Tells whether something is other than when a plan was made last. */
  boolean isOther() {
    return !around().equals(seen);
  }

  /**
   * Makes it.
   *
   * @throws ServiceException if certificates that the settings name cannot be used
   */
  Made make(WebSettings settings, OwnCertificate own, Optional<Issued> issued) {
    context.believeProxy(settings.trusted());
    seen = around();
    List<GivenCertificate> given = new ArrayList<>();
    List<Path> shown = new ArrayList<>();
    own.shown(context.clock().instant()).ifPresent(shown::add);
    boolean isOwn = !shown.isEmpty();
    for (CertificateFiles files : settings.certificates()) {
      GivenCertificate certificate = given(files);
      given.add(certificate);
      shown.add(lent(certificate.pem()));
    }
    String name = label + "." + settings.zone().text();
    List<Base> bases = new ArrayList<>();
    settings.domain().ifPresent(domain -> bases.add(base(domain.text(), given, false)));
    // After months without the Internet, apps go back to the name that the private root covers.
    issued
        .filter(it -> !isOwn || it.ends().isAfter(context.clock().instant()))
        .ifPresent(
            it -> {
              shown.add(lent(it.pem()));
              bases.removeIf(base -> base.name().equals(it.name()));
              bases.add(new Base(it.name(), true));
            });
    bases.add(base(name, given, isOwn));
    Set<String> closed = context.stacksInMaintenance();
    Sites sites = Sites.of(context);
    Lodgers.Served lodged = lodgers.served(sites, settings, access);
    shown.addAll(lodged.certificates());
    Stream.concat(
            lodgers.all().stream().flatMap(it -> StandbyLogins.issuerHost(it, bases).stream()),
            issuers.hosts().stream()
                .filter(AppIssuers.usable(bases, settings, lodgers.all()))
                .filter(it -> !AppIssuers.isCertified(it, bases)))
        .distinct()
        .forEach(host -> shown.add(lent(standby.certificate(host).served())));
    Map<String, List<String>> asking = asking(sites, bases, settings);
    Optional<Home> home = home(settings.home(), sites, lodged);
    Door door =
        new Door(
            bases,
            List.copyOf(sites.byId().values()),
            settings.dashboard() ? Sites.dashboard(context) : Optional.empty(),
            context.publicPage(),
            guard(lodged, sites, bases.stream().anyMatch(Base::isSecure) || home.isPresent(), name),
            new PublicNames(context, folders, settings.outside()).served(sites.byId()),
            settings.listen().stream().map(InetAddress::getHostAddress).toList(),
            settings.httpPort(),
            settings.httpsPort(),
            shown,
            folders.work(),
            isRecent,
            List.copyOf(lodged.carried().keySet()),
            maintenance(sites, closed),
            down(sites),
            home);
    List<X509Certificate> published = new Published(folders).roots();
    return new Made(
        door,
        sites,
        Stream.concat(own.chain().map(NodeChain::root).stream(), published.stream())
            .distinct()
            .toList(),
        asking,
        !published.isEmpty(),
        given.stream().map(GivenCertificate::ends).min(Instant::compareTo),
        lodged);
  }

  /** Finds the sites that are private or in a container; none of another node. */
  private Optional<Home> home(HomeSettings settings, Sites sites, Lodgers.Served rules) {
    Optional<HomeNetwork> network =
        settings.enabled()
            ? HomeNetwork.of(
                settings, HostNetwork.current(), context.listenAddress(), context.node())
            : Optional.empty();
    Set<String> ids = new TreeSet<>();
    Set<String> direct = new TreeSet<>();
    if (network.isPresent()) {
      ids.addAll(rules.allowed().keySet());
      sites.closed().keySet().forEach(spec -> ids.add(spec.id()));
      // An open port is published at one address, which a VPN's devices do not reach.
      seen.containers().stream()
          .map(it -> it.spec().id())
          .filter(id -> sites.byId().containsKey(id) && !ids.contains(id))
          .forEach(direct::add);
      ids.addAll(direct);
      absent(sites).keySet().stream().filter(homePorts::has).forEach(ids::add);
      lodgers
          .all()
          .forEach(
              it ->
                  it.sites()
                      .forEach(site -> ids.remove(AccessStore.siteId(it.stack(), site.service()))));
    }
    SortedMap<String, Integer> ports =
        homePorts.serve(ids.stream().sorted(Comparator.comparing(direct::contains)).toList());
    Map<String, Site> byId = new HashMap<>(sites.byId());
    byId.keySet().retainAll(ports.keySet());
    return network.map(
        it ->
            new Home(
                it,
                ports,
                byId,
                settings.nullOrigin(),
                doorkeeper.maintenancePass(),
                direct,
                rules.ownLogin()));
  }

  private List<String> down(Sites sites) {
    Set<String> labels = new TreeSet<>();
    absent(sites)
        .forEach(
            (id, stack) ->
                Stream.of(Sites.names(stack, id))
                    .forEach(name -> Labels.of(name).ifPresent(labels::add)));
    sites.byId().values().forEach(site -> site.labels().forEach(labels::remove));
    return List.copyOf(labels);
  }

  /**
   * Returns the stacks of sites without a container, by site id. The access rules remember each
   * site, also while its stack or Docker is down.
   */
  private Map<String, String> absent(Sites sites) {
    Map<String, String> stacks = new TreeMap<>();
    for (var stack : access.store().all().entrySet()) {
      for (var site : stack.getValue().sites().entrySet()) {
        String id = AccessStore.siteId(stack.getKey(), site.getKey());
        if (!stack.getValue().removed()
            && site.getValue().port() > 0
            && !sites.byId().containsKey(id)) {
          stacks.put(id, stack.getKey());
        }
      }
    }
    return stacks;
  }

  /** Goes by port, because an announcement may give a stack's site a second name. */
  private MaintenancePage maintenance(Sites sites, Set<String> stacks) {
    Map<ServiceEndpoint, String> closed = new HashMap<>();
    for (String stack : stacks) {
      // The rules know every service of a stack, also one that is only announced.
      access.store().get(stack).stream()
          .flatMap(rules -> rules.sites().keySet().stream())
          .flatMap(
              service -> Stream.ofNullable(sites.byId().get(AccessStore.siteId(stack, service))))
          .flatMap(
              own -> sites.byId().values().stream().filter(it -> it.at().port() == own.at().port()))
          .forEach(site -> closed.put(site.at(), stack));
    }
    return closed.isEmpty()
        ? MaintenancePage.NONE
        : new MaintenancePage(closed, doorkeeper.maintenancePass(), Page.maintenance());
  }

  private Path lent(String pem) {
    Path file =
        folders
            .shown()
            .resolve(
                "given-" + UUID.nameUUIDFromBytes(pem.getBytes(StandardCharsets.UTF_8)) + ".pem");
    if (WebFolders.read(file).isEmpty()) {
      folders.lend(file, pem);
    }
    return file;
  }

  /** Finds the apps that say by their containers' labels that they ask who people are. */
  private Map<String, List<String>> asking(Sites sites, List<Base> bases, WebSettings settings) {
    Map<String, List<String>> asking = new TreeMap<>();
    for (ContainerService service : context.containerServices()) {
      Optional<Site> site = Optional.ofNullable(sites.byId().get(service.spec().id()));
      if (site.isPresent() && service.openid().isPresent()) {
        List<String> back = asking.computeIfAbsent(service.stack(), any -> new ArrayList<>());
        bases.stream()
            .filter(Base::isSecure)
            .flatMap(
                base ->
                    site.get().labels().stream()
                        .map(label -> base.url(label, settings.httpPort(), settings.httpsPort())))
            .flatMap(
                url ->
                    Stream.of(service.openid().get().split(" "))
                        .map(path -> url + path.substring(1)))
            .limit(Math.max(0, Client.MOST - back.size()))
            .forEach(back::add);
      }
    }
    asking.values().removeIf(List::isEmpty);
    return asking;
  }

  private Optional<Guard> guard(Lodgers.Served lodged, Sites sites, boolean hasLogin, String name) {
    Map<String, Integer> standbyHosts = new TreeMap<>();
    lodgers
        .all()
        .forEach(it -> standbyHosts.put(StandbyLogins.label(it.stack()) + "." + name, it.page()));
    Map<String, Site> own = new HashMap<>(sites.byId());
    own.keySet().retainAll(lodged.allowed().keySet());
    Set<Site> closed = new HashSet<>(own.values());
    lodged.carried().forEach((one, who) -> who.ifPresent(any -> closed.add(one.site())));
    return closed.isEmpty() && standbyHosts.isEmpty() && !hasLogin && !isAsked.getAsBoolean()
        ? Optional.empty()
        : Optional.of(new Guard(doorkeeper.dial(), doorkeeper.notes(), closed, standbyHosts, ""));
  }

  private static Base base(String name, List<GivenCertificate> given, boolean isOwn) {
    return new Base(name, isOwn || given.stream().anyMatch(one -> one.isFor(name)));
  }

  private static GivenCertificate given(CertificateFiles files) {
    try {
      return GivenCertificate.read(files);
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("certificate-unusable", e), e);
    }
  }
}
