package community.cloudy.agent.people;

import community.cloudy.agent.Slapd;
import community.cloudy.agent.config.AuthConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.auth.AccountService;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.OneTimeCode;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Tokens;
import community.cloudy.services.spi.People.Visitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The people of one node, as its modules see them. Everybody has the same password. */
final class AccountsRig implements AutoCloseable {
  static final Secret PASSWORD = Secret.of(Slapd.PASSWORD);

  final People people;
  final AccountService accounts;
  final HostPeople door;

  AccountsRig(Path folder, String auth) throws IOException {
    this(folder, auth, InstantSource.system());
  }

  AccountsRig(Path folder, String auth, InstantSource clock) throws IOException {
    Path file =
        Files.writeString(
            Files.createDirectories(folder).resolve("cloudy.yaml"), "auth: {" + auth + "}\n");
    AuthConfig config = new ConfigFiles(Optional.of(file), List.of()).load().auth();
    people = QuickPeople.open(config, folder.resolve("auth"), clock);
    accounts = people.accounts();
    door = new HostPeople(people, config.ldap());
  }

  LoginResult logIn(String typed) {
    return people.signIn().byPassword(typed, PASSWORD, Optional.empty());
  }

  Visitor visitor(String typed) {
    LoginResult.Accepted who = (LoginResult.Accepted) logIn(typed);
    return door.visitor(who.person(), Instant.EPOCH).orElseThrow();
  }

  Secret invitation() {
    return people.invites().create(Role.GUEST, Optional.empty(), "root").code();
  }

  void addCodes(Person owner) {
    String key = OneTimeCode.newKey(new SecureRandom());
    people.rules().addCodes(owner, "app", key, OneTimeCode.at(key, Instant.now()));
  }

  record Held(
      Person person, Secret session, Secret token, Secret cli, Secret device, String invitation) {}

  /** Logs somebody in and gives them one credential of each kind. */
  Held equip(String typed) {
    return equip((LoginResult.Accepted) logIn(typed));
  }

  Held equip(LoginResult.Accepted who) {
    Person person = who.person();
    return new Held(
        person,
        people.sessions().open(person, "test").id(),
        people.tokens().create(person, "script", person.role(), Optional.empty()),
        people.tokens().create(person, "cli-0123abcd", person.role(), Optional.empty()),
        people.devices().create(person, "phone", ""),
        people.invites().create(Role.GUEST, Optional.empty(), person.login()).invite().id());
  }

  Optional<Person> byToken(Secret token) {
    return people.tokens().verify(token).map(Tokens.Token::person).flatMap(accounts::current);
  }

  /** Names those of somebody's five credentials that still work. */
  List<String> working(Held held) {
    return Stream.of(
            door.visitor(held.session().revealText()).map(any -> "session"),
            byToken(held.token()).map(any -> "token"),
            byToken(held.cli()).map(any -> "cli"),
            door.device(held.device().revealText()).map(any -> "device"),
            people.invites().list().stream()
                .filter(it -> it.id().equals(held.invitation()))
                .findAny()
                .map(any -> "invitation"))
        .flatMap(Optional::stream)
        .toList();
  }

  @Override
  public void close() {
    people.close();
  }
}
