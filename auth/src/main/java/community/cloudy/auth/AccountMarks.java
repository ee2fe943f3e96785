package community.cloudy.auth;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What is noted about accounts beside their own lines. It is stored in the first line of {@link
 * AccountRegistry}'s file. Thread-safe.
 */
final class AccountMarks {
  enum Mark {
    /** Has the right to be hosted, whatever its role. */
    TENANT,
    /** As a guest, is of the household. Guests of earlier releases have neither of these two. */
    FAMILY,
    /** As a guest, is not of the household. */
    FRIEND,
    /** See {@link Account.State#EXCLUDED}. */
    EXCLUDED,
    /** A setting has lowered its role, so what it holds is limited at each use and not for good. */
    LOWERED,
    /** The settings have changed, and the directory has yet to show its new role. */
    ROLE_UNCHECKED,
    /** Is in the directory, and has never been given a role. Its line says guest. */
    NO_ROLE,
    /** Has the login of an earlier account, and no admin has said whether it is the same person. */
    NAMESAKE,
    /** See {@link Account.State#WAITING}. */
    WAITING
  }

  private final Set<String> marks = ConcurrentHashMap.newKeySet();
  private final Map<String, String> admittedUnder = new ConcurrentHashMap<>();
  private volatile String settings = "";
  private volatile String grants = "";

  /**
   * Returns the {@link UserDirectory#settings} that the agent last started with; empty for none.
   */
  String settings() {
    return settings;
  }

  void setSettings(String digest, Set<String> granted) {
    settings = digest;
    grants = String.join("\n", granted);
  }

  /**
   * Tells whether the last start had {@link UserDirectory#grants} of a role that {@code next}
   * lacks. Earlier releases noted none.
   */
  boolean isWithdrawn(Role role, Set<String> next) {
    return grants.lines().anyMatch(it -> it.startsWith(role.word() + " ") && !next.contains(it));
  }

  /** Notes that the directory admits an account under the present settings. */
  void admit(String login) {
    admittedUnder.put(login, settings);
    set(login, Mark.EXCLUDED, false);
  }

  /** Earlier releases did not note it. */
  boolean wasAdmitted(String login) {
    return admittedUnder.containsKey(login);
  }

  boolean wasAdmittedUnderTheseSettings(String login) {
    return settings.equals(admittedUnder.get(login));
  }

  boolean has(String login, Mark mark) {
    return marks.contains(mark + " " + login);
  }

  void set(String login, Mark mark, boolean on) {
    if (on) {
      marks.add(mark + " " + login);
    } else {
      marks.remove(mark + " " + login);
    }
  }

  /** Reads what {@link #fields} returned. */
  void read(List<String> fields) {
    fields.get(0).lines().forEach(marks::add);
    settings = fields.get(1);
    grants = fields.get(3);
    fields
        .get(2)
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> admittedUnder.put(parts[1], parts[0]));
  }

  List<String> fields() {
    List<String> admitted =
        admittedUnder.entrySet().stream()
            .map(it -> it.getValue() + " " + it.getKey())
            .sorted()
            .toList();
    return List.of(
        String.join("\n", new TreeSet<>(marks)),
        settings,
        String.join("\n", admitted),
        grants,
        "",
        "");
  }
}
