package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.Access;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.Resource.Answer;
import community.cloudy.services.spi.Resource.Call;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.SiteDirectory.SiteLink;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.web.SiteAccess.StackSite;
import community.cloudy.services.web.acme.PublicCertificate;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.certificates.NodeChain;
import community.cloudy.services.web.settings.Allowed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the module answers by REST. */
final class WebResources {
  private WebResources() {}

  record SiteList(
      List<SiteJson> sites,
      @Doc(
              "Those of stopped stacks, and web ports without labels, which are served once they are private.")
          List<UnservedSite> unserved) {}

  record UnservedSite(
      String id,
      String stack,
      @Doc("Who may open it; none if it needs no login.") Optional<SiteAllowed> allow) {}

  record SiteJson(
      String id,
      String title,
      String url,
      @Doc("Where its requests are sent.") String at,
      List<String> names,
      @Doc("Whether nobody may open it.") Optional<Boolean> closed,
      @Doc("Who may open it; none if it needs no login.") Optional<SiteAllowed> allow,
      Optional<String> stack,
      @Doc("Whether its port can be reached without the reverse proxy.") Optional<Boolean> around,
      @Doc("Where it opens on the home network, without HTTPS.") Optional<String> home,
      @Doc("Logins in its rule that no account has yet.") Optional<List<String>> unknownLogins,
      @Doc("Whether the home networks open it with the app's own login alone.")
          Optional<Boolean> ownLogin) {}

  record SiteAllowed(List<String> logins, List<String> groups) {
    static SiteAllowed of(Allowed rule) {
      return new SiteAllowed(
          rule.logins().stream().map(PersonName::text).toList(),
          rule.groups().stream().map(GroupName::text).toList());
    }
  }

  record CommunitySites(List<CommunitySite> sites) {}

  record CommunitySite(String node, String id, String title, String url) {}

  record OwnCertificate(
      String label,
      String zone,
      @Doc("The certificate signing request, for an admin to sign.") String request,
      String url,
      @Doc("Always true: all nodes accept a root that excludes public domains.")
          boolean allTakeExclusions,
      @Doc("The fingerprint of the root certificate that signed this node.") Optional<String> root,
      @Doc("That of a root which has signed it, and counts once it is the setting root.")
          Optional<String> unconfirmedRoot,
      Optional<Instant> ends,
      @Doc("Where people log in on the home network, without HTTPS.") Optional<String> home) {}

  record SigningRequests(String zone, List<SigningRequest> requests) {}

  record SigningRequest(
      String node,
      String label,
      String key,
      String nodeKey,
      @Doc("Other nodes with the same label.") List<String> others) {}

  record SignedChain(@Doc("In PEM.") String chain) {}

  record AcceptedChain(String name, Instant ends) {}

  static List<Resource<WebInstance>> all() {
    return List.of(
        Resource.get(
                Access.VIEWER,
                "/sites",
                "Lists this node's web sites and their host names.",
                WebResources::sites)
            .answering(SiteList.class),
        AccessResource.put(),
        AccessResource.postFriend(),
        AccessResource.putOwnLogin(),
        DeviceSetup.resource(),
        Resource.get(
                Access.VIEWER,
                "/community",
                "Lists the web sites of all nodes whose reverse proxy is reachable by name.",
                WebResources::community)
            .paged()
            .answering(CommunitySites.class),
        Resource.get(
                Access.VIEWER,
                "/certificate",
                "Returns this node's certificate chain and certificate signing request.",
                WebResources::certificate)
            .answering(OwnCertificate.class),
        Resource.<WebInstance>get(
                Access.VIEWER,
                "/outside",
                "Lists this node's public host names and the available relays.",
                (web, call) -> Answer.json(web.outside().state()))
            .answering(PublicNames.OutsideState.class),
        Resource.<WebInstance>get(
                Access.VIEWER,
                "/public-certificate",
                "Returns this node's name in the community's public zone, and the status"
                    + " of its certificate.",
                (web, call) -> Answer.json(web.publicCertificate()))
            .answering(PublicCertificate.PublicCertificateState.class),
        Resource.get(
                Access.VIEWER,
                "/requests",
                "Lists the community's pending certificate signing requests.",
                WebResources::requests)
            .answering(SigningRequests.class),
        Resource.change(
                "POST",
                Access.ADMIN,
                "/certificates",
                "certificate.add",
                "Installs a signed certificate for this node, or stores one for another"
                    + " node to fetch.",
                WebResources::accept)
            .answering(AcceptedChain.class)
            .taking(SignedChain.class),
        Resource.change(
                "POST",
                Access.ADMIN,
                "/root",
                "root.create",
                "Creates a root certificate (CA) for the community. The node does not store it.",
                Vouching::create)
            .taking(Vouching.NewRoot.class)
            .answering(Vouching.Root.class),
        Resource.change(
                "POST",
                Access.ADMIN,
                "/signatures",
                "sign",
                "Signs nodes' certificate requests. The node does not store the CA's key.",
                Vouching::sign)
            .taking(Vouching.Signing.class)
            .answering(Vouching.Signed.class));
  }

