package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Lodger;
import community.cloudy.services.spi.carry.PortableAccounts;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.login.Answer;
import community.cloudy.services.web.login.Asked;
import community.cloudy.services.web.login.Doorkeeper;
import community.cloudy.services.web.login.Opaque;
import community.cloudy.services.web.login.Place;
import community.cloudy.services.web.login.Places;
import community.cloudy.services.web.openid.Client;
import community.cloudy.services.web.openid.Clients;
import community.cloudy.services.web.openid.Provider;
import community.cloudy.services.web.settings.Allowed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The logins of all apps of other nodes here, and the logins that this node's apps take along.
 * Thread-safe.
 */
final class StandbyLogins implements AutoCloseable {
  /** Apps of one node share an issuer, so its one authorization endpoint leads on by client. */
  private static final String AUTHORIZE = Guard.OWN + "standby/authorize";

  private final ModuleContext context;
  private final Path folder;
  private final Doorkeeper doorkeeper;
  private final Provider signer;
  private final Map<String, StandbyLogin> byStack = new ConcurrentHashMap<>();
  private volatile Served served = new Served(List.of(), Plan.Made.NOTHING.door());

  private record Served(List<Lodger> lodgers, Door door) {}

  StandbyLogins(ModuleContext context, Path own, Doorkeeper doorkeeper, String key) {
    this.context = context;
    this.doorkeeper = doorkeeper;
    folder = own.resolve("standby");
    // With keys of its own: no app of this node may believe what it signs.
    signer = new Provider(context, folder, key);
  }

  /** Returns the label below this node's name where an app has its login and its page. */
  static String label(String stack) {
    return "standby--" + stack.replace('_', '-');
  }

  static String url(String stack, Door door) {
    return door.own().url(label(stack), door.httpPort(), door.httpsPort());
  }

  /**
   * Returns the host of an app's issuer, unless it could be a name of any other node than its own.
   */
  static Optional<String> issuerHost(Lodger lodger, List<Door.Base> bases) {
    String zone = bases.get(bases.size() - 1).name().replaceFirst("^[^.]*\\.", "");
    return Optional.ofNullable(URI.create(lodger.logins().issuer()).getHost())
        .filter(host -> host.startsWith(Lodgers.base(lodger, "")))
        .filter(host -> !host.endsWith("." + zone) || host.equals(Lodgers.base(lodger, zone)))
        .filter(host -> bases.stream().noneMatch(it -> ("." + host).endsWith("." + it.name())));
  }

  synchronized IssuerCertificate certificate(String host) {
    try {
      SafeFile.createFolder(folder);
    } catch (IOException e) {
      throw WebFolders.failed(Message.of("action-create"), folder, e);
    }
    return IssuerCertificate.of(host, folder, context.clock().instant());
  }

  private static boolean hasLogin(Lodger lodger) {
    return !lodger.logins().accounts().isEmpty();
  }

  Optional<StandbyLogin> of(Lodger lodger) {
    return Optional.of(lodger)
        .filter(StandbyLogins::hasLogin)
        .map(
            any ->
                byStack.computeIfAbsent(
                    lodger.stack(),
                    stack ->
                        new StandbyLogin(
                            context, folder.resolve(label(stack)), doorkeeper, signer)));
  }

  /**
   * Stores their accounts, deletes all others, and returns the apps with a hash in place of them.
   */
  synchronized List<Lodger> store(List<Lodger> lodgers) {
    try {
      SafeFile.createFolder(folder);
      for (String stack : Set.copyOf(byStack.keySet())) {
        if (lodgers.stream().noneMatch(it -> it.stack().equals(stack) && hasLogin(it))) {
          Objects.requireNonNull(byStack.remove(stack)).accounts().close();
          SafeFile.deleteTree(folder.resolve(label(stack)));
        }
      }
    } catch (IOException e) {
      throw WebFolders.failed(Message.of("action-tidy"), folder, e);
    }
    lodgers.forEach(it -> of(it).ifPresent(login -> login.load(it.logins().accounts())));
    return lodgers.stream().map(it -> hasLogin(it) ? hashed(it) : it).toList();
  }

  private static Lodger hashed(Lodger it) {
    return new Lodger(
        it.node(),
        it.stack(),
        it.sites(),
        it.certificate(),
        it.entry(),
        it.page(),
        it.logins().withAccounts(Opaque.hash(it.logins().accounts())),
        it.rules());
  }

  /** Follows what the proxy serves now. */
  void serve(List<Lodger> lodgers, Plan.Made made, Places places, String zone) {
    Door door = made.door();
    for (Lodger lodger : lodgers) {
      List<Place> sites =
          hosts(lodger, made, zone).stream().flatMap(it -> places.at(it).stream()).toList();
      List<String> redirects =
          Stream.concat(
                  lodger.logins().redirects().stream(),
                  made.asking().getOrDefault(lodger.stack(), List.of()).stream())
              .limit(Client.MOST)
              .toList();
      of(lodger)
          .ifPresent(
              it ->
                  it.serve(
                      lodger,
                      label(lodger.stack()) + "." + door.own().name(),
                      sites,
                      redirects,
                      door.httpsPort()));
    }
    served = new Served(lodgers, door);
  }

