package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.cli.PasswordSource;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Manages the people the node knows by itself. */
@Command(
    name = "user",
    description = "Manages local users, who need no directory.",
    synopsisSubcommandLabel =
        "list|add|invite|passwd|lock|unlock|remove|reset-factors|require-factors")
final class UserCommand implements Runnable {
  private static final String PATH = "/v1/users";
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
        "Say what: cloudy user list, add, invite, passwd, lock, unlock or remove");
  }

  @Command(name = "list", aliases = "ls", description = "Lists the users.")
  void list() {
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

  @Command(name = "add", description = "Adds a user.")
  void add(
      @Parameters(paramLabel = "NAME", description = "The login.") String name,
      @Option(
              names = "--role",
              paramLabel = "viewer|operator|admin",
              defaultValue = "viewer",
              description = "What they may do (default: ${DEFAULT-VALUE}).")
          String role,
      @Mixin PasswordSource password) {
    ObjectNode body =
        Json.object().put("name", name).put("role", role).put("password", password.choose(cloudy));
    cloudy.print(cloudy.client().post(PATH, body), "Added " + name + ", " + role + ".");
  }

  @Command(
      name = "invite",
      description = {
        "Makes a code by which somebody chooses a login and a password of their own, once.",
        "With NAME, who has that account chooses another password: for those who forgot it."
      })
  void invite(
      @Parameters(paramLabel = "NAME", arity = "0..1", description = "An account's login.")
          Optional<String> name,
      @Option(
              names = "--role",
              paramLabel = "viewer|operator|admin",
              description = "What they may do (default: viewer).")
          Optional<String> role,
      @Option(
              names = "--days",
              paramLabel = "DAYS",
              defaultValue = "7",
              description = "For how long it is good, 31 at most (default: ${DEFAULT-VALUE}).")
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
        Code: %s, good once, until %s.
        They open this node's dashboard or any app behind its front door, press "I have an invitation", and type it."""
            .formatted(made.path("code").asText(), made.path("expires").asText()));
  }

  @Command(name = "passwd", description = "Changes a user's password and logs them out.")
  void passwd(
      @Parameters(paramLabel = "NAME", description = "The user's login.") String name,
      @Mixin PasswordSource password) {
    ObjectNode body = Json.object().put("password", password.choose(cloudy));
    cloudy.print(
        cloudy.client().put(path(name) + "/password", body),
        name + " has another password, and is logged out everywhere.");
  }

  @Command(name = "lock", description = "Locks a user out, at once and everywhere.")
  void lock(@Parameters(paramLabel = "NAME", description = "The user's login.") String name) {
    lock(name, true, " is locked out.");
  }

  @Command(name = "unlock", description = "Unlocks a user.")
  void unlock(@Parameters(paramLabel = "NAME", description = "The user's login.") String name) {
    lock(name, false, " may log in again.");
  }

  private void lock(String name, boolean locked, String done) {
    ObjectNode body = Json.object().put("locked", locked);
    cloudy.print(cloudy.client().put(path(name) + "/locked", body), name + done);
  }

  @Command(
      name = "remove",
      aliases = "rm",
      description = "Removes a user with their sessions and tokens.")
  void remove(@Parameters(paramLabel = "NAME", description = "The user's login.") String name) {
    cloudy.print(cloudy.client().delete(path(name)), name + " is gone.");
  }

  @Command(
      name = "reset-factors",
      description =
          "Removes the passkeys and codes of who has lost them, and lets them add one for a day.")
  void resetFactors(
      @Parameters(paramLabel = "NAME", description = "Their login, also of the directory.")
          String name) {
    cloudy.print(
        cloudy.client().delete(path(name) + "/factors"),
        name + " logs in with the password alone, and may add a second factor.");
  }

  @Command(
      name = "require-factors",
      description = "Lets admins only look until they have a passkey or one-time codes.")
  void requireFactors(@Option(names = "--off", description = "No longer.") boolean off) {
    cloudy.print(
        cloudy.client().put("/v1/factor-rule", Json.object().put("required", !off)),
        off ? "Admins need no second factor." : "Admins need a second factor.");
  }

  private static String path(String name) {
    return new RequestPath(PATH).at(name).toString();
  }
}
