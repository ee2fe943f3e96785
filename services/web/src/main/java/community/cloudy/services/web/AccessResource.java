package community.cloudy.services.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Access;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.Resource.Answer;
import community.cloudy.services.spi.Resource.Call;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.spi.settings.Settings;
import community.cloudy.services.web.caddy.Site;
import community.cloudy.services.web.settings.Allowed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets an admin say who may open a site. */
final class AccessResource {
  private AccessResource() {}

  @Doc(name = "SiteRule")
  record SiteRule(
      @Doc(value = "Whether it needs no login.", fallback = "false") boolean everybody,
      @Doc(
              "Who may open it; no logins and no groups means every account except tenants and friends.")
          Optional<List<String>> logins,
      @Doc("LDAP groups, or roles on this node.") Optional<List<String>> groups,
      @Doc(
              value = "Whether it is made private although its own port cannot be closed.",
              fallback = "false")
          boolean keepOpen) {}

  static Resource<WebInstance> put() {
    return Resource.change(
            "PUT",
            Access.ADMIN,
            "/sites/{site}/access",
            "allow",
            "Sets who may open a web site.",
            AccessResource::set)
        .taking(SiteRule.class)
        .answering(WebResources.SiteList.class);
  }

  @Doc(name = "SiteOwnLogin")
  record OwnLogin(boolean enabled) {}

  static Resource<WebInstance> putOwnLogin() {
    return Resource.change(
            "PUT",
            Access.ADMIN,
            "/sites/{site}/own-login",
            "own-login",
            "Sets whether the home networks may open a private app with only the app's own login.",
            AccessResource::setOwnLogin)
        .taking(OwnLogin.class)
        .answering(WebResources.SiteList.class);
  }

  private static Answer setOwnLogin(WebInstance web, Call call) {
    String id = call.at("site");
    boolean enabled = call.as(OwnLogin.class).enabled();
    if (!web.made().sites().byId().containsKey(id)) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("site-not-found", id));
    }
    if (enabled && !web.made().isPrivate(id)) {
      throw new ServiceException(Code.CONFLICT, Message.of("own-login-public"));
    }
    if (enabled && web.homeUrl(id).isEmpty()) {
      throw new ServiceException(Code.CONFLICT, Message.of("own-login-needs-home"));
    }
    try {
      web.access().setOwnLogin(id, enabled);
    } finally {
      // A choice that could not be saved holds until the next start.
      web.renew();
    }
    return WebResources.sites(web, call);
  }

  /** One at a time, because each reads the settings and writes them back. */
  private static synchronized Answer set(WebInstance web, Call call) {
    String id = call.at("site");
    if (!isKnown(web, id) && !web.settings().allow().containsKey(id)) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("site-not-found", id));
    }
    Optional<Allowed> rule = rule(web.context().people(), call);
    Optional<Message> obstacle = web.access().obstacle(id);
    if (rule.isPresent()
        && current(web, id).isEmpty()
        && obstacle.isPresent()
        && !call.body().path("keep_open").booleanValue()) {
      throw new ServiceException(Code.CONFLICT, Message.of("site-stays-open", id, obstacle.get()));
    }
    store(web, id, rule);
    return WebResources.sites(web, call);
  }

  private static boolean isKnown(WebInstance web, String id) {
    return web.made().sites().byId().containsKey(id) || web.unserved().containsKey(id);
  }

  private static Optional<Allowed> current(WebInstance web, String id) {
    return Optional.ofNullable(web.made().lodgers().allowed().get(id))
        .or(() -> Optional.ofNullable(web.unserved().get(id)).flatMap(web.access()::rule));
  }

  private static void store(WebInstance web, String id, Optional<Allowed> rule) {
    Optional<Site> site = Optional.ofNullable(web.made().sites().byId().get(id));
    ObjectNode allow = Json.object();
    web.access()
        .settingsWith(web.settings().allow(), id, rule)
        .forEach((key, it) -> allow.set(key, Settings.json(it)));
    web.context().configure("allow", allow);
    if (site.isPresent() || web.access().stackSite(id).isPresent()) {
      web.access().set(id, site.map(it -> it.at().port()).orElse(0), rule);
    }
    web.renew();
  }

  @Doc(name = "SiteFriend")
  record Friend(@Doc("A new friend's name, or that of one who has an account.") String name) {}

  @Doc(name = "SiteFriendAdded")
  record FriendAdded(
      String login,
      @Doc("With which they choose a password; absent if they have one.") Optional<String> code,
      Optional<Instant> expires) {}

  static Resource<WebInstance> postFriend() {
    return Resource.change(
            "POST",
            Access.ADMIN,
            "/sites/{site}/friends",
            "friend.invite",
            "Admits a friend to a private site, besides those whom it admits. A new one gets an account.",
            AccessResource::addFriend)
        .taking(Friend.class)
        .answering(FriendAdded.class);
  }

  /** A new account opens nothing until the rule is stored, so a failed request can be repeated. */
  private static synchronized Answer addFriend(WebInstance web, Call call) {
    String id = call.at("site");
    if (!isKnown(web, id)) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("site-not-found", id));
    }
    Allowed before =
        current(web, id)
            .orElseThrow(
                () -> new ServiceException(Code.CONFLICT, Message.of("friend-of-public-site")));
    People people = web.context().people();
    People.Friend friend = people.inviteFriend(call.as(Friend.class).name().strip(), call.by());
    Stream<PersonName> kept =
        before.equals(RuleTranslator.NOBODY)
            ? Stream.empty()
            : web.access().translator().shown(before).logins().stream();
    store(
        web,
        id,
        Optional.of(
            new Allowed(
                Stream.concat(kept, Stream.of(new PersonName(people.display(friend.login()))))
                    .distinct()
                    .toList(),
                before.equals(Allowed.HOUSEHOLD)
                    ? List.of(new GroupName("guest"))
                    : before.groups())));
    return Answer.json(new FriendAdded(friend.login(), friend.code(), friend.expires()));
  }

  private static Optional<Allowed> rule(People people, Call call) {
    ObjectNode asked = call.body().deepCopy();
    boolean everybody = asked.path("everybody").booleanValue();
    asked.remove(List.of("everybody", "keep_open"));
    if (asked.path("logins") instanceof ArrayNode logins) {
      for (int i = 0; i < logins.size(); i++) {
        logins.set(i, people.reference(logins.get(i).asText()));
      }
    }
    Allowed rule = Settings.bind(Allowed.class, asked);
    if (everybody && !(rule.logins().isEmpty() && rule.groups().isEmpty())) {
      throw new ServiceException(Code.INVALID, Message.of("access-list-or-everybody"));
    }
    return everybody ? Optional.empty() : Optional.of(rule);
  }
}
