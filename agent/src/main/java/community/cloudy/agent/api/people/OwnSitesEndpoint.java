package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stacks.InstalledEndpoint;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.auth.Sessions;
import community.cloudy.services.spi.SiteDirectory;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Lists the web sites that the caller may open: all that a guest sees of the node. */
record OwnSitesEndpoint(Node node, Blocking blocking) {
  record OwnSites(List<SiteLink> sites) {}

  record SiteLink(
      String title, String url, @Doc(InstalledEndpoint.OWN_ACCOUNT) boolean ownAccount) {}

  CompletableFuture<Reply> list(Call call) {
    Set<String> groups =
        call.caller()
            .session()
            .flatMap(node.people().sessions()::find)
            .map(Sessions.Session::units)
            .orElse(Set.of());
    List<SiteDirectory.SiteLink> links =
        new HostPeople(node.people(), node.config().auth().ldap())
            .visitor(call.caller().known(), groups, node.clock().instant())
            .flatMap(
                who -> node.modules().atWork(SiteDirectory.class).map(sites -> sites.sitesOf(who)))
            .orElse(List.of());
    return blocking.run(
        () -> {
          Set<String> own =
              node.containers().map(InstalledEndpoint::withOwnAccounts).orElse(Set.of());
          return Reply.json(
              new OwnSites(
                  links.stream()
                      .map(it -> new SiteLink(it.title(), it.url(), own.contains(it.url())))
                      .toList()));
        });
  }
}
