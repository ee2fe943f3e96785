package community.cloudy.containers.access;

import java.util.List;
import java.util.Objects;

/**
 * Who may open a site, in a form that admits nobody else on another node.
 *
 * @param accounts references to accounts, never bare logins
 * @param groups roles on {@code node}, and groups of {@code directory}
 * @param node identifies the node whose admin set it; empty if nobody did
 * @param directory identifies that node's LDAP directory; empty if it has none
 */
public record AccessRule(
    Kind kind, List<String> accounts, List<String> groups, String node, String directory) {
  /** The rule of a site that nobody has restricted. */
  public static final AccessRule OPEN =
      new AccessRule(Kind.EVERYBODY, List.of(), List.of(), "", "");

  /** The rule of a site whose real one cannot be found. */
  public static final AccessRule CLOSED = new AccessRule(Kind.LISTED, List.of(), List.of(), "", "");

  private static final String UNCLAIMED = "unclaimed";

  /** How far it opens a site. */
  public enum Kind {
    /** No login is needed. */
    EVERYBODY,
    /** Every account of the node, except tenants' and friends'. */
    ANY_ACCOUNT,
    /** The listed accounts and groups, which may be none. */
    LISTED
  }

  /** Checks that nothing is missing: it may come from a file. */
  public AccessRule {
    Objects.requireNonNull(kind);
    accounts = List.copyOf(accounts);
    groups = List.copyOf(groups);
    Objects.requireNonNull(node);
    Objects.requireNonNull(directory);
  }

  /**
   * Returns the rule of an app without an admin: for those accounts, and the admins of its node.
   */
  public static AccessRule untilClaimed(List<String> accounts) {
    return new AccessRule(Kind.LISTED, accounts, List.of("admin"), UNCLAIMED, "");
  }

  /** Tells whether it is such a rule. */
  public boolean awaitsClaim() {
    return node.equals(UNCLAIMED);
  }

  /** Tells whether visitors must log in. */
  public boolean restricts() {
    return kind != Kind.EVERYBODY;
  }

  /** Returns a rule that admits only people whom both admit. */
  public AccessRule and(AccessRule other) {
    if (includes(other)) {
      return restricts() ? other.withoutTenants() : other;
    } else if (other.includes(this)) {
      return other.restricts() ? withoutTenants() : this;
    }
    return new AccessRule(
        Kind.LISTED,
        accounts.stream().filter(other.accounts::contains).toList(),
        groups.stream().filter(it -> node.equals(other.node) && other.groups.contains(it)).toList(),
        node,
        directory);
  }

  /** Of those whom the role tenant admits, only the higher roles are of the household. */
  private AccessRule withoutTenants() {
    List<String> rest =
        groups.stream().map(it -> it.equals("tenant") ? "viewer" : it).distinct().toList();
    return new AccessRule(kind, accounts, rest, node, directory);
  }

  private boolean includes(AccessRule other) {
    return !restricts()
        || (kind == Kind.ANY_ACCOUNT && other.restricts() && node.equals(other.node));
  }
}
