package community.cloudy.services.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.Access;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.Resource.Answer;
import community.cloudy.services.spi.Resource.Call;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.SiteDirectory.SiteLink;
import community.cloudy.services.spi.settings.Settings;
import community.cloudy.services.web.acme.PublicCertificate;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.certificates.NodeChain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the module answers by REST. */
final class WebResources {
  private WebResources() {}

  static List<Resource<WebInstance>> all() {
    return List.of(
        Resource.get(
            Access.VIEWER, "/sites", "The web sites of this node by name.", WebResources::sites),
        AccessResource.put(),
        DeviceSetup.resource(),
        Resource.get(
            Access.VIEWER,
            "/community",
            "The web sites of all nodes whose front door can be opened by name.",
            WebResources::community),
        Resource.get(
            Access.VIEWER,
            "/certificate",
            "What vouches for this node, and the request for an admin to sign.",
            WebResources::certificate),
        Resource.<WebInstance>get(
                Access.VIEWER,
                "/outside",
                "The names by which people come from the Internet, and the relays there are.",
                (web, call) -> Answer.json(web.outside().state()))
            .answering(PublicNames.OutsideState.class),
        Resource.<WebInstance>get(
                Access.VIEWER,
                "/public-certificate",
                "This node's name in the community's own domain, and its publicly trusted certificate.",
                (web, call) -> Answer.json(web.publicCertificate()))
            .answering(PublicCertificate.PublicCertificateState.class),
        Resource.get(
            Access.VIEWER,
            "/requests",
            "Nodes of the community that ask an admin to vouch for them.",
            WebResources::requests),
        Resource.change(
                "POST",
                Access.ADMIN,
                "/certificates",
                "certificate.add",
                "Takes what an admin has signed: for this node, or for another to fetch it here.",
                WebResources::accept)
            .taking("chain"),
        Resource.change(
                "POST",
                Access.ADMIN,
                "/root",
                "root.create",
                "Makes a root that the community can trust, and keeps nothing of it.",
                Vouching::create)
            .taking("name", "passphrase")
            .answering(Vouching.Root.class),
        Resource.change(
                "POST",
                Access.ADMIN,
                "/signatures",
                "sign",
                "Vouches for nodes that ask for it, and keeps nothing of the root.",
                Vouching::sign)
            .taking(Vouching.Signing.class)
            .answering(Vouching.Signed.class));
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  static Answer sites(WebInstance web, Call call) {
    ObjectNode json = object();
    ArrayNode sites = json.putArray("sites");
    Door door = web.made().door();
    Map<String, ContainerService> contained = new HashMap<>();
    web.context().containerServices().forEach(s -> contained.put(s.spec().id(), s));
    for (Map.Entry<String, Site> entry : web.made().sites().byId().entrySet()) {
      Site site = entry.getValue();
      ObjectNode one = sites.addObject();
      one.put("id", entry.getKey()).put("title", site.title()).put("url", door.url(site));
      one.put("at", site.at().toString());
      site.labels().forEach(one.putArray("names")::add);
      Optional.ofNullable(web.made().lodgers().allowed().get(entry.getKey()))
          .ifPresent(
              allowed ->
                  one.put("closed", allowed.equals(RuleTranslator.NOBODY))
                      .set("allow", Settings.json(web.access().translator().shown(allowed))));
      Optional.ofNullable(contained.get(entry.getKey()))
          .ifPresent(s -> one.put("stack", s.stack()).put("around", s.isOpen()));
    }
    return Answer.json(json);
  }

  static List<SiteLink> sitesOf(WebInstance web, Visitor who) {
    var made = web.made();
    return made.sites().byId().entrySet().stream()
        .filter(
            site ->
                Optional.ofNullable(made.lodgers().allowed().get(site.getKey()))
                    .map(
                        rule ->
                            rule.admits(
                                who,
                                Optional.ofNullable(made.lodgers().tenants().get(site.getKey()))))
                    .orElse(true))
        .map(site -> new SiteLink(site.getValue().title(), made.door().url(site.getValue())))
        .toList();
  }

  private static Answer community(WebInstance web, Call call) {
    ObjectNode json = object();
    ArrayNode sites = json.putArray("sites");
    for (NamedSite site : NamedSite.among(web.context().catalogue().services())) {
      Service service = site.service();
      sites
          .addObject()
          .put("node", service.node())
          .put("id", service.id())
          .put("title", service.offer().name())
          .put("url", site.url());
    }
    return Answer.json(json);
  }

  private static Answer certificate(WebInstance web, Call call) {
    ObjectNode json = object().put("label", web.label());
    json.put("zone", web.settings().zone().text()).put("request", web.own().request());
    Door door = web.made().door();
    json.put("url", door.first().url("", door.httpPort(), door.httpsPort()));
    json.put("all_take_exclusions", Vouching.allTakeExclusions(web.context().catalogue()));
    web.own()
        .chain()
        .ifPresent(
            chain ->
                json.put("root", NodeChain.fingerprint(chain.root()))
                    .put("ends", chain.ends().toString()));
    return Answer.json(json);
  }

  /** Who signs sees whether others are called the same: names of DNS are shorter than nodes'. */
  private static Answer requests(WebInstance web, Call call) {
    ObjectNode json = object().put("zone", web.settings().zone().text());
    ArrayNode requests = json.putArray("requests");
    for (Wish wish : Wish.among(web.context().catalogue().services())) {
      ObjectNode request = requests.addObject().put("node", wish.node());
      request.put("label", wish.label()).put("key", wish.key()).put("node_key", wish.nodeKey());
      wish.others().forEach(request.putArray("others")::add);
    }
    return Answer.json(json);
  }

  private static Answer accept(WebInstance web, Call call) {
    try {
      NodeChain chain = NodeChain.of(call.text("chain"));
      web.accept(chain);
      return Answer.json(object().put("name", chain.name()).put("ends", chain.ends().toString()));
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("certificate-refused", e), e);
    }
  }
}
