package community.cloudy.auth;

import community.cloudy.base.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Some local accounts with what verifies their passwords, second factors and device passwords, for
 * a node that runs an app in this one's place. It holds no session, token or invitation.
 *
 * <p>Each component has the rows of the file of that name.
 */
public record AccountExport(
    List<List<String>> users,
    List<List<String>> accounts,
    List<List<String>> factors,
    List<List<String>> devices,
    List<List<String>> profiles) {
  /** Copies the lists. Failover terms that earlier releases stored have no profiles. */
  public AccountExport {
    users = List.copyOf(users);
    accounts = List.copyOf(accounts);
    factors = List.copyOf(factors);
    devices = List.copyOf(devices);
    profiles = List.copyOf(Objects.requireNonNullElse(profiles, List.of()));
  }

  /** Replaces the files in a folder; they are validated when they are opened. */
  public void write(Path folder) {
    Map.of(
            "users",
            users,
            "accounts",
            accounts,
            "factors",
            factors,
            "devices",
            devices,
            "profiles",
            profiles)
        .forEach(
            (name, rows) ->
                new LineFile(
                        folder.resolve(name), Message.of("part-accounts"), "Cloudy: imported", 0)
                    .write(rows));
  }

  /** Returns the logins that {@code next} lacks, or has with another password or role. */
  public List<String> changedIn(AccountExport next) {
    return users.stream().filter(row -> !next.users.contains(row)).map(row -> row.get(0)).toList();
  }

  /** Shows no secret. */
  @Override
  public String toString() {
    return "AccountExport[" + users.size() + "]";
  }
}
