package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.containers.HostTiles;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.auth.Account;
import community.cloudy.auth.DirectoryState;
import community.cloudy.services.spi.SiteDirectory;
import community.cloudy.services.spi.SiteDirectory.SiteLink;
import community.cloudy.services.spi.json.Doc;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Lists people with the sites that each may open, as the reverse proxy decides it. */
record AccessListEndpoint(Node node, UsersEndpoint users, Blocking blocking) {
  static final Set<String> PARAMETERS = Set.of("q", "limit");

  record Asked(
      @Doc("Only people with this in their login or name.") Optional<String> q,
      @Doc(value = "The maximum number of results.", min = 1, max = 1000, fallback = "100")
          int limit) {}

  record AccessList(
      @Doc("Local accounts first, then by login; no removed ones.") List<PersonAccess> people,
      @Doc("How many match, also beyond the limit.") int total,
      @Doc("The public ones, and those that any of these people may open.") List<ListedSite> sites,
      @Doc("Whether the node has an LDAP directory, whose members can be given a role.")
          boolean ldap) {}

  record PersonAccess(
      UsersEndpoint.AccountJson account,
      @Doc("The name that apps show; may be empty.") String display,
      @Doc("The ids of the private sites that the account may open.") List<String> sites,
      @Doc("Whether LDAP groups that the node has not seen yet may open further sites.")
          boolean groupsUnknown) {}

  record ListedSite(
      String id,
      String title,
      @Doc("Whether it opens without a login.") boolean everybody,
      @Doc("The site's stack, if it runs in a container.") Optional<String> stack,
      @Doc("A `data:` URL.") Optional<String> icon) {}

  CompletableFuture<Reply> list(Call call) {
    Asked asked = call.query().as(Asked.class);
    return blocking.run(() -> Reply.json(list(asked)));
  }

  private AccessList list(Asked asked) {
    List<Account> found = matching(asked.q().orElse(""));
    Optional<SiteDirectory> proxy = node.modules().atWork(SiteDirectory.class);
    List<SiteLink> open =
        proxy.map(SiteDirectory::publicSites).orElseGet(() -> OwnSitesEndpoint.openApps(node));
    HostPeople visitors = new HostPeople(node.people(), node.config().auth().ldap());
    var stopped = proxy.map(SiteDirectory::stoppedSites).orElse(Map.of());
    Set<SiteLink> sites = new LinkedHashSet<>(open);
    List<PersonAccess> people = new ArrayList<>();
    for (Account account : first(found, asked.limit())) {
      var who = visitors.asVisitor(account);
      List<SiteLink> own =
          proxy.stream()
              .flatMap(
                  it ->
                      who.stream()
                          .flatMap(
                              one ->
                                  Stream.concat(
                                      it.sitesOf(one).stream(),
                                      stopped.entrySet().stream()
                                          .filter(site -> site.getValue().test(one))
                                          .map(Map.Entry::getKey))))
              .filter(site -> !open.contains(site))
              .toList();
      sites.addAll(own);
      people.add(
          new PersonAccess(
              users.json(account),
              display(account),
              own.stream().map(SiteLink::id).toList(),
              who.isPresent()
                  && account.origin() == Account.Origin.LDAP
                  && account.directory().equals(DirectoryState.NONE)));
    }
    return new AccessList(
        people,
        found.size(),
        sites.stream().map(it -> json(it, open.contains(it))).toList(),
        node.people().directory().isPresent());
  }

  private List<Account> matching(String words) {
    String wanted = folded(words.strip());
    return node.people().accounts().list().stream()
        .filter(it -> it.state() != Account.State.REMOVED)
        .filter(it -> folded(it.login() + "\n" + it.typed() + "\n" + display(it)).contains(wanted))
        .toList();
  }

  /** The limit leaves out those who await an admin's decision last, but confirming moves no row. */
  private List<Account> first(List<Account> found, int limit) {
    Comparator<Account> order =
        Comparator.comparing((Account it) -> it.origin() == Account.Origin.LDAP)
            .thenComparing(Account::login);
    Comparator<Account> urgency =
        Comparator.comparing(
            it ->
                !node.people().accounts().family().isUnconfirmed(it)
                    && it.state() != Account.State.WAITING);
    return found.stream()
        .sorted(
            urgency
                .thenComparing(it -> !node.people().accounts().family().hasRole(it))
                .thenComparing(order))
        .limit(limit)
        .sorted(order)
        .toList();
  }

  private String display(Account account) {
    return node.people().accounts().profiles().of(account.login()).display();
  }

  private static String folded(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKD)
        .replaceAll("\\p{M}", "")
        .toLowerCase(Locale.ROOT);
  }

  private ListedSite json(SiteLink site, boolean everybody) {
    Optional<HostTiles> tiles = node.containers().map(HostTiles::new);
    return new ListedSite(
        site.id(),
        site.title(),
        everybody,
        tiles.flatMap(it -> it.stackOf(site.id())),
        tiles.flatMap(it -> it.of(site.id()).icon()));
  }
}
