package community.cloudy.services.squid.login;

import community.cloudy.services.spi.People;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers Squid's questions by what the node knows of people. */
final class Answers {
  private static final int MAX_MARKS = 200;

  private final People people;
  private final BiConsumer<String, String> admitted;

  Answers(People people, BiConsumer<String, String> admitted) {
    this.admitted = admitted;
    this.people = people;
  }

  /** Says on a channel that nobody can tell now. */
  static String broken(String channel, String why) {
    return channel + " BH message=\"" + why + "\"";
  }

  /** Returns the answer to a line that holds a channel; blocks as long as a login does. */
  String to(LoginLine question) {
    String channel = question.channel();
    if (question.login().isEmpty() || question.password().isEmpty()) {
      return channel + " ERR";
    }
    People.Login login = people.login(question.login(), question.password(), question.address());
    if (login instanceof People.Known known) {
      admitted.accept(question.address(), known.name());
      return channel + " OK is_=" + marks(known);
    }
    if (login instanceof People.Unavailable none) {
      String why =
          none.delay().isPresent() ? "too many wrong passwords" : "the directory is out of reach";
      return broken(channel, why);
    }
    return channel + " ERR";
  }

  private static String marks(People.Known known) {
    return Stream.of(
            Stream.of(Marks.login(known.name())),
            Stream.of(Marks.OUTSIDER).filter(any -> !known.isMember()),
            known.aliases().stream().map(Marks::login).sorted(),
            known.groups().stream().map(Marks::homeOf).flatMap(Optional::stream).sorted(),
            known.groups().stream().map(Marks::group).sorted())
        .flatMap(marks -> marks)
        .distinct()
        .limit(MAX_MARKS)
        .collect(Collectors.joining(","));
  }
}
