package community.cloudy.agent.health;

import community.cloudy.base.Message;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.Subject.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the failure that explains another, by the subjects that each finding needs. */
final class Dependencies {
  private final Map<Subject, Finding> failing = new LinkedHashMap<>();

  Dependencies(Stream<Finding> all) {
    all.filter(Finding::fails).forEach(it -> failing.putIfAbsent(it.subject(), it));
  }

  /** Returns the paths among a message's values. Its wording plays no part. */
  static List<Subject> in(Message message) {
    List<Subject> paths = new ArrayList<>();
    for (Object value : message.values()) {
      if (value instanceof Message inner) {
        paths.addAll(in(inner));
      } else if (!message.code().isEmpty() && value.toString().startsWith("/")) {
        paths.add(Kind.PATH.of(value.toString()));
      }
    }
    return paths;
  }

  boolean fails(Subject subject) {
    return failing.containsKey(subject);
  }

  /** Returns the finding as unknown if something fails that it needs. */
  Finding explain(Finding finding) {
    return finding.needs().stream()
        .filter(any -> finding.isIssue())
        .flatMap(need -> causes(need, finding))
        .filter(cause -> !cause.subject().equals(finding.subject()))
        .findFirst()
        .map(finding::blockedBy)
        .orElse(finding);
  }

  private Stream<Finding> causes(Subject need, Finding finding) {
    if (need.kind() == Kind.PATH) {
      return failing.values().stream().filter(it -> holds(it.subject(), need.name(), finding));
    }
    return Stream.ofNullable(failing.get(need)).filter(any -> finding.fails() || finding.isStale());
  }

  /** Any part may read a state file, and a module does not know which disk its folder is on. */
  private static boolean holds(Subject cause, String path, Finding finding) {
    return !cause.name().isEmpty()
        && switch (cause.kind()) {
          case STATE ->
              finding.subject().kind() != Kind.STATE
                  && (path + "/").contains("/" + cause.name() + "/");
          case DISK ->
              finding.fails()
                  && finding.seen().containsKey("module")
                  && (path + "/").startsWith(cause.name() + "/");
          default -> false;
        };
  }
}
