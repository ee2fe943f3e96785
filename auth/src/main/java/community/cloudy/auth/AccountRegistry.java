package community.cloudy.auth;

import community.cloudy.auth.AccountMarks.Mark;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Every account that this node has ever had, in a private file of one line each. Removed accounts
 * stay, so that their names are never given out again. {@link LocalUsers} decides the state and the
 * role of local accounts. The line without a login holds the node's salt, the directory's id and
 * the {@link AccountMarks}.
 *
 * <p>Thread-safe. Reads take no lock; hold this object's lock from choosing a name to storing it.
 */
final class AccountRegistry {
  private static final Logger log = LoggerFactory.getLogger(AccountRegistry.class);
  private static final String HEADER =
      "Cloudy: login:id:origin:state:role:created:typed:aliases:uuids:visible"
          + ", and for LDAP :parent:groups:hidden:password-stamp:expires:confirmed:granted";
  private static final int FIELDS = 10;
  private static final int MAX_STEM = 27;
  private static final int MAX_BYTES = 32 << 20;

  private final LineFile file;
  private final LocalUsers users;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Account> byName = new ConcurrentHashMap<>();

  /** The logins that have or had each UUID and each typed name. */
  private final Map<String, Set<String>> ldapIndex = new ConcurrentHashMap<>();

  private final AccountMarks marks = new AccountMarks();
  private List<String> savedMarks;
  private volatile String salt = newId();
  private String directoryAddress = "";
  private String directoryId = "";
  private boolean unsaved;

  AccountRegistry(Path path, LocalUsers users) {
    this.users = users;
    file = fileAt(path);
    file.read().forEach(this::read);
    unsaved = !file.exists();
    savedMarks = marks.fields();
    addLocalUsers();
  }

  private static LineFile fileAt(Path path) {
    return new LineFile(path, Message.of("part-accounts"), HEADER, FIELDS, 7, MAX_BYTES);
  }

  static List<Account> affectedBy(String settings, Path path) {
    LineFile file = fileAt(path);
    AccountMarks marks = new AccountMarks();
    List<List<String>> lines = file.read();
    lines.stream().filter(it -> it.get(0).isEmpty()).forEach(it -> marks.read(it.subList(4, 10)));
    if (marks.settings().isEmpty() || marks.settings().equals(settings)) {
      return List.of();
    }
    return lines.stream()
        .filter(it -> !it.get(0).isEmpty())
        .map(it -> parse(file, it))
        .filter(
            it ->
                !it.isLocal()
                    && it.state() == Account.State.ACTIVE
                    && !marks.has(it.login(), Mark.EXCLUDED)
                    && !marks.has(it.login(), Mark.NO_ROLE))
        .toList();
  }

  AccountMarks marks() {
    return marks;
  }

  boolean isStored() {
    return file.exists();
  }

  private void read(List<String> fields) {
    if (fields.get(0).isEmpty()) {
      salt = fields.get(1);
      directoryAddress = fields.get(2);
      directoryId = fields.get(3);
      marks.read(fields.subList(4, 10));
      return;
    }
    put(parse(file, fields));
  }

  private static Account parse(LineFile file, List<String> fields) {
    // Local accounts have no more, because standby nodes of the last release read them.
    boolean isLong = fields.size() > FIELDS;
    try {
      return new Account(
          fields.get(0),
          fields.get(1),
          Account.Origin.valueOf(fields.get(2)),
          Account.State.valueOf(fields.get(3)),
          file.role(fields.get(4)),
          file.time(fields.get(5)),
          fields.get(6),
          fields.get(7).lines().collect(Collectors.toSet()),
          new LinkedHashSet<>(fields.get(8).lines().toList()),
          Boolean.parseBoolean(fields.get(9)),
          isLong
              ? new DirectoryState(
                  fields.get(10),
                  fields.get(11).lines().collect(Collectors.toSet()),
                  fields.get(12).lines().collect(Collectors.toSet()),
                  fields.get(13),
                  file.timeIfAny(fields.get(14)))
              : DirectoryState.NONE,
          isLong ? file.time(fields.get(15)) : Instant.EPOCH,
          isLong && !fields.get(16).isEmpty()
              ? Optional.of(file.role(fields.get(16)))
              : Optional.empty());
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw file.damaged(Message.of("account-line-incomplete", fields.get(0)));
    }
  }

  private static List<String> fields(Account account) {
    DirectoryState said = account.directory();
    List<String> all =
        List.of(
            account.login(),
            account.id(),
            account.origin().name(),
            account.stored().state().name(),
            account.role().word(),
            LineFile.text(account.created()),
            account.typed(),
            String.join("\n", new TreeSet<>(account.aliases())),
            String.join("\n", account.uuids()),
            Boolean.toString(account.visible()),
            said.parent(),
            String.join("\n", new TreeSet<>(said.groups())),
            String.join("\n", new TreeSet<>(said.hiddenGroups())),
            said.passwordStamp(),
            said.expires().map(LineFile::text).orElse(""),
            LineFile.text(account.confirmed()),
            account.granted().map(Role::word).orElse(""));
    return account.isLocal() ? all.subList(0, FIELDS) : all;
  }

  /** Registers users who were made elsewhere: by an earlier release, or as the first admin. */
  private synchronized void addLocalUsers() {
    for (LocalUsers.LocalUser user : users.list()) {
      if (!byName.containsKey(user.name())) {
        put(draft(user.name(), user.name(), Account.Origin.LOCAL, user.role(), user.created()));
      }
    }
  }

  /** Returns the account that has or had {@code name} as its login or as an alias. */
  Optional<Account> owner(String name) {
    if (!byName.containsKey(name) && users.user(name).isPresent()) {
      addLocalUsers();
      saveIfPossible();
    }
    return Optional.ofNullable(byName.get(name)).map(this::current);
  }

