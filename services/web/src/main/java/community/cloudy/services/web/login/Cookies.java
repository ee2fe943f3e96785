package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import java.util.Optional;

/**
 * The login's cookies, by their names under HTTPS. There, only one host name gets them. Without
 * HTTPS, every port of the host gets them and can set them, so each is encrypted for the address of
 * one device, and is nothing anywhere else.
 */
record Cookies(Seal seal) {
  static final String DELETE = "; Max-Age=0";

  /** Returns the name that the browser has. */
  static String name(Asked asked, String name) {
    return asked.isHome() ? name.replace(People.COOKIE, People.HOME_COOKIE) : name;
  }

  Optional<String> get(Asked asked, String name) {
    return asked.isHome()
        ? asked
            .cookies(name(asked, name))
            .flatMap(it -> seal.open(it, device(asked, name)).stream())
            .findFirst()
        : asked.cookie(name);
  }

  /** Returns the answer with a cookie; {@code end} is as for {@link Answer#setting}. */
  Answer set(Asked asked, Answer answer, String name, String value, String end) {
    return setPlain(
        asked, answer, name, asked.isHome() ? seal.close(value, device(asked, name)) : value, end);
  }

  /** Does the same for a value that is no secret. */
  static Answer setPlain(Asked asked, Answer answer, String name, String value, String end) {
    return asked.isHome()
        ? answer.with(
            "Set-Cookie",
            name(asked, name) + "=" + value + "; Path=/; HttpOnly; SameSite=Lax" + end)
        : answer.setting(name, value, end);
  }

  private static String device(Asked asked, String name) {
    return name(asked, name) + " " + asked.from();
  }
}
