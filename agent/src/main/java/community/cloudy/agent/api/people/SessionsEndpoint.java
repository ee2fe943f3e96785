package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.auth.Account;
import community.cloudy.auth.AccountService;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Sessions;
import community.cloudy.services.spi.json.Doc;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Tells who is logged in, and logs people out. */
final class SessionsEndpoint {
  private final Sessions sessions;
  private final AccountService accounts;

  SessionsEndpoint(Sessions sessions, AccountService accounts) {
    this.accounts = accounts;
    this.sessions = sessions;
  }

  @Doc(name = "Sessions")
  record SessionList(@Doc("The oldest first.") List<SessionJson> sessions) {}

  record SessionJson(
      String login,
      Role role,
      Person.Means means,
      @Doc("An address, or socket.") String from,
      Instant opened,
      Instant used) {
    static SessionJson of(Sessions.Session session) {
      return new SessionJson(
          session.person().login(),
          session.person().role(),
          session.person().means(),
          session.from(),
          session.opened(),
          session.used());
    }
  }

  record Ended(@Doc("How many sessions ended.") int ended) {}

  CompletableFuture<Reply> list(Call call) {
    return Reply.now(new SessionList(sessions.list().stream().map(SessionJson::of).toList()));
  }

  CompletableFuture<Reply> end(Call call) {
    String login =
        accounts.names().known(call.at("login")).map(Account::login).orElse(call.at("login"));
    int ended = sessions.closeAll(login);
    accounts.logOut(login);
    return Reply.now(new Ended(ended));
  }
}
