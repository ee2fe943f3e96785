package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stacks.InstalledEndpoint;
import community.cloudy.agent.containers.HostTiles;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.AppTiles;
import community.cloudy.services.spi.SiteDirectory;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Lists the web sites that the caller may open: all that a guest sees of the node. */
record OwnSitesEndpoint(Node node, Blocking blocking) {
  record OwnSites(List<SiteLink> sites, @Doc(UsersEndpoint.OPENED_APP) boolean openedApp) {}

  record SiteLink(
      String title,
      String url,
      @Doc("Where the calling device opens it without DNS and a certificate.")
          Optional<String> direct,
      @Doc(InstalledEndpoint.OWN_ACCOUNT) boolean ownAccount,
      @Doc(InstalledEndpoint.SINGLE_SIGN_ON) boolean singleSignOn,
      @Doc("A `data:` URL.") Optional<String> icon) {}

  CompletableFuture<Reply> list(Call call) {
    Caller caller = call.caller();
    List<SiteDirectory.SiteLink> unnamed = caller.isTenant() ? List.of() : openApps(node);
    Map<String, String> open = new TreeMap<>();
    unnamed.forEach(it -> open.put(it.id(), it.url()));
    List<SiteDirectory.SiteLink> links =
        node.modules().atWork(SiteDirectory.class).map(it -> named(it, caller)).orElse(unnamed);
    FrontDoor door = node.modules().atWork(FrontDoor.class).orElse(FrontDoor.NONE);
    return blocking.run(
        () ->
            Reply.json(
                new OwnSites(
                    links.stream()
                        .map(
                            it ->
                                json(
                                    it,
                                    InstalledEndpoint.homeLink(door, it.id(), caller)
                                        .or(() -> Optional.ofNullable(open.get(it.id())))))
                        .toList(),
                    node.people().accounts().visitors().has(caller.known().login()))));
  }

  private SiteLink json(SiteDirectory.SiteLink site, Optional<String> direct) {
    AppTiles.Tile tile =
        node.containers().map(it -> new HostTiles(it).of(site.id())).orElse(AppTiles.Tile.PLAIN);
    return new SiteLink(
        site.title(),
        site.url(),
        direct,
        tile.needsOwnAccount(true),
        tile.singleSignOn(),
        tile.icon());
  }

  /** The node does not see who opens an app at its own port, so the page tells it. */
  CompletableFuture<Reply> opened(Call call) {
    call.body().end();
    return blocking.run(
        () -> {
          node.people().accounts().visitors().add(call.caller().known().login());
          return Reply.json(new Doc.Nothing());
        });
  }

  private List<SiteDirectory.SiteLink> named(SiteDirectory sites, Caller caller) {
    return new HostPeople(node.people(), node.config().auth().ldap())
        .visitor(caller.known(), node.clock().instant())
        .map(sites::sitesOf)
        .orElse(List.of());
  }

  /** Returns the apps whose port is open, and which the public page would show. */
  static List<SiteDirectory.SiteLink> openApps(Node node) {
    return node.community().services().own().stream()
        .filter(it -> it.offer().attributes().containsKey("container"))
        .filter(it -> it.offer().isForGuests() && it.offer().hasPages())
        .filter(it -> it.offer().endpoints().get(0).scheme().matches("https?"))
        .map(
            it ->
                new SiteDirectory.SiteLink(
                    it.offer().name(), url(node, it.offer().endpoints().get(0)), it.id()))
        .toList();
  }

  private static String url(Node node, ServiceEndpoint at) {
    return (at.host().isEmpty() ? at.at(node.community().listenAddress().getHostAddress()) : at)
        .toString();
  }
}
