package community.cloudy.agent.api.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.services.spi.AccountReference;
import community.cloudy.services.spi.settings.GroupName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites the access rules of an imported stack for this node, and notes whom they lose. For one
 * import.
 */
final class ImportedAccess {
  private final Optional<AccountReference> importer;
  private final Predicate<String> isKnown;
  private final Optional<String> directory;
  private final Set<Message> notes = new LinkedHashSet<>();

  /**
   * Makes one.
   *
   * @param importer empty for a user of the socket
   * @param isKnown tells whether this node has an account of that id
   * @param directory the id of its LDAP directory, if it has one; an empty text if that is not
   *     known
   */
  ImportedAccess(
      Optional<AccountReference> importer, Predicate<String> isKnown, Optional<String> directory) {
    this.importer = importer;
    this.isKnown = isKnown;
    this.directory = directory;
  }

  /** Returns a rule for the importer and those who are the same people here. */
  AccessRule adapt(AccessRule rule) {
    if (!rule.restricts()) {
      return rule;
    }
    List<String> accounts =
        Stream.concat(accounts(rule).stream(), importer.stream())
            .map(AccountReference::text)
            .distinct()
            .toList();
    if (rule.awaitsClaim()) {
      return AccessRule.untilClaimed(accounts);
    }
    boolean shared = !rule.directory().isEmpty() && directory.equals(Optional.of(rule.directory()));
    List<String> groups =
        rule.groups().stream().filter(it -> shared && !GroupName.ROLES.contains(it)).toList();
    joined(rule.groups().stream().filter(it -> !groups.contains(it)))
        .ifPresent(it -> notes.add(Message.of("import-dropped-groups", it)));
    if (rule.kind() == AccessRule.Kind.ANY_ACCOUNT) {
      notes.add(Message.of("import-dropped-household"));
    }
    if (accounts.isEmpty() && groups.isEmpty()) {
      notes.add(Message.of("import-closed"));
    }
    return new AccessRule(AccessRule.Kind.LISTED, accounts, groups, rule.node(), rule.directory());
  }

  /**
   * An LDAP account is unknown until its first login here, so a node with a directory keeps all.
   */
  private List<AccountReference> accounts(AccessRule rule) {
    List<AccountReference> named =
        rule.accounts().stream()
            .flatMap(it -> AccountReference.parse(it).stream())
            .filter(
                it ->
                    isKnown.test(it.id())
                        || importer.filter(own -> own.label().equals(it.label())).isEmpty())
            .toList();
    joined(named.stream().filter(it -> !isKnown.test(it.id())).map(AccountReference::label))
        .ifPresent(
            it ->
                notes.add(
                    directory.isPresent()
                        ? Message.of("import-unknown-accounts", it)
                        : Message.of("import-dropped-accounts", it)));
    return named.stream().filter(it -> directory.isPresent() || isKnown.test(it.id())).toList();
  }

  private static Optional<String> joined(Stream<String> names) {
    return Optional.of(names.map(Printable::of).collect(Collectors.joining(", ")))
        .filter(it -> !it.isEmpty());
  }

  /** Returns what the importer is told. */
  List<Message> notes() {
    return List.copyOf(notes);
  }
}
