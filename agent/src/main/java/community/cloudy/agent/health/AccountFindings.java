package community.cloudy.agent.health;

import community.cloudy.agent.people.People;
import community.cloudy.auth.Account;
import community.cloudy.auth.Throttle;
import community.cloudy.auth.ldap.Lockouts;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.Subject.Kind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the doctor finds of people's accounts. */
record AccountFindings(People people) {
  List<Finding> all(Instant now) {
    return Stream.of(
            recovered(now),
            repeatedPasswords(),
            unconfirmedGuests(),
            naming(Diagnosis.NAMESAKES_WAITING, people.accounts().namesakes().waiting().stream()))
        .flatMap(List::stream)
        .toList();
  }

  /** It fails only if its alert could not be sent, so that the usual alerts try again. */
  private List<Finding> recovered(Instant now) {
    return people.accounts().recovery().last().stream()
        .filter(it -> now.isBefore(it.at().plus(1, ChronoUnit.DAYS)))
        .filter(it -> people.accounts().names().known(it.login()).isPresent())
        .map(
            it ->
                it.alerted()
                    ? Issue.warning(Kind.ACCOUNT.of(it.login()).toString(), it.message(), it.at())
                    : Issue.failing(Kind.ACCOUNT.of(it.login()).toString(), it.message(), it.at()))
        .map(Finding::of)
        .toList();
  }

  private List<Finding> repeatedPasswords() {
    return naming(
        Diagnosis.PASSWORD_REPEATED,
        people.login().delays().stream()
            .filter(it -> it.scope() == Throttle.Scope.PASSWORD)
            .map(Throttle.Delay::login));
  }

  private List<Finding> unconfirmedGuests() {
    return naming(
        Diagnosis.FAMILY_UNCONFIRMED,
        people.accounts().list().stream()
            .filter(people.accounts().family()::isUnconfirmed)
            .map(Account::login));
  }

  private static List<Finding> naming(Diagnosis diagnosis, Stream<String> logins) {
    String named = Lockouts.named(logins.distinct().sorted().toList());
    return named.isEmpty()
        ? List.of()
        : List.of(new Finding("account", diagnosis, Map.of("logins", named)));
  }
}
