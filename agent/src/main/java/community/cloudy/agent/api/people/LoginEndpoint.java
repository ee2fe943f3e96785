package community.cloudy.agent.api.people;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.tenants.TenantView;
import community.cloudy.agent.people.FirstAdmin;
import community.cloudy.agent.people.People;
import community.cloudy.auth.Factors;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Sessions;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Doc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets people in and out, and tells them who they are. */
final class LoginEndpoint {
  static final String LOGOUT = "/v1/logout";

  /** Somebody may have signed in to the home network's apps by itself, in another session. */
  private static final String NO_HOME_COOKIE =
      community.cloudy.services.spi.People.HOME_COOKIE + "=; Path=/; HttpOnly; Max-Age=0";

  private static final String COOKIE = "%s=%s; Path=/; HttpOnly; SameSite=Strict%s";

  // Who comes to an app by a link from elsewhere is still known: Lax.
  private static final String DOOR_COOKIE =
      community.cloudy.services.spi.People.COOKIE + "=%s; Path=/; HttpOnly; SameSite=Lax; Secure%s";

  private final Node node;
  private final People people;
  private final Blocking blocking;
  private final String ownCookie;
  private final boolean tls;

  record Welcome(
      @Doc("The invitation code; case and dashes are ignored.") Secret code,
      @Doc(
              "The chosen login, or the account's login for a password reset. Accents are"
                  + " dropped, and spaces become dashes.")
          String login,
      @Doc(min = 10) Secret password) {}

  record Login(String login, Secret password) {}

  record LinkCode(@Doc("The last part of the link.") Secret code) {}

  record SecondFactor(
      @Doc("The ticket from the problem second-factor; a local user's passkey needs none.")
          Optional<Secret> ticket,
      @Doc("The one-time code (TOTP), or a backup code.") Optional<Secret> code,
      @Doc("The browser's response, as WebAuthn JSON.") Optional<Secret> passkey) {}

  record PasskeyChallenge(
      @Doc("In URL-safe base64; valid once, for ten minutes.") String challenge) {}

  record Asking(
      @Doc("Identifies a login that needs a second factor.") String ticket,
      @Doc("The accepted kinds of second factor.") List<Factors.Kind> kinds) {}

  record OwnPassword(Secret current, @Doc(min = 10) Secret password) {}

  record Logout(
      @Doc("Ends every session of the caller, not this one alone.") boolean everywhere,
      @Doc(
              "Also ends the caller's other sessions from this address or kind of browser, such as those for apps.")
          boolean device) {}

  record PersonJson(
      String login,
      @Doc("Their full name; comes from outside, so escape it.") String display,
      Role role,
      @Doc("The authentication method; ldap-offline while no LDAP server was reachable.")
          Person.Means means,
      @Doc("The value for the X-Cloudy-Csrf header, which this session's changes need.")
          Optional<String> csrf,
      @Doc("Whether the account may have hosted apps of its own, whatever its role.")
          boolean tenant) {}

  record Unjudged(
      @Doc("Why a login could not be checked.") String reason,
      @Doc("What to do about that.") String remedy) {}

  LoginEndpoint(Node node, Blocking blocking) {
    this.node = node;
    people = node.people();
    this.blocking = blocking;
    ownCookie = Caller.ownCookie(node);
    tls = node.config().api().tls().isPresent();
  }

  /**
   * Returns the cookie by the name that all nodes have, by this one's own, and with TLS by the one
   * that the front door takes for its apps.
   */
  private String cookies(Caller caller, String value, String end) {
    boolean secure = tls || caller.secure();
    String more = (secure ? "; Secure" : "") + end;
    return (secure ? DOOR_COOKIE.formatted(value, end) + "\n" : "")
        + COOKIE.formatted(Caller.COOKIE, value, more)
        + "\n"
        + COOKIE.formatted(ownCookie, value, more);
  }

  CompletableFuture<Reply> login(Call call) {
    Login asked = call.body().as(Login.class);
    Caller caller = call.caller();
    return blocking.run(
        () ->
            answer(
                people.signIn().byPassword(asked.login(), asked.password(), caller.address()),
                caller));
  }

  /** There is no throttle, for nobody can guess the code. */
  CompletableFuture<Reply> link(Call call) {
    Secret code = call.body().as(LinkCode.class).code();
    Caller caller = call.caller();
    return blocking.run(() -> answer(people.signIn().byLink(code, caller.from()), caller));
  }

  CompletableFuture<Reply> second(Call call) {
    SecondFactor asked = call.body().as(SecondFactor.class);
    Caller caller = call.caller();
    if (asked.passkey().isEmpty() && (asked.code().isEmpty() || asked.ticket().isEmpty())) {
      throw new ApiException(ProblemCode.BAD_REQUEST, Message.of("second-factor-incomplete"));
    }
    return blocking.run(
        () ->
            answer(
                asked.passkey().isPresent()
                    ? people
                        .signIn()
                        .byPasskey(
                            asked.ticket(), asked.passkey().get().revealText(), caller.from())
                    : people
                        .signIn()
                        .byCode(
                            asked.ticket().orElseThrow(),
                            asked.code().orElseThrow().revealText(),
                            caller.from()),
                caller));
  }

