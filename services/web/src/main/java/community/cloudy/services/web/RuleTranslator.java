package community.cloudy.services.web;

import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.AccessRule.Kind;
import community.cloudy.containers.apps.Audience;
import community.cloudy.services.spi.AccountReference;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.settings.GroupName;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.web.settings.Allowed;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts between a rule as this node enforces it and as it travels. A bare login, a role and
 * "everybody who can log in" mean other people on every node, so they count only where they were
 * written.
 *
 * @param node identifies this node in rules
 */
record RuleTranslator(People people, String node) {
  /** Admits nobody: an empty list would admit every account. */
  static final Allowed NOBODY =
      allowed(List.of(new AccountReference("nobody", AccountReference.NOBODY).text()), List.of());

  /** Among the logins sent to a standby node, it says whose groups are meant. */
  static final String DIRECTORY = "+directory.";

  static final int MAX_SENT = 500;

  static Allowed allowed(List<String> logins, List<String> groups) {
    return new Allowed(
        logins.stream().map(PersonName::new).toList(),
        groups.stream().map(GroupName::new).toList());
  }

  /** Returns what an admin of this node has set, where empty means everybody; may ask LDAP. */
  AccessRule stored(Optional<Allowed> set) {
    List<String> accounts =
        set.stream()
            .flatMap(it -> it.logins().stream())
            .map(it -> people.portable(it.text()))
            .toList();
    List<String> groups =
        set.stream().flatMap(it -> it.groups().stream()).map(GroupName::text).toList();
    Kind kind =
        set.isEmpty()
            ? Kind.EVERYBODY
            : accounts.isEmpty() && groups.isEmpty() ? Kind.ANY_ACCOUNT : Kind.LISTED;
    return new AccessRule(kind, accounts, groups, node, directory(groups));
  }

  /** Returns this node's rule for an app that one of those portable accounts installs. */
  AccessRule own(Audience audience, List<String> accounts) {
    return switch (audience) {
      case ME ->
          new AccessRule(
              Kind.LISTED, accounts, accounts.isEmpty() ? List.of("admin") : List.of(), node, "");
      case HOUSEHOLD -> stored(Optional.of(Allowed.HOUSEHOLD));
      case EVERYBODY -> stored(Optional.empty());
    };
  }

  private String directory(List<String> groups) {
    return ldapGroups(groups).isEmpty() ? "" : people.directoryId().orElse("");
  }

  private static List<String> ldapGroups(List<String> groups) {
    return groups.stream().filter(it -> !GroupName.ROLES.contains(it)).toList();
  }

  boolean isOwn(AccessRule rule) {
    return rule.node().equals(node);
  }

  /** Returns whom a rule admits at this node; empty for everybody. */
  Optional<Allowed> enforced(AccessRule rule) {
    if (!rule.restricts()) {
      return Optional.empty();
    }
    boolean sharesDirectory =
        !rule.directory().isEmpty() && rule.directory().equals(directory(rule.groups()));
    List<String> groups =
        isOwn(rule) || rule.awaitsClaim()
            ? rule.groups()
            : sharesDirectory ? ldapGroups(rule.groups()) : List.of();
    List<String> accounts =
        rule.accounts().stream().filter(it -> AccountReference.parse(it).isPresent()).toList();
    boolean isAnyAccount = rule.kind() == Kind.ANY_ACCOUNT && isOwn(rule);
    try {
      return Optional.of(
          accounts.isEmpty() && groups.isEmpty() && !isAnyAccount
              ? NOBODY
              : allowed(accounts, groups));
    } catch (IllegalArgumentException e) {
      // It came from a backup or from another node.
      return Optional.of(NOBODY);
    }
  }

  /**
   * Returns a rule for a standby node: its LDAP groups, and the accounts that it admits now. A
   * person whom it names and who cannot log in there stays in it without an account, so that the
   * standby reports them.
   *
   * @param admins those whose accounts may be copied
   */
  Allowed sent(Allowed rule, List<People.Visitor> local, List<PersonName> admins) {
    // A group would let its restricted members in there. The other known ones are sent by name.
    List<People.Visitor> restricted = people.restrictedAccounts();
    Set<String> withheld =
        restricted.stream().map(People.Visitor::login).collect(Collectors.toSet());
    List<String> groups =
        ldapGroups(rule.groups().stream().map(GroupName::text).toList()).stream()
            .filter(
                group -> restricted.stream().noneMatch(allowed(List.of(), List.of(group))::admits))
            .toList();
    Predicate<People.Visitor> mayGo =
        who -> mayBeCopied(who, admins) && !withheld.contains(who.login());
    Stream<String> accounts =
        Stream.concat(local.stream(), people.directoryAccounts().stream())
            .filter(who -> rule.admits(who) && (mayGo.test(who) || isNamed(who, rule.logins())))
            .limit(MAX_SENT)
            .map(
                who ->
                    new AccountReference(
                            who.login(),
                            mayGo.test(who) ? who.account().id() : AccountReference.NOBODY)
                        .text());
    return allowed(
        Stream.concat(Stream.of(DIRECTORY + people.directoryId().orElse("")), accounts).toList(),
        groups);
  }

  /** A standby could use an admin's password hash and one-time codes to take this node over. */
  static boolean mayBeCopied(People.Visitor who, List<PersonName> admins) {
    return !(who.account().local() && who.groups().contains("admin")) || isNamed(who, admins);
  }

  private static boolean isNamed(People.Visitor who, List<PersonName> logins) {
    return logins.stream().anyMatch(it -> who.isNamedBy(it.text()));
  }

  /** Reads that. Bare logins, as older releases stored them, admit nobody here. */
  static AccessRule received(Doorway.Site site) {
    String directory =
        site.logins().stream()
            .filter(it -> it.startsWith(DIRECTORY))
            .findFirst()
            .map(it -> it.substring(DIRECTORY.length()))
            .orElse("");
    return site.guarded()
        ? new AccessRule(Kind.LISTED, site.logins(), site.groups(), "", directory)
        : AccessRule.OPEN;
  }

  /** Returns the logins in a rule that no account has yet. */
  List<String> unknownLogins(Allowed rule) {
    return rule.logins().stream().flatMap(it -> people.unknownLogin(it.text()).stream()).toList();
  }

  /** Returns a rule with logins as people know them. */
  Allowed shown(Allowed rule) {
    return new Allowed(
        rule.logins().stream().map(it -> new PersonName(shown(it.text()))).toList(), rule.groups());
  }

  private String shown(String stored) {
    // A login that nobody has yet is stored as a reference, too.
    return people.display(
        AccountReference.parse(stored)
            .map(AccountReference::label)
            .filter(login -> people.portable(login).equals(stored))
            .orElse(stored));
  }
}
