package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.spi.SelfService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Who is signed in to a browser at a login's origin, and whether a form is ours. Thread-safe. */
record Browsers(People people, Cookies cookies, RandomGenerator random, Semaphore logins) {
  private static final String FORM = "__Host-cloudy-form";

  /** Of the threads that answer, one at least is left to judge requests while people log in. */
  private static final int LOGINS = 3;

  /** The first match counts, because browsers also name those that they derive from. */
  private static final List<List<String>> AGENTS =
      List.of(
          List.of("Firefox", "Edg", "Chrome", "Safari"),
          List.of("Android", "iPhone", "iPad", "Windows", "Mac", "Linux"));

  Browsers(People people, Cookies cookies, RandomGenerator random) {
    this(people, cookies, random, new Semaphore(LOGINS));
  }

  /** Returns the session that the browser shows, even one that has ended. */
  Optional<String> session(Asked asked) {
    return cookies.get(asked, People.COOKIE);
  }

  Optional<Visitor> visitor(Asked asked) {
    return session(asked).flatMap(people::visitor);
  }

  /** Returns the answer that gives the browser a session. */
  Answer signIn(Asked asked, String session, Answer answer) {
    people.selfService().ifPresent(it -> it.setBrowser(session, asked.header("User-Agent")));
    if (asked.isPost() && !asked.field("remember").isEmpty()) {
      people.selfService().ifPresent(it -> it.remember(session, name(asked)));
    }
    String end =
        people
            .selfService()
            .flatMap(it -> it.rememberedFor(session))
            .map(it -> "; Max-Age=" + it.toSeconds())
            .orElse("");
    Answer in = cookies.set(asked, answer, People.COOKIE, session, end);
    // Without HTTPS, the apps' cookies are at this host too.
    return people
        .visitor(session)
        .filter(any -> asked.isHome())
        .map(who -> AppSessions.withoutOthersCookies(asked, who, in))
        .orElse(in);
  }

  /**
   * Returns a page that is made with the token for its forms. Other sites can make a browser send a
   * form, but neither read nor set that cookie.
   */
  Answer withForm(Asked asked, Function<String, Answer> page) {
    String token =
        cookies
            .get(asked, FORM)
            .filter(Gate.RANDOM.asMatchPredicate())
            .orElseGet(() -> Opaque.next(random));
    return cookies.set(asked, page.apply(token), FORM, token, "");
  }

  private static String name(Asked asked) {
    String name =
        AGENTS.stream()
            .flatMap(names -> names.stream().filter(asked.header("User-Agent")::contains).limit(1))
            .collect(Collectors.joining(", "));
    return name.isEmpty() ? "Web" : name.replace("Edg", "Edge");
  }

  /**
   * Returns the account, unless the browser is only remembered: that may be in other hands by now.
   */
  Optional<SelfService.OwnAccount> account(Asked asked) {
    return session(asked)
        .flatMap(session -> people.selfService().flatMap(it -> it.account(session, asked.from())));
  }

  /** Asks for the password, and then leads to a path. */
  static Answer toLogin(String back) {
    return Answer.to("/.cloudy/login?again=yes&to=" + Gate.encoded(back));
  }

  /** Handles a form with a password, unless it is an old one or too many are sent at once. */
  Answer inTurn(Asked asked, Function<String, Answer> again, Supplier<Answer> entry) {
    if (!isOwnForm(asked)) {
      return again.apply("late");
    } else if (!logins.tryAcquire()) {
      return again.apply("unavailable");
    }
    try {
      return entry.get();
    } finally {
      logins.release();
    }
  }

  boolean isOwnForm(Asked asked) {
    return asked.isPost()
        && !asked.field("form").isEmpty()
        && cookies.get(asked, FORM).filter(it -> Opaque.same(it, asked.field("form"))).isPresent();
  }
}
