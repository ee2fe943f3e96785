package community.cloudy.auth;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What is noted about accounts beside their own lines, whose form is fixed because standby nodes of
 * earlier releases read them. It is stored in the first line of {@link AccountRegistry}'s file.
 * Thread-safe.
 */
final class AccountMarks {
  enum Mark {
    /** Has the right to be hosted, whatever its role. */
    TENANT
  }

  private final Set<String> marks = ConcurrentHashMap.newKeySet();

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
  }

  List<String> fields() {
    return List.of(String.join("\n", new TreeSet<>(marks)), "", "", "", "", "");
  }
}
