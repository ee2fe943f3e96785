package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.auth.AccountNames;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.PasswordSource;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Manages accounts. */
@Command(
    name = "user",
    description = "Manages accounts: local users, and people from the LDAP directory.",
    synopsisSubcommandLabel =
        "list|add|invite|link|passwd|profile|recovery-code|role|tenant|family|friend|lock|unlock|delays|remove|relink|reset-factors|require-factors")
final class UserCommand implements Runnable {
  private static final String PATH = "/v1/users";
  private static final String NO_ROLE = "none";
  private static final String ACCOUNTS = "/v1/accounts";
  private static final String INVITATIONS = "/v1/user-invitations";

  private final Cloudy cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  UserCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "Missing subcommand: cloudy user list, add, invite, passwd, role, lock, unlock or remove");
  }

  @Command(name = "list", aliases = "ls", description = "Lists the local users.")
  void list(
      @Option(names = "--all", description = "Includes LDAP and removed accounts, with their ids.")
          boolean all) {
    if (all) {
      listAccounts();
      return;
    }
    JsonNode answer = cloudy.client().get(PATH);
    Table table = cloudy.table(answer, "NAME", "ROLE", "STATE", "CREATED");
    for (JsonNode user : answer.path("users")) {
      table.add(
          user.path("name").asText(),
          user.path("role").asText(),
          user.path("locked").asBoolean() ? "locked" : "active",
          user.path("created").asText());
    }
    table.print();
  }

  private void listAccounts() {
    JsonNode answer = cloudy.client().get(ACCOUNTS);
    Table table =
        cloudy.table(answer, "NAME", "ROLE", "STATE", "ORIGIN", "LOGS IN AS", "ID", "TENANT");
    for (JsonNode account : answer.path("accounts")) {
      String state =
          Stream.of("removed", "locked", "excluded", "waiting")
              .filter(it -> account.path(it).asBoolean())
              .findFirst()
              .orElse("active");
      table.add(
          account.path("name").asText(),
          roleOf(account),
          state,
          account.path("ldap").asBoolean() ? "ldap" : "local",
          account.path("logs_in_as").asText(),
          account.path("id").asText(),
          account.path("tenant").asBoolean() ? "yes" : "no");
    }
    table.print();
  }

  @Command(name = "add", description = "Adds a user.")
  void add(
      @Parameters(paramLabel = "NAME", description = "The login.") String name,
      @Option(
              names = "--role",
              paramLabel = "guest|viewer|operator|admin",
              defaultValue = "viewer",
              description = "The role (default: ${DEFAULT-VALUE}).")
          String role,
      @Mixin PasswordSource password) {
    ObjectNode body =
        Json.object().put("name", name).put("role", role).put("password", password.choose(cloudy));
    JsonNode user = cloudy.client().post(PATH, body);
    String note =
        login(user).equals(AccountNames.username(name))
            ? ""
            : " They log in as %s, but inherit nothing from the other account with that name."
                .formatted(name);
    cloudy.print(user, "Added " + login(user) + ", " + role + "." + note);
  }

  @Command(
      name = "invite",
      description = {
        "Creates a single-use invitation code for choosing a login and password.",
        "With NAME, the code resets that account's password."
      })
  void invite(
      @Parameters(paramLabel = "NAME", arity = "0..1", description = "An account's login.")
          Optional<String> name,
      @Option(
              names = "--role",
              paramLabel = "guest|viewer|operator|admin",
              description = "The role (default: viewer).")
          Optional<String> role,
      @Option(
              names = "--days",
              paramLabel = "DAYS",
              defaultValue = "7",
              description = "Days until it expires, at most 31 (default: ${DEFAULT-VALUE}).")
          int days) {
    if (name.isPresent() && role.isPresent()) {
      throw new ParameterException(
          spec.commandLine(), "An account keeps its role: leave --role out.");
    }
    ObjectNode body = Json.object().put("days", days);
    name.ifPresent(login -> body.put("login", login));
    role.ifPresent(word -> body.put("role", word));
    JsonNode made = cloudy.client().post(INVITATIONS, body);
    cloudy.print(
        made,
        """
        Code: %s, good once, until %s. \
        They open this node's dashboard or any app behind its reverse proxy, press "I have an invitation"%s, and type it.%s"""
            .formatted(
                made.path("code").asText(),
                made.path("expires").asText(),
                name.isPresent() ? " (at an app, \"Forgot your password?\")" : "",
                name.isEmpty() && role.isEmpty()
                    ? " They become a viewer, who sees the dashboard; --role guest gives only apps."
                    : ""));
  }

  @Command(
      name = "link",
      description =
          "Prints a link that signs a local user in to the dashboard once, within an hour.")
  void link(@Parameters(paramLabel = "NAME", description = "The user's login.") String name) {
    JsonNode made = cloudy.client().post("/v1/login-links", Json.object().put("login", name));
    cloudy.print(made, made.path("url").asText());
  }

  @Command(name = "passwd", description = "Changes a user's password and logs them out.")
  void passwd(
      @Parameters(paramLabel = "NAME", description = "The user's login.") String name,
      @Mixin PasswordSource password) {
    ObjectNode body = Json.object().put("password", password.choose(cloudy));
    JsonNode user = cloudy.client().put(path(name) + "/password", body);
    cloudy.print(
        user,
        login(user)
            + " has a new password, and is logged out everywhere."
            + remaining(item -> item.path("owner").asText().equals(login(user))));
  }

  @Command(
      name = "profile",
      description = "Shows or changes a user's display name and mail address.")
  void profile(
      @Parameters(paramLabel = "NAME", description = "The user's login.") String name,
      @Option(names = "--display", paramLabel = "TEXT", description = "Their full name.")
          Optional<String> display,
      @Option(
              names = "--mail",
              paramLabel = "ADDRESS",
              description = "Where mail from apps goes; empty removes it.")
          Optional<String> mail) {
    ObjectNode body = Json.object();
    display.ifPresent(it -> body.put("display", it));
    mail.ifPresent(it -> body.put("mail", it));
    String path = path(name) + "/profile";
    JsonNode user = body.isEmpty() ? cloudy.client().get(path) : cloudy.client().put(path, body);
    Table table = cloudy.table(user, "NAME", "DISPLAY", "MAIL", "LDAP MAIL");
    table.add(
        user.path("login").asText(),
        user.path("display").asText(),
        user.path("mail").asText(),
        user.path("ldap_mail").asText());
    table.print();
  }

  @Command(
      name = "recovery-code",
      description = "Prints a new code with which an admin can reset a forgotten password once.")
  void recoveryCode(
      @Parameters(paramLabel = "NAME", description = "A local admin's login.") String name) {
    JsonNode made = cloudy.client().post("/v1/recovery-code", Json.object().put("login", name));
    cloudy.print(
        made,
        "Code: %s. Type it under \"I have a recovery code\" on the dashboard's login page."
            .formatted(made.path("code").asText()));
  }

  /** Names the tokens and device passwords that a change has not ended. */
  private String remaining(Predicate<JsonNode> which) {
    try {
      return remaining("tokens", "Tokens", which) + remaining("devices", "Device passwords", which);
    } catch (CliException e) {
      // The change may have ended the caller's own login.
      return " Tokens for scripts and device passwords still work.";
    }
  }

  private String remaining(String list, String title, Predicate<JsonNode> which) {
    List<String> names = new ArrayList<>();
    for (JsonNode item : cloudy.client().get("/v1/" + list).path(list)) {
      if (which.test(item) && !item.path("expired").asBoolean()) {
        names.add("%s (%s)".formatted(item.path("name").asText(), item.path("owner").asText()));
      }
    }
    return names.isEmpty()
        ? ""
        : " " + title + " that still work: " + String.join(", ", names) + ".";
  }

  @Command(
      name = "role",
      description =
          "Changes a local user's role, or gives an LDAP user one whatever their groups are.")
  void role(
      @Parameters(paramLabel = "NAME", description = "The user's login.") String name,
      @Parameters(
              paramLabel = "ROLE",
              description =
                  "guest, tenant, viewer, operator or admin; none leaves an LDAP user to their groups.")
          String role) {
    if (role.equals(NO_ROLE)) {
      JsonNode account = cloudy.client().delete(path(name) + "/role");
      boolean hasNone = account.path("removed").asBoolean() || roleOf(account).equals(NO_ROLE);
      cloudy.print(
          account,
          login(account)
              + (hasNone ? " has no role now." : " is " + roleOf(account) + " by their groups."));
      return;
    }
    JsonNode user = cloudy.client().put(path(name) + "/role", Json.object().put("role", role));
    cloudy.print(user, login(user) + " is " + user.path("role").asText() + " now.");
  }

  @Command(name = "tenant", description = "Lets a local user have hosted apps; their role stays.")
  void tenant(
      @Parameters(paramLabel = "NAME", description = "The user's login.") String name,
      @Option(names = "--off", description = "Takes that right away.") boolean off) {
    JsonNode user = cloudy.client().put(path(name) + "/tenant", Json.object().put("tenant", !off));
    cloudy.print(
        user,
        login(user)
            + (off
                ? " can no longer become a tenant. An existing tenancy stays until cloudy"
                    + " hosting remove."
                : " may have hosted apps."));
  }

  @Command(
      name = "family",
      description = "Lists the household (family), after adding the named guests to it.")
  void family(
      @Parameters(paramLabel = "NAME", arity = "0..*", description = "A guest's login.")
          @Nullable List<String> names) {
    if (names != null) {
      names.forEach(
          name -> cloudy.client().put(path(name) + "/friend", Json.object().put("friend", false)));
    }
    JsonNode answer = cloudy.client().get(ACCOUNTS);
    Table table = cloudy.table(answer, "NAME", "ROLE", "FAMILY");
    for (JsonNode account : answer.path("accounts")) {
      if (!account.path("removed").asBoolean()) {
        table.add(
            login(account),
            roleOf(account),
            (account.path("family").asBoolean() ? "yes" : "no")
                + (account.path("unconfirmed").asBoolean() ? ", unconfirmed" : ""));
      }
    }
    table.print();
  }

  @Command(name = "friend", description = "Limits a guest to the private apps that name them.")
  void friend(
      @Parameters(paramLabel = "NAME", description = "The user's login.") String name,
      @Option(names = "--off", description = "Adds them to the household instead.") boolean off) {
    JsonNode user = cloudy.client().put(path(name) + "/friend", Json.object().put("friend", !off));
    cloudy.print(
        user,
        login(user)
            + (off
                ? " is not marked as a friend."
                : " opens only the private apps that name them."));
  }

  @Command(
      name = "relink",
      description = "Links an LDAP account to the same person's recreated entry.")
  void relink(
      @Parameters(paramLabel = "NAME", arity = "0..1", description = "The old account's login.")
          Optional<String> name,
      @Option(
              names = "--all",
              description = "Does that for everybody, after the directory was rebuilt.")
          boolean all,
      @Option(
              names = {"-y", "--yes"},
              description = "Does not ask for confirmation.")
          boolean yes) {
    new UserRelink(cloudy).run(name, all, yes);
  }

  @Command(
      name = "lock",
      description =
          "Locks a local or LDAP user out of this node, and revokes what they have issued.")
  void lock(@Parameters(paramLabel = "NAME", description = "The user's login.") String name) {
    lock(name, true, " is locked out.");
  }

  @Command(name = "delays", description = "Lists logins that are delayed after wrong passwords.")
  void delays() {
    JsonNode answer = cloudy.client().get("/v1/login-delays");
    Table table = cloudy.table(answer, "SCOPE", "NAME", "FROM", "FAILURES", "SECONDS");
    for (JsonNode delay : answer.path("delays")) {
      table.add(
          delay.path("scope").asText(),
          delay.path("login").asText(),
          delay.path("from").asText(),
          delay.path("failures").asText(),
          delay.path("seconds").asText());
    }
    table.print();
  }

  @Command(
      name = "unlock",
      description = "Unlocks a user, or admits a waiting namesake as another person.")
  void unlock(@Parameters(paramLabel = "NAME", description = "The user's login.") String name) {
    lock(name, false, " may log in again.");
  }

  private void lock(String name, boolean locked, String done) {
    ObjectNode body = Json.object().put("locked", locked);
    JsonNode all = cloudy.client().get(ACCOUNTS);
    JsonNode user = cloudy.client().put(path(name) + "/locked", body);
    cloudy.print(user, login(user) + done + namesakes(all, user));
  }

  @Command(
      name = "remove",
      aliases = "rm",
      description = "Removes a user and their credentials. An LDAP account stays, locked.")
  void remove(@Parameters(paramLabel = "NAME", description = "The user's login.") String name) {
    JsonNode all = cloudy.client().get(ACCOUNTS);
    JsonNode user = cloudy.client().delete(path(name));
    cloudy.print(user, login(user) + " was removed." + namesakes(all, user));
    if (user.has("hosting")) {
      cloudy.say(user.path("hosting").asText());
    }
  }

  @Command(
      name = "reset-factors",
      description =
          "Resets a user's passkeys and one-time codes, and gives them a day to add a new one.")
  void resetFactors(
      @Parameters(paramLabel = "NAME", description = "The local or LDAP login.") String name) {
    cloudy.print(
        cloudy.client().delete(path(name) + "/factors"),
        name + " logs in with the password alone, and may add a second factor.");
  }

  @Command(
      name = "require-factors",
      description = "Makes admins read-only until they have a passkey or one-time codes.")
  void requireFactors(
      @Option(names = "--off", description = "Removes the requirement.") boolean off) {
    cloudy.print(
        cloudy.client().put("/v1/factor-rule", Json.object().put("required", !off)),
        off
            ? "Admins need no second factor."
            : "Admins need a second factor."
                + remaining(item -> item.path("role").asText().equals("admin")));
  }

  /** Warns of another account that the admin may have meant. */
  private static String namesakes(JsonNode all, JsonNode user) {
    for (JsonNode other : all.path("accounts")) {
      if (other.path("logs_in_as").asText().equals(login(user))
          && !login(other).equals(login(user))
          && !other.path("removed").asBoolean()) {
        return " The account %s, which logs in as %s, is unchanged."
            .formatted(login(other), login(user));
      }
    }
    return "";
  }

  private static String roleOf(JsonNode account) {
    return account.path("no_role").asBoolean() ? NO_ROLE : account.path("role").asText();
  }

  private static String login(JsonNode user) {
    return user.path("name").asText();
  }

  private static String path(String name) {
    return new RequestPath(PATH).at(name).toString();
  }
}
