package community.cloudy.services.squid.conf;

import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.spi.settings.Times;
import community.cloudy.settings.Network;
import java.time.DayOfWeek;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * For whom a rule holds, from where, and when, as lists of Squid's. An empty list is no limit.
 *
 * @param name of the lists; those of networks and times add to it
 */
record Scope(
    String name,
    List<Network> networks,
    List<PersonName> logins,
    List<GroupName> groups,
    List<Times> times) {
  private static final String DAYS = "MTWHFAS";

  /** Writes the lists and returns their names as they stand in a rule: all must match. */
  String write(Lines lines) {
    People people = new People(name, logins, groups);
    people.write(lines);
    lines.list(
        "acl " + name + "_from src", networks.stream().map(n -> new Word(n.toString())).toList());
    times.stream()
        .flatMap(some -> some.spans().stream())
        .forEach(span -> lines.add("acl " + name + "_when time", days(span), hours(span)));
    return (networks.isEmpty() ? "" : " " + name + "_from")
        + (times.isEmpty() ? "" : " " + name + "_when")
        + people.condition();
  }

  private static Word days(Times.Span span) {
    return new Word(
        Stream.of(DayOfWeek.values())
            .filter(span.days()::contains)
            .map(day -> DAYS.substring(day.ordinal(), day.ordinal() + 1))
            .collect(Collectors.joining()));
  }

  /** The last minute belongs to what Squid takes for a time. */
  private static Word hours(Times.Span span) {
    int last = span.to() - 1;
    return new Word(
        "%02d:%02d-%02d:%02d".formatted(span.from() / 60, span.from() % 60, last / 60, last % 60));
  }
}