  /** Returns all accounts, in no order. */
  Stream<Account> all() {
    return byName.entrySet().stream()
        .filter(entry -> entry.getKey().equals(entry.getValue().login()))
        .map(entry -> current(entry.getValue()));
  }

  /** Returns the accounts of an entry; only earlier releases made more than one. */
  List<Account> accountsOf(LdapEntry entry) {
    return indexed(Stream.concat(entry.uuids().stream(), entry.names().stream()))
        .filter(entry::belongsTo)
        .toList();
  }

  /** Returns the LDAP accounts, removed ones too, whose owners type one of these names. */
  List<Account> loggingInAs(Set<String> names) {
    return indexed(names.stream()).filter(it -> names.contains(it.typed())).toList();
  }

  private Stream<Account> indexed(Stream<String> keys) {
    return keys.flatMap(it -> ldapIndex.getOrDefault(it, Set.of()).stream())
        .flatMap(it -> owner(it).stream())
        .distinct();
  }

  private Account current(Account account) {
    if (!account.isLocal()) {
      if (account.state() == Account.State.ACTIVE && marks.has(account.login(), Mark.WAITING)) {
        return account.with(Account.State.WAITING, account.role());
      }
      return account.state() == Account.State.ACTIVE && marks.has(account.login(), Mark.EXCLUDED)
          ? account.with(Account.State.EXCLUDED, account.role())
          : account;
    }
    return users
        .user(account.login())
        .map(
            user ->
                account.with(
                    user.locked() ? Account.State.LOCKED : Account.State.ACTIVE, user.role()))
        .orElseGet(() -> account.with(Account.State.REMOVED, account.role()));
  }

  /** Returns the local user who logs in by typing {@code name}. */
  Optional<Account> local(String name) {
    Predicate<Account> isUser = account -> account.isLocal() && account.exists();
    return owner(name)
        .filter(isUser)
        .or(() -> all().filter(account -> account.typed().equals(name)).filter(isUser).findFirst());
  }

  /** Tells whether no new account may have that login. */
  boolean isTaken(String name) {
    // The mail address that apps are told has dots for blanks.
    return UnixUsers.isAdmin(name)
        || Stream.of(name, name.replace(' ', '.'), name.replace('.', ' '))
            .anyMatch(same -> owner(same).isPresent());
  }

  /** Returns {@code wanted}, with a number if it is taken. */
  String freeLogin(String wanted) {
    String login = wanted;
    for (int number = 2; isTaken(login); number++) {
      login = Printable.cut(wanted, MAX_STEM) + "-" + number;
    }
    return login;
  }

  /** Returns an active account with a new id, which is not stored yet. */
  Account draft(String login, String typed, Account.Origin origin, Role role, Instant created) {
    return new Account(
        login,
        newId(),
        origin,
        Account.State.ACTIVE,
        role,
        created.truncatedTo(ChronoUnit.SECONDS),
        typed,
        Set.of(),
        Set.of(),
        false,
        DirectoryState.NONE,
        Instant.EPOCH,
        Optional.empty());
  }

  Instant now() {
    return users.clock().instant();
  }

  private String newId() {
    return HexFormat.of().formatHex(Opaque.key(random), 0, 12);
  }

  /** Returns an id for whoever has, or first gets, that name at this node. */
  String idOfName(String name) {
    return Account.idOf(salt + name);
  }

  /** Stores an account in memory. It replaces any account whose names it has. */
  synchronized void put(Account changed) {
    Account account = changed.stored();
    unsaved |= !account.equals(byName.get(account.login()));
    account.names().forEach(name -> byName.put(name, account));
    if (!account.isLocal()) {
      Stream.concat(account.uuids().stream(), Stream.of(account.typed()))
          .forEach(
              key ->
                  ldapIndex
                      .computeIfAbsent(key, any -> new CopyOnWriteArraySet<>())
                      .add(account.login()));
    }
  }

  synchronized Optional<String> directoryId(String address) {
    return Optional.of(directoryId).filter(id -> address.equals(directoryAddress));
  }

  synchronized void setDirectoryId(String address, String id) {
    unsaved |= !directoryId(address).equals(Optional.of(id));
    directoryAddress = address;
    directoryId = id;
  }

  /** Returns the lines of these accounts for another node, which is told who are friends. */
  List<List<String>> export(List<Account> accounts) {
    AccountMarks sent = new AccountMarks();
    accounts.forEach(it -> sent.set(it.login(), Mark.FRIEND, marks.has(it.login(), Mark.FRIEND)));
    // The salt itself stays here.
    List<String> head = head(List.of(idOfName(""), "", ""), sent.fields());
    return Stream.concat(Stream.of(head), accounts.stream().map(AccountRegistry::fields)).toList();
  }

  private static List<String> head(List<String> ids, List<String> marked) {
    return Stream.of(List.of(""), ids, marked).flatMap(List::stream).toList();
  }

  /** Writes what has changed, or throws {@link AuthException}. */
  synchronized void save() {
    List<String> marked = marks.fields();
    if (unsaved || !marked.equals(savedMarks)) {
      List<String> head = head(List.of(salt, directoryAddress, directoryId), marked);
      file.write(
          Stream.concat(
                  Stream.of(head),
                  all().sorted(Comparator.comparing(Account::login)).map(AccountRegistry::fields))
              .toList());
      unsaved = false;
      savedMarks = marked;
    }
  }

  /** A full disk keeps nobody out: the next call tries again. */
  void saveIfPossible() {
    try {
      save();
    } catch (AuthException e) {
      log.warn("Accounts are not saved yet reason={}", e.getMessage());
    }
  }
}
