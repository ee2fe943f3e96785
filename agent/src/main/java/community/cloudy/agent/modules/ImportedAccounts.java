package community.cloudy.agent.modules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.auth.AccountExport;
import community.cloudy.auth.AccountNames;
import community.cloudy.auth.AccountService;
import community.cloudy.auth.Factors;
import community.cloudy.auth.LocalUsers;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.base.Mappers;
import community.cloudy.base.SafeFile;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.carry.PortableAccounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Runs a second, separate login on the accounts that another node has exported. Thread-safe. */
final class ImportedAccounts implements PortableAccounts.Imported {
  private static final ObjectMapper JSON = Mappers.LENIENT;
  private static final People NOBODY = (name, password, from) -> new People.Refused();

  private final HostPeople host;
  private final Path folder;
  private Optional<HostPeople> open = Optional.empty();
  private AccountExport current =
      new AccountExport(List.of(), List.of(), List.of(), List.of(), List.of());
  private List<People.Visitor> accounts = List.of();
  private String testLogin = "";

  ImportedAccounts(HostPeople host, Path folder) {
    this.host = host;
    this.folder = folder;
  }

  static String text(AccountExport export) {
    return JSON.valueToTree(export).toString();
  }

  @Override
  public synchronized void replace(String exported) throws IOException {
    close();
    try {
      AccountExport next = JSON.readValue(exported, AccountExport.class);
      SafeFile.createFolder(folder);
      next.write(folder);
      HostPeople now = new HostPeople(host.people().openImported(folder), Optional.empty());
      current.changedIn(next).forEach(now.people().accounts()::logOut);
      accounts = now.localAccounts();
      current = next;
      open = Optional.of(now);
    } catch (JsonProcessingException e) {
      // The parser's own message may quote a secret.
      throw new IOException("they are malformed", e);
    } catch (RuntimeException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public synchronized People people() {
    return open.isPresent() ? open.get() : NOBODY;
  }

  @Override
  public synchronized List<People.Visitor> accounts() {
    return accounts;
  }

  @Override
  public synchronized Map<String, String> mailboxes() {
    return open.map(it -> it.people().accounts())
        .map(it -> it.profiles().mailboxes(it.list()))
        .orElse(Map.of());
  }

  @Override
  public synchronized boolean has(String typed) {
    return open.map(it -> it.people().accounts())
        .flatMap(
            it ->
                it.names()
                    .owner(
                        isInHostsDirectory(typed)
                            ? AccountNames.fold(typed)
                            : it.localLogin(typed)))
        .isPresent();
  }

  @Override
  public synchronized List<String> passkeyOnly() {
    return accounts.stream()
        .map(People.Visitor::login)
        .filter(
            login -> {
              List<Factors.Factor> all = open.orElseThrow().people().rules().factors().of(login);
              return !all.isEmpty()
                  && all.stream().allMatch(it -> it.kind() == Factors.Kind.PASSKEY);
            })
        .toList();
  }

  @Override
  public synchronized String testAccount(String password) {
    AccountService service = open.orElseThrow().people().accounts();
    testLogin =
        (testLogin.isEmpty()
                ? service.add(
                    "test-" + UUID.randomUUID().toString().substring(0, 13),
                    Role.GUEST,
                    Secret.of(password))
                : service.passwd(testLogin, Secret.of(password)))
            .login();
    return testLogin;
  }

  @Override
  public synchronized void close() {
    open.ifPresent(
        it -> {
          it.people().accounts().logOut(testLogin);
          it.people().close();
        });
    open = Optional.empty();
    accounts = List.of();
    testLogin = "";
  }

  /** Another spelling of an imported login must not hide an LDAP account of just that name. */
  private boolean isInHostsDirectory(String typed) {
    return !LocalUsers.isName(AccountNames.fold(typed))
        && host.people().accounts().names().inDirectory(typed).isPresent();
  }
}
