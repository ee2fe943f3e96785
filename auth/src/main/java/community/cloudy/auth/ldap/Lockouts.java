package community.cloudy.auth.ldap;

import community.cloudy.auth.Account;
import community.cloudy.auth.AccountService;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.DirectoryState;
import community.cloudy.auth.Role;
import community.cloudy.auth.UserDirectory;
import community.cloudy.base.Message;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Whom a change of the LDAP settings would harm, among the accounts that a node knows; by login.
 *
 * @param out who could no longer log in
 * @param lowered who would get a lower role
 * @param unknown about whom the directory does not tell under the new settings
 */
public record Lockouts(List<String> out, List<String> lowered, List<String> unknown) {
  private static final int NAMED = 10;

  private enum Effect {
    NONE,
    OUT,
    LOWERED,
    UNKNOWN
  }

  /** Copies the lists. */
  public Lockouts {
    out = List.copyOf(out);
    lowered = List.copyOf(lowered);
    unknown = List.copyOf(unknown);
  }

  /**
   * Tries settings without changing anything. Blocks while the directory is asked, which happens
   * only if they differ from those that the agent last started with.
   *
   * @param file the node's accounts
   * @throws AuthException if it cannot be read
   */
  public static Lockouts of(Path file, Optional<LdapConfig> ldap, Roles roles) {
    List<Account> accounts =
        AccountService.affectedBy(ldap.map(it -> it.digest(roles)).orElse(""), file);
    List<String> all = accounts.stream().map(Account::login).toList();
    if (ldap.isEmpty() || all.isEmpty()) {
      return new Lockouts(all, List.of(), List.of());
    }
    Lockouts unanswered = new Lockouts(List.of(), List.of(), all);
    try (Directory directory = Directory.open(ldap.get(), roles, InstantSource.system())) {
      return directory
          .recheck(accounts)
          .map(it -> sorted(directory, accounts, it))
          .orElse(unanswered);
    } catch (AuthException e) {
      return unanswered;
    }
  }

  /** Returns the logins of all active LDAP accounts if no server works with changed settings. */
  public static List<String> unreachable(Path file, LdapConfig ldap, Roles roles) {
    List<Account> accounts = AccountService.affectedBy(ldap.digest(roles), file);
    try (Directory directory = Directory.open(ldap, roles, InstantSource.system())) {
      return accounts.isEmpty() || directory.search(lease -> true).isPresent()
          ? List.of()
          : accounts.stream().map(Account::login).toList();
    }
  }

  private static Lockouts sorted(
      Directory directory, List<Account> accounts, Map<Account, UserDirectory.Presence> answers) {
    Map<Effect, List<String>> found = new EnumMap<>(Effect.class);
    for (Account account : accounts) {
      found
          .computeIfAbsent(
              effect(
                  directory, answers.getOrDefault(account, UserDirectory.Missing.UNKNOWN), account),
              any -> new ArrayList<>())
          .add(account.login());
    }
    return new Lockouts(
        found.getOrDefault(Effect.OUT, List.of()),
        found.getOrDefault(Effect.LOWERED, List.of()),
        found.getOrDefault(Effect.UNKNOWN, List.of()));
  }

  private static Effect effect(
      Directory directory, UserDirectory.Presence answer, Account account) {
    if (!(answer instanceof UserDirectory.Present present)) {
      return answer == UserDirectory.Missing.UNKNOWN ? Effect.UNKNOWN : Effect.OUT;
    }
    DirectoryState known = account.directory();
    DirectoryState state =
        directory.seesGroups()
            ? present.entry().state()
            : present.entry().state().withHidden(known.hiddenGroups());
    Effect effect =
        directory
            .role(state.groups(), account.granted())
            .map(it -> keeps(account.role(), it) ? Effect.NONE : Effect.LOWERED)
            .orElse(Effect.OUT);
    return effect == Effect.NONE || directory.seesGroups() || known.isKnown()
        ? effect
        : Effect.UNKNOWN;
  }

  /** A guest who becomes a mere tenant leaves the household. */
  private static boolean keeps(Role before, Role after) {
    return before == Role.TENANT || (after != Role.TENANT && after.includes(before));
  }

  /** Returns what to tell the owner; empty if nobody is harmed. */
  public Optional<Message> warning() {
    List<Message> parts = new ArrayList<>();
    if (!out.isEmpty()) {
      parts.add(Message.of("lockout-out", named(out)));
    }
    if (!lowered.isEmpty()) {
      parts.add(Message.of("lockout-lowered", named(lowered)));
    }
    if (!unknown.isEmpty()) {
      parts.add(Message.of("lockout-unknown", named(unknown)));
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(Message.join(" ", parts));
  }

  /** Returns the first logins, and how many more there are. */
  public static String named(List<String> logins) {
    int shown = Math.min(NAMED, logins.size());
    return String.join(", ", logins.subList(0, shown))
        + (shown < logins.size() ? " (+" + (logins.size() - shown) + ")" : "");
  }
}
