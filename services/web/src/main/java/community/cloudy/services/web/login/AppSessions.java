package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.caddy.AppCookies;
import java.util.Optional;

/** Ends what apps have kept in a browser for one person, when another comes. */
final class AppSessions {
  /** Browsers keep no cookie for more than 400 days. */
  private static final String LONGEST = "; Max-Age=34560000";

  /** All must fit into the headers of one answer. */
  private static final int MAX_DELETED = 50;

  private AppSessions() {}

  /** A login is never reused, but may have characters that a cookie cannot. */
  static String owner(Visitor who) {
    return Opaque.hash(who.login()).substring(0, 16);
  }

  /** Deletes the cookies that another account has left at this host. */
  static Answer withoutOthersCookies(Asked asked, Visitor who, Answer arrival) {
    Answer answer = arrival;
    if (other(asked, AppCookies.OWNER, who).isPresent()) {
      for (String name :
          asked
              .cookieNames()
              .filter(it -> !it.matches("(__Host-)?cloudy([-_].*)?"))
              .limit(MAX_DELETED)
              .toList()) {
        answer = Cookies.setPlain(asked, answer, name, "", Cookies.DELETE);
      }
    }
    return Cookies.setPlain(asked, answer, AppCookies.OWNER, owner(who), LONGEST);
  }

  /**
   * Returns the step that a browser takes before it gets a site's page at {@code url}, unless this
   * person was the last one there. Apps such as Jellyfin keep their session in local storage, which
   * only a script at their origin can change.
   */
  static Optional<Answer> switchStorage(Asked asked, Visitor who, Place site, String url) {
    String cookie =
        People.COOKIE
            + "-store"
            + (asked.isHome() ? "-" + Opaque.hash(site.id()).substring(0, 8) : "");
    boolean isBrowser = asked.isForPage() && !asked.header("Upgrade-Insecure-Requests").isEmpty();
    if (!isBrowser || asked.cookies(Cookies.name(asked, cookie)).anyMatch(owner(who)::equals)) {
      return Optional.empty();
    }
    Answer step =
        other(asked, cookie, who)
            .map(last -> Pages.of(asked).switching(last, owner(who), url))
            .orElseGet(() -> Answer.to(url));
    return Optional.of(Cookies.setPlain(asked, step, cookie, owner(who), LONGEST));
  }

  private static Optional<String> other(Asked asked, String cookie, Visitor who) {
    return asked.cookie(Cookies.name(asked, cookie)).filter(it -> !it.equals(owner(who)));
  }
}
