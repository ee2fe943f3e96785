package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.services.spi.AccountReference;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Lodger;
import community.cloudy.services.spi.carry.PortableAccounts;
import community.cloudy.services.web.login.Answer;
import community.cloudy.services.web.login.Asked;
import community.cloudy.services.web.login.Doorkeeper;
import community.cloudy.services.web.login.KeptText;
import community.cloudy.services.web.login.Pages;
import community.cloudy.services.web.login.Place;
import community.cloudy.services.web.login.Places;
import community.cloudy.services.web.openid.Provider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The login and single sign-on of one app of another node, at a host name of its own. Thread-safe.
 */
final class StandbyLogin {
  private final PortableAccounts.Imported imported;
  private final KeptText file;
  private final Doorkeeper doorkeeper;
  private final Function<String, Provider> providers;
  private final BiFunction<Asked, Places, Answer> gate;
  private volatile Doorway.Logins logins = Doorway.Logins.NONE;
  private volatile Provider provider;
  private volatile Places places = new Places(Map.of(), Set.of(), Set.of(), 443);
  private volatile Optional<Message> problem = Optional.empty();
  private String loaded = "";

  /** Opens the accounts that are kept in {@code folder}. */
  StandbyLogin(ModuleContext context, Path folder, Doorkeeper doorkeeper, Provider signer) {
    this.doorkeeper = doorkeeper;
    imported = context.find(PortableAccounts.class).orElseThrow().imported(folder);
    file = new KeptText(folder.resolve("export.json"));
    People subjects =
        new StandbyPeople(imported, context.people(), context.node(), this::directory, true);
    providers = issuer -> signer.forIssuer(issuer, subjects, context.random());
    provider = providers.apply("");
    People all =
        new StandbyPeople(imported, context.people(), context.node(), this::directory, false);
    gate =
        doorkeeper.loginFor(
            all,
            (asked, at) ->
                isStranger(asked, all, subjects)
                    ? Pages.of(asked).says(403, "stranger").taking(People.COOKIE)
                    : openid(asked));
    load(file.read());
  }

  /** The provider would send them to the login, which would send them back for ever. */
  private static boolean isStranger(Asked asked, People all, People subjects) {
    return asked
        .cookie(People.COOKIE)
        .filter(it -> all.visitor(it).isPresent() && subjects.visitor(it).isEmpty())
        .isPresent();
  }

  private Map<String, String> directory() {
    return logins.directory();
  }

  synchronized void load(String accounts) {
    if (accounts.equals(loaded) && problem.isEmpty()) {
      return;
    }
    try {
      imported.replace(accounts);
      file.write(accounts);
      var unused = imported.people().onLeave(doorkeeper::askAgain);
      loaded = accounts;
      problem = Optional.empty();
    } catch (IOException | ServiceException e) {
      problem = Optional.of(Message.of("standby-accounts-unusable", e));
    }
    doorkeeper.askAgain();
  }

  /** Takes over the login for {@code sites}, which people get at {@code host}. */
  synchronized void serve(
      Lodger lodger, String host, List<Place> sites, List<String> redirects, int port) {
    if (!lodger.logins().issuer().equals(logins.issuer())) {
      provider = providers.apply(lodger.logins().issuer());
    }
    logins = lodger.logins();
    provider
        .clients()
        .serve(logins.issuer().isEmpty() ? Map.of() : Map.of(lodger.stack(), redirects));
    Map<String, Place> byHost = new HashMap<>();
    sites.forEach(
        it ->
            byHost.put(
                it.host(),
                new Place(
                    it.title(),
                    it.host(),
                    it.base(),
                    Optional.of(host),
                    it.allowed(),
                    it.tenant())));
    places = new Places(byHost, Set.of(host), Set.of(), port);
  }

  /** A site whose rule names nobody of the other node is left to this node's login. */
  boolean answersAt(String host) {
    return places.bases().contains(host)
        || places.at(host).flatMap(Place::allowed).stream()
            .flatMap(it -> it.logins().stream())
            .flatMap(it -> AccountReference.parse(it.text()).stream())
            .anyMatch(it -> has(it.id()));
  }

  boolean has(String id) {
    return imported.accounts().stream().anyMatch(it -> it.account().id().equals(id));
  }

  Answer answer(Asked asked) {
    return gate.apply(asked, places);
  }

  Answer openid(Asked asked) {
    return provider.answer(asked, places);
  }

  PortableAccounts.Imported accounts() {
    return imported;
  }

  Optional<Message> problem() {
    return problem;
  }
}
