package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException.Code;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * People's display names and mail addresses, by login. Nothing identifies anybody by them, because
 * people choose them. Thread-safe; reading never blocks.
 */
public final class Profiles {
  private static final Logger log = LoggerFactory.getLogger(Profiles.class);
  private static final Pattern MAIL =
      Pattern.compile("[A-Za-z0-9._+'=-]{1,64}@(?=.{1,189}$)[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+");
  private static final Pattern NAME = Pattern.compile("[^<>{}]{0," + Person.MAX_DISPLAY + "}");

  private final LineFile file;
  private volatile Map<String, Profile> byLogin;

  /**
   * What is known of somebody; each part may be empty.
   *
   * @param mail as they or an admin typed it; nobody has verified it
   * @param ldapMail of their LDAP entry, as last seen
   */
  public record Profile(String display, String mail, String ldapMail) {
    static final Profile NONE = new Profile("", "", "");

    /** Returns where their mail goes; empty if nowhere. */
    public String mailbox() {
      return Stream.of(mail, ldapMail).filter(MAIL.asMatchPredicate()).findFirst().orElse("");
    }
  }

  Profiles(Path path) {
    file = new LineFile(path, Message.of("part-profiles"), "Cloudy: login:name:mail:ldap-mail", 4);
    Map<String, Profile> read = new TreeMap<>();
    file.read()
        .forEach(row -> read.put(row.get(0), new Profile(row.get(1), row.get(2), row.get(3))));
    byLogin = read;
  }

  /** Returns that of a login, which is empty if nothing is known. */
  public Profile of(String login) {
    return byLogin.getOrDefault(login, Profile.NONE);
  }

  /** Returns the name to show for somebody. */
  public String display(Person person) {
    // The others may be Unix users, who are not the account of that name.
    boolean isAccount =
        person.means() != Person.Means.SOCKET && person.means() != Person.Means.TOKEN;
    String own = isAccount ? of(person.login()).display() : "";
    return own.isEmpty() ? person.display() : own;
  }

  /** Throws {@link AuthException} unless both are empty or well-formed. */
  public static void check(String display, String mail) {
    if (!isName(display.strip())) {
      throw new AuthException(Code.INVALID, Message.of("profile-name-form", Person.MAX_DISPLAY));
    } else if (!mail.isBlank() && !MAIL.matcher(mail.strip()).matches()) {
      throw new AuthException(Code.INVALID, Message.of("profile-mail-form"));
    }
  }

  private static boolean isName(String text) {
    return NAME.matcher(text).matches() && Printable.isPlain(text);
  }

  /** Changes the parts that are given; an empty text removes one. */
  public synchronized void change(
      Account account, Optional<String> display, Optional<String> mail) {
    if (!account.isLocal()
        && display.filter(it -> !it.equals(of(account.login()).display())).isPresent()) {
      throw new AuthException(Code.CONFLICT, Message.of("profile-name-from-ldap", account.login()));
    }
    check(display.orElse(""), mail.orElse(""));
    Profile old = of(account.login());
    put(
        account.login(),
        new Profile(
            display.orElse(old.display()).strip(),
            mail.orElse(old.mail()).strip(),
            old.ldapMail()));
  }

  /** Keeps what a new local user typed. They have their account also if that fails. */
  public void begin(String login, String display, String mail) {
    String name = display.strip();
    putIfPossible(
        login, new Profile(isName(name) && !name.equals(login) ? name : "", mail.strip(), ""));
  }

  synchronized void fromLdap(String login, String display, String mail) {
    putIfPossible(
        login, new Profile(display, of(login).mail(), MAIL.matcher(mail).matches() ? mail : ""));
  }

  void forget(String login) {
    putIfPossible(login, Profile.NONE);
  }

  private void putIfPossible(String login, Profile profile) {
    try {
      put(login, profile);
    } catch (AuthException e) {
      log.warn("Could not store a profile login={} reason={}", login, e.getMessage());
    }
  }

  private synchronized void put(String login, Profile profile) {
    if (!profile.equals(of(login))) {
      Map<String, Profile> next = new TreeMap<>(byLogin);
      next.put(login, profile);
      next.remove(login, Profile.NONE);
      file.write(next.entrySet().stream().map(it -> row(it.getKey(), it.getValue())).toList());
      byLogin = next;
    }
  }

  private static List<String> row(String login, Profile profile) {
    return List.of(login, profile.display(), profile.mail(), profile.ldapMail());
  }

  List<List<String>> export(List<Account> accounts, Set<String> ids) {
    return accounts.stream()
        .filter(it -> it.state() == Account.State.ACTIVE && ids.contains(it.sharedId()))
        .map(it -> row(it.login(), of(it.login())))
        .toList();
  }

  /** Returns where mail goes, by login; empty for those who have no address or are shut out. */
  public Map<String, String> mailboxes(List<Account> accounts) {
    Map<String, String> all = new TreeMap<>();
    // A standby has the profiles of LDAP users without their accounts.
    byLogin.forEach((login, profile) -> all.put(login, profile.mailbox()));
    for (Account account : accounts) {
      String mailbox = account.state() == Account.State.ACTIVE ? of(account.login()).mailbox() : "";
      account.names().forEach(name -> all.put(name, mailbox));
    }
    return all;
  }
}