  CompletableFuture<Reply> challenge(Call call) {
    return Reply.now(new PasskeyChallenge(people.rules().factors().challenge()));
  }

  /** Lets somebody in by an invitation. There is no throttle, for nobody can guess its code. */
  CompletableFuture<Reply> welcome(Call call) {
    Welcome asked = call.body().as(Welcome.class);
    Caller caller = call.caller();
    return blocking.run(
        () -> {
          people.welcome(asked.code(), asked.login(), asked.password());
          return answer(
              people.signIn().byPassword(asked.login(), asked.password(), caller.address()),
              caller);
        });
  }

  /** Gives the caller another password of their own, and ends their other sessions. */
  CompletableFuture<Reply> password(Call call) {
    OwnPassword asked = call.body().as(OwnPassword.class);
    Caller caller = call.caller();
    String login = caller.known().login();
    return blocking.run(
        () -> {
          LoginResult result = confirmPassword(people, caller, asked.current());
          if (result instanceof LoginResult.Accepted accepted) {
            if (accepted.person().means() != Person.Means.LOCAL) {
              throw new ApiException(
                  ProblemCode.CONFLICT, Message.of("password-kept-by-directory"));
            }
            people.accounts().passwd(login, asked.password());
            FirstAdmin.forget(people, login);
            // A session has shown its second factor, and goes on with the role that it had.
            result =
                caller.session().isPresent()
                    ? new LoginResult.Accepted(caller.known())
                    : people.signIn().byPassword(login, asked.password(), caller.address());
          }
          return answer(result, caller);
        });
  }

  static LoginResult confirmPassword(People people, Caller caller, Secret password) {
    return people.confirmPassword(caller.known().login(), password, caller.address());
  }

  Reply answer(LoginResult result, Caller caller) {
    if (result instanceof LoginResult.Accepted accepted) {
      Sessions.Opened opened =
          people.sessions().openAfter(caller.browser().cookie(), accepted.person(), caller.from());
      people.sessions().setBrowser(opened.id(), caller.browser().userAgent());
      return Reply.json(json(accepted.person(), Optional.of(opened.csrf())))
          .with(
              "Set-Cookie",
              cookies(
                  caller,
                  opened.id().revealText(),
                  people.sessions().isRemembered(opened.id())
                      ? "; Max-Age=" + Sessions.REMEMBERED.toSeconds()
                      : ""));
    }
    return refusal(result, caller);
  }

  /** Answers what has not let somebody in. */
  static Reply refusal(LoginResult result, Caller caller) {
    if (result instanceof LoginResult.Challenged challenged) {
      return Problem.of(ProblemCode.SECOND_FACTOR, Message.of("second-factor-needed"))
          .reply(
              new Asking(
                  challenged.ticket().revealText(), challenged.kinds().stream().sorted().toList()));
    }
    if (result instanceof LoginResult.Rejected rejected) {
      throw new ApiException(ProblemCode.LOGIN_REJECTED, rejected.said());
    }
    if (result instanceof LoginResult.Throttled throttled) {
      Duration wait = throttled.delay().plusMillis(999);
      return Problem.of(
              ProblemCode.THROTTLED,
              Message.of(
                  "too-many-log-in-attempts",
                  wait.toSeconds(),
                  caller.veiled()
                      ? Message.of("part-after-space", Message.of("proxy-not-trusted"))
                      : ""))
          .reply()
          .with("Retry-After", Long.toString(wait.toSeconds()));
    }
    LoginResult.Unavailable unavailable = (LoginResult.Unavailable) result;
    return Problem.of(
            ProblemCode.UNAVAILABLE,
            Message.of("not-logged-in", unavailable.cause(), unavailable.fix()))
        .reply(new Unjudged(unavailable.reason(), unavailable.remedy()));
  }

  CompletableFuture<Reply> logout(Call call) {
    Logout asked = call.body().as(Logout.class);
    Sessions sessions = people.sessions();
    Caller caller = call.caller();
    int ended;
    if (asked.everywhere()) {
      ended = sessions.closeAll(caller.known().login());
    } else if (asked.device()) {
      ended = caller.session().map(sessions::closeDevice).orElse(0);
    } else {
      ended = (int) caller.session().stream().filter(sessions::close).count();
    }
    return CompletableFuture.completedFuture(
        Reply.json(new SessionsEndpoint.Ended(ended))
            .with("Set-Cookie", cookies(caller, "", "; Max-Age=0") + "\n" + NO_HOME_COOKIE));
  }

  CompletableFuture<Reply> whoami(Call call) {
    return Reply.now(json(call.caller().known(), call.caller().session().map(Sessions::csrf)));
  }

  private PersonJson json(Person person, Optional<String> csrf) {
    boolean tenant =
        person.means() != Person.Means.SOCKET
            && new TenantView(node, person.login()).hasTenantAccount();
    return new PersonJson(
        person.login(),
        people.accounts().profiles().display(person),
        person.role(),
        person.means(),
        csrf,
        tenant);
  }
}
