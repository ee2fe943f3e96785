package community.cloudy.services.web.login;

import community.cloudy.services.spi.People;
import java.util.Optional;

/** How a browser keeps its session and the token of its forms, by their names under HTTPS. */
interface Cookies {
  /** Under HTTPS, where only one host name gets them. */
  Cookies SECURE =
      new Cookies() {
        @Override
        public Optional<String> get(Asked asked, String name) {
          return asked.cookie(name);
        }

        @Override
        public Answer set(Asked asked, Answer answer, String name, String value) {
          return value.isEmpty() ? answer.taking(name) : answer.setting(name, value, "");
        }

        @Override
        public void logOut(People people, String session) {
          people.leave(session);
        }
      };

  Optional<String> get(Asked asked, String name);

  /** Returns the answer with a cookie; an empty value deletes it. */
  Answer set(Asked asked, Answer answer, String name, String value);

  /** Ends a session that was kept in this way. */
  void logOut(People people, String session);
}