  /** Returns an app's old names, and those that its stack has on this node. */
  private List<String> hosts(Lodger lodger, Plan.Made made, String zone) {
    List<String> hosts = new ArrayList<>();
    for (Doorway.Site site : lodger.sites()) {
      if (lodger.entry() != Doorway.Entry.NONE && !lodger.certificate().isEmpty()) {
        site.labels().forEach(it -> hosts.add(it + "." + Lodgers.base(lodger, zone)));
      }
      // The other node names the service, and could so spell the id of another stack's site.
      String id = AccessStore.siteId(lodger.stack(), site.service());
      Site own = made.sites().byId().get(id);
      if (own != null
          && context.containerServices().stream()
              .filter(it -> it.spec().id().equals(id))
              .map(ContainerService::stack)
              .distinct()
              .toList()
              .equals(List.of(lodger.stack()))) {
        made.door()
            .bases()
            .forEach(base -> own.labels().forEach(it -> hosts.add(it + "." + base.name())));
      }
    }
    return hosts;
  }

  /** Answers a request of the proxy, if it is about another node's app. */
  Optional<Answer> answer(Asked asked) {
    Served now = served;
    if (asked.path().equals(AUTHORIZE)) {
      return now.lodgers().stream()
          .filter(it -> Clients.name(it.stack()).equals(asked.field("client_id")))
          .findFirst()
          .map(
              it ->
                  Answer.to(
                      url(it.stack(), now.door())
                          + Guard.OPENID.substring(1)
                          + "authorize?"
                          + asked.exchange().query()));
    }
    return byStack.values().stream()
        .filter(it -> it.answersAt(asked.host()))
        .findFirst()
        .map(it -> it.answer(asked))
        .or(() -> asked.path().startsWith(Guard.OPENID) ? asIssuer(asked, now) : Optional.empty());
  }

  /** Each app's provider answers 401 to a client or a token that is not its own. */
  private Optional<Answer> asIssuer(Asked asked, Served now) {
    Door door = now.door();
    Optional<Answer> answer = Optional.empty();
    for (Lodger lodger : now.lodgers()) {
      if (issuerHost(lodger, door.bases()).equals(Optional.of(asked.host()))
          && answer.filter(it -> it.status() != 401).isEmpty()) {
        answer =
            asked.path().endsWith("/openid-configuration")
                ? Optional.of(
                    Provider.discovery(
                        lodger.logins().issuer(),
                        door.own().url("", door.httpPort(), door.httpsPort())
                            + AUTHORIZE.substring(1)))
                : Optional.ofNullable(byStack.get(lodger.stack())).map(it -> it.openid(asked));
      }
    }
    return answer;
  }

  /** Returns what an app is told of its single sign-on, given what one of this node's would be. */
  Optional<FrontDoor.Login> supplied(String stack, FrontDoor.Login own, String zone) {
    Door door = served.door();
    return served.lodgers().stream()
        .filter(it -> it.stack().equals(stack) && hasLogin(it))
        .findFirst()
        .flatMap(
            lodger -> {
              String url =
                  lodger.sites().stream()
                      .filter(any -> !lodger.certificate().isEmpty())
                      .findFirst()
                      .map(
                          site ->
                              new Door.Base(Lodgers.base(lodger, zone), true)
                                  .url(site.labels().get(0), door.httpPort(), door.httpsPort()))
                      .orElse(own.url());
              return issuerHost(lodger, door.bases())
                  .map(
                      host ->
                          new FrontDoor.Login(
                              url,
                              lodger.logins().issuer(),
                              host,
                              own.client(),
                              own.secret(),
                              own.root() + certificate(host).root()));
            });
  }

  List<People.Visitor> localAccounts() {
    return context
        .find(PortableAccounts.class)
        .map(PortableAccounts::localAccounts)
        .orElse(List.of());
  }

  /**
   * Returns the accounts that the sites admit: the household's, if anybody may open an app with
   * single sign-on.
   */
  Doorway.Logins export(
      List<Doorway.Site> sites, String issuer, List<String> redirects, List<PersonName> admins) {
    if (issuer.isEmpty() && sites.stream().noneMatch(Doorway.Site::guarded)) {
      return Doorway.Logins.NONE;
    }
    Predicate<People.Visitor> admitted =
        who ->
            sites.stream()
                .anyMatch(
                    site ->
                        site.guarded()
                            ? site.logins().stream().anyMatch(who::isNamedBy)
                            : !issuer.isEmpty() && Allowed.HOUSEHOLD.admits(who));
    Set<String> ids =
        localAccounts().stream()
            .filter(admitted)
            .filter(who -> RuleTranslator.mayBeCopied(who, admins))
            .map(it -> it.account().id())
            .collect(Collectors.toSet());
    Map<String, String> directory = new TreeMap<>();
    context.people().directoryAccounts().stream()
        .filter(admitted)
        .limit(RuleTranslator.MAX_SENT)
        .forEach(it -> directory.put(it.account().id(), it.login()));
    Set<String> all = new HashSet<>(ids);
    all.addAll(directory.keySet());
    return new Doorway.Logins(
        context.find(PortableAccounts.class).map(it -> it.export(all)).orElse(""),
        directory,
        issuer,
        redirects);
  }

  @Override
  public void close() {
    byStack.values().forEach(it -> it.accounts().close());
  }
}