  static Answer sites(WebInstance web, Call call) {
    List<SiteJson> sites = new ArrayList<>();
    Door door = web.made().door();
    Map<String, ContainerService> contained = new HashMap<>();
    web.context().containerServices().forEach(s -> contained.put(s.spec().id(), s));
    // A site is served for a moment after its container has gone, and is still its stack's.
    Map<String, StackSite> declared = web.access().declared();
    for (Map.Entry<String, Site> entry : web.made().sites().byId().entrySet()) {
      Site site = entry.getValue();
      Optional<Allowed> allowed =
          Optional.ofNullable(web.made().lodgers().allowed().get(entry.getKey()));
      Optional<ContainerService> service = Optional.ofNullable(contained.get(entry.getKey()));
      sites.add(
          new SiteJson(
              entry.getKey(),
              site.title(),
              door.url(site),
              site.at().toString(),
              List.copyOf(site.labels()),
              allowed.map(RuleTranslator.NOBODY::equals),
              allowed.map(web.access().translator()::shown).map(SiteAllowed::of),
              service
                  .map(ContainerService::stack)
                  .or(
                      () ->
                          Optional.ofNullable(declared.get(entry.getKey())).map(StackSite::stack)),
              service.map(ContainerService::isOpen),
              web.homeUrl(entry.getKey()),
              allowed.map(web.access().translator()::unknownLogins),
              allowed.map(any -> web.made().lodgers().ownLogin().contains(entry.getKey()))));
    }
    return Answer.json(new SiteList(sites, unserved(web)));
  }

  private static List<UnservedSite> unserved(WebInstance web) {
    SiteAccess access = web.access();
    return web.unserved().entrySet().stream()
        .map(
            it ->
                new UnservedSite(
                    it.getKey(),
                    it.getValue().stack(),
                    access
                        .rule(it.getValue())
                        .map(access.translator()::shown)
                        .map(SiteAllowed::of)))
        .toList();
  }

  /** Returns the sites that open for somebody, or for a visitor who has not logged in. */
  static List<SiteLink> sitesOf(WebInstance web, Optional<Visitor> who) {
    var made = web.made();
    return made.sites().byId().entrySet().stream()
        .filter(
            site -> {
              Allowed rule = made.lodgers().allowed().get(site.getKey());
              var tenant = Optional.ofNullable(made.lodgers().tenants().get(site.getKey()));
              return rule == null || who.filter(it -> rule.admits(it, tenant)).isPresent();
            })
        .map(
            site ->
                new SiteLink(
                    site.getValue().title(), made.door().url(site.getValue()), site.getKey()))
        .toList();
  }

  private static Answer community(WebInstance web, Call call) {
    List<CommunitySite> sites = new ArrayList<>();
    for (NamedSite site : NamedSite.among(web.context().catalogue().services())) {
      Service service = site.service();
      sites.add(
          new CommunitySite(service.node(), service.id(), service.offer().name(), site.url()));
    }
    Page.Slice<CommunitySite> page =
        Page.slice(
            "web/community",
            call.query(),
            sites.stream(),
            it -> Page.key(it.node(), it.id()),
            Integer.MAX_VALUE);
    return Answer.json(page.more().in(new CommunitySites(page.entries())));
  }

  private static Answer certificate(WebInstance web, Call call) {
    Door door = web.made().door();
    Optional<NodeChain> chain = web.own().chain();
    return Answer.json(
        new OwnCertificate(
            web.label(),
            web.settings().zone().text(),
            web.own().request(),
            door.first().url("", door.httpPort(), door.httpsPort()),
            true,
            chain.map(it -> NodeChain.fingerprint(it.root())),
            web.unconfirmedRoot(),
            chain.map(NodeChain::ends),
            door.homeUrl()));
  }

  /** Who signs sees whether others are called the same: names of DNS are shorter than nodes'. */
  private static Answer requests(WebInstance web, Call call) {
    return Answer.json(
        new SigningRequests(
            web.settings().zone().text(),
            Wish.among(web.context().catalogue().services()).stream()
                .map(
                    it ->
                        new SigningRequest(
                            it.node(),
                            it.label(),
                            it.key(),
                            it.nodeKey(),
                            List.copyOf(it.others())))
                .toList()));
  }

  private static Answer accept(WebInstance web, Call call) {
    try {
      NodeChain chain = NodeChain.of(call.as(SignedChain.class).chain());
      web.accept(chain);
      return Answer.json(new AcceptedChain(chain.name(), chain.ends()));
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("certificate-refused", e), e);
    }
  }
}
