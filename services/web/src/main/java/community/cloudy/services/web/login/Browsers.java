package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.People.Visitor;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Who is signed in to a browser at a login's origin, and whether a form is ours. Thread-safe. */
record Browsers(People people, Cookies cookies, RandomGenerator random) {
  private static final String FORM = "__Host-cloudy-form";

  /** Returns the session that the browser shows, even one that has ended. */
  Optional<String> session(Asked asked) {
    return cookies.get(asked, People.COOKIE);
  }

  Optional<Visitor> visitor(Asked asked) {
    return session(asked).flatMap(people::visitor);
  }

  /** Returns the answer that gives the browser a session. */
  Answer signIn(Asked asked, String session, Answer answer) {
    Answer in = cookies.set(asked, answer, People.COOKIE, session, "");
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

  boolean isOwnForm(Asked asked) {
    return asked.isPost()
        && !asked.field("form").isEmpty()
        && cookies.get(asked, FORM).filter(it -> Opaque.same(it, asked.field("form"))).isPresent();
  }
}
