package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.hosting.Hosting;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.people.People;
import community.cloudy.auth.Account;
import community.cloudy.auth.Family;
import community.cloudy.auth.LocalUsers.LocalUser;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Manages accounts, local and from LDAP. Who is changed is logged out. */
final class UsersEndpoint {
  static final String OPENED_APP = "Whether the account has ever opened an app.";

  private final People people;
  private final Blocking blocking;

  record Users(List<LocalUser> users) {}

  record UserAdd(
      @Doc("Accents are dropped, and blanks become dashes.") String name,
      Role role,
      @Doc(min = 10) Secret password) {}

  record Password(@Doc(min = 10) Secret password) {}

  record Locked(Boolean locked) {}

  record UserName(String name) {}

  record UserRemoved(
      String name,
      @Doc("What they leave behind as a tenant.") @Sentence Optional<Message> hosting) {}

  record UserRole(Role role) {}

  record UserTenant(Boolean tenant) {}

  record UserFriend(Boolean friend) {}

  record AccountList(List<AccountJson> accounts) {}

  record AccountJson(
      @Doc("The login that rules and apps know; no other account ever gets it.") String name,
      @Doc("Never reused; the same at every node for an LDAP entry with a UUID.") String id,
      @Doc("What its owner types to log in.") String logsInAs,
      @Doc("Whether it is an entry of the LDAP directory.") boolean ldap,
      @Doc("For an LDAP account, as last seen.") Role role,
      boolean locked,
      boolean removed,
      @Doc("Whether changed LDAP settings do not admit it, or the directory does not confirm it.")
          boolean excluded,
      @Doc("Whether it has the right to be hosted.") boolean tenant,
      @Doc("Whether it is a guest who is not of the household.") boolean friend,
      @Doc(OPENED_APP) boolean openedApp,
      @Doc("Whether it gets the apps that are for the family.") boolean family,
      @Doc("Whether it is a guest of an earlier release, who counts as family until setFriend.")
          boolean unconfirmed,
      @Doc(
              "Whether it is only in the directory: it opens the apps whose rules name it, as a guest.")
          boolean noRole,
      @Doc("The role that an admin gave an LDAP account, whatever its groups are.")
          Optional<Role> granted,
      @Doc("Whether it is refused until it is relinked to an earlier account, or unlocked.")
          boolean waiting) {}

  record NamesakeList(List<NamesakeJson> namesakes) {}

  record NamesakeJson(
      @Doc("The account of the new LDAP entry.") AccountJson account,
      @Doc("The account that had its login before.") AccountJson earlier) {}

  UsersEndpoint(People people, Blocking blocking) {
    this.people = people;
    this.blocking = blocking;
  }

  CompletableFuture<Reply> list(Call call) {
    return Reply.now(new Users(people.users().list()));
  }

  CompletableFuture<Reply> accounts(Call call) {
    return Reply.now(new AccountList(people.accounts().list().stream().map(this::json).toList()));
  }

  CompletableFuture<Reply> add(Call call) {
    UserAdd asked = call.body().as(UserAdd.class);
    return blocking.run(
        () -> user(people.accounts().add(asked.name(), asked.role(), asked.password())));
  }

  CompletableFuture<Reply> passwd(Call call) {
    String name = call.at("name");
    Secret password = call.body().as(Password.class).password();
    return blocking.run(
        () -> {
          Account account = people.accounts().passwd(name, password);
          FirstAdmin.forget(people, account.login());
          return user(account);
        });
  }

  CompletableFuture<Reply> role(Call call) {
    String name = call.at("name");
    Role role = call.body().as(UserRole.class).role();
    return blocking.run(() -> user(people.accounts().setRole(name, role)));
  }

  CompletableFuture<Reply> lock(Call call) {
    String name = call.at("name");
    boolean locked = call.body().as(Locked.class).locked();
    return blocking.run(
        () -> user(locked ? people.accounts().lock(name) : people.accounts().unlock(name)));
  }

  CompletableFuture<Reply> remove(Call call, Node node) {
    String name = call.at("name");
    return blocking.run(
        () -> {
          String login = people.accounts().remove(name).login();
          FirstAdmin.forget(people, login);
          return Reply.json(
              new UserRemoved(
                  login, node.containers().flatMap(it -> new Hosting(node, it).orphaned(login))));
        });
  }

  CompletableFuture<Reply> relink(Call call) {
    String name = call.at("name");
    return blocking.run(() -> Reply.json(json(people.accounts().namesakes().relink(name))));
  }

  CompletableFuture<Reply> findNamesakes(Call call) {
    call.body().end();
    return blocking.run(
        () ->
            Reply.json(
                new NamesakeList(
                    people.accounts().namesakes().find().stream()
                        .map(it -> new NamesakeJson(json(it.account()), json(it.earlier())))
                        .toList())));
  }

  CompletableFuture<Reply> relinkAll(Call call) {
    call.body().end();
    return blocking.run(
        () ->
            Reply.json(
                new AccountList(
                    people.accounts().namesakes().relinkAll().stream().map(this::json).toList())));
  }

  CompletableFuture<Reply> withdrawRole(Call call) {
    String name = call.at("name");
    return blocking.run(() -> Reply.json(json(people.accounts().withdrawRole(name))));
  }

  CompletableFuture<Reply> tenant(Call call) {
    String name = call.at("name");
    boolean tenant = call.body().as(UserTenant.class).tenant();
    return blocking.run(() -> Reply.json(json(people.accounts().setTenant(name, tenant))));
  }

  CompletableFuture<Reply> friend(Call call) {
    String name = call.at("name");
    boolean friend = call.body().as(UserFriend.class).friend();
    return blocking.run(() -> Reply.json(json(people.accounts().setFriend(name, friend))));
  }

  AccountJson json(Account account) {
    Family family = people.accounts().family();
    return new AccountJson(
        account.login(),
        account.sharedId(),
        account.typed(),
        account.origin() == Account.Origin.LDAP,
        account.role(),
        account.state() == Account.State.LOCKED,
        account.state() == Account.State.REMOVED,
        account.state() == Account.State.EXCLUDED,
        people.accounts().isTenant(account),
        family.isFriend(account),
        people.accounts().visitors().has(account.login()),
        family.includes(account),
        family.isUnconfirmed(account),
        !family.hasRole(account),
        account.granted(),
        account.state() == Account.State.WAITING);
  }

  private static Reply user(Account account) {
    return Reply.json(
        new LocalUser(
            account.login(),
            account.role(),
            account.state() == Account.State.LOCKED,
            account.created()));
  }
}
