package community.cloudy.services.web;

import community.cloudy.containers.apps.FrontDoor.Login;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Doorway.Lodger;
import community.cloudy.services.spi.carry.Doorway.Logins;
import community.cloudy.services.web.caddy.Door;
import community.cloudy.services.web.certificates.Pem;
import community.cloudy.services.web.openid.Clients;
import community.cloudy.services.web.openid.Provider;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Tells apps where and how their people log in, also on a standby node. */
final class AppLogins {

  private final WebInstance web;
  private final Plan plan;
  private final Provider provider;
  private final StandbyLogins standby;
  private final Runnable changed;

  AppLogins(
      WebInstance web, Plan plan, Provider provider, StandbyLogins standby, Runnable changed) {
    this.web = web;
    this.plan = plan;
    this.provider = provider;
    this.standby = standby;
    this.changed = changed;
  }

  Optional<Login> login(String stack) {
    Plan.Made now = web.made();
    return loginAt(now.door().first().name(), stack, now);
  }

  Optional<Login> keepLogin(String stack, String issuer) {
    Plan.Made now = web.made();
    Door door = now.door();
    if (!door.first().isSecure()) {
      return Optional.empty();
    }
    Optional<String> before = plan.issuers().host(stack);
    Predicate<String> usable =
        AppIssuers.usable(door.bases(), web.settings(), plan.lodgers().all());
    String host = plan.issuers().keep(stack, issuer, usable, door.first().name());
    if (!before.equals(Optional.of(host))) {
      changed.run();
    }
    return loginAt(host, stack, now);
  }

  Optional<Login> foreignLogin(String stack) {
    return login(stack)
        .flatMap(usual -> standby.supplied(stack, usual, web.settings().zone().text()));
  }

  Set<String> aliasDomains(String stack) {
    Set<String> domains = new HashSet<>();
    web.made().door().bases().forEach(it -> domains.add(it.name()));
    web.settings()
        .publicCertificate()
        .zone()
        .ifPresent(it -> domains.add(web.label() + "." + it.text()));
    plan.issuers().host(stack).ifPresent(domains::add);
    lodger(stack).ifPresent(it -> domains.add(Lodgers.base(it, web.settings().zone().text())));
    return domains;
  }

  Optional<Map<String, String>> foreignMailboxes(String stack) {
    return lodger(stack)
        .map(it -> standby.of(it).map(login -> login.accounts().mailboxes()).orElse(Map.of()));
  }

  Logins logins(String stack, List<Doorway.Site> sites, Logins before) {
    List<String> redirects =
        web.made()
            .asking()
            .getOrDefault(stack, web.sites(stack).isEmpty() ? before.redirects() : List.of());
    String issuer =
        plan.issuers()
            .host(stack)
            .map(host -> AppIssuers.url(host, web.made().door()))
            .orElseGet(() -> ClientResources.issuer(web));
    return standby.export(
        sites, redirects.isEmpty() ? "" : issuer, redirects, web.settings().standbyAdmins());
  }

  private Optional<Login> loginAt(String host, String stack, Plan.Made now) {
    Door door = now.door();
    return Labels.of(stack)
        .filter(any -> door.first().isSecure())
        .map(
            label ->
                new Login(
                    door.first().url(label, door.httpPort(), door.httpsPort()),
                    AppIssuers.url(host, door),
                    host,
                    Clients.name(stack),
                    provider.clients().secret(stack),
                    roots(host, now)));
  }

  /** Returns what an app must trust, besides the public roots, to reach the issuer at that host. */
  private String roots(String host, Plan.Made now) {
    String community = Pem.write(now.roots().stream().limit(1).toList());
    if (!AppIssuers.isCertified(host, now.door().bases())) {
      return community + standby.certificate(host).root();
    }
    return web.told().isPublic(new Door.Base(host, true)) ? "" : community;
  }

  Optional<Lodger> lodger(String stack) {
    return plan.lodgers().all().stream().filter(it -> it.stack().equals(stack)).findFirst();
  }
}
