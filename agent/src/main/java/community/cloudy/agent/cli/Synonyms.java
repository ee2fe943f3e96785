package community.cloudy.agent.cli;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words that people's fingers know from other programs. */
final class Synonyms {
  private static final Set<String> WITH_VALUE =
      Set.of("--api", "--ca", "--token-file", "-o", "--output");

  /** These only look, so they are done. */
  private static final Map<String, String> SAME =
      Map.of("peers", "members", "nodes", "members", "info", "status", "ping", "rtt");

  /** Of these it is not sure what is meant, so that is suggested. */
  private static final Map<String, String> NEAR =
      Stream.of(
              "install add: app install",
              "uninstall remove delete: stack rm",
              "update upgrade: app update",
              "search store: app ls",
              "ls list: ps, services, members or stack ls",
              "health check diagnose: doctor",
              "uptime top: status or stats",
              "log: logs, stack logs or module logs",
              "up down compose deploy: stack up, stack down or stack create",
              "enable disable: module enable or module disable",
              "passwd password: user passwd",
              "save snapshot: backup create",
              "init configure: setup")
          .map(line -> line.split(": ", 2))
          .flatMap(line -> Stream.of(line[0].split(" ", -1)).map(word -> Map.entry(word, line[1])))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private Synonyms() {}

  /** Returns the arguments with the command by its own name. */
  static String[] resolved(String[] args) {
    String[] resolved = args.clone();
    int at = command(args);
    if (at < args.length) {
      resolved[at] = SAME.getOrDefault(args[at], args[at]);
    }
    return resolved;
  }

  /** Returns what to say to who has typed a command of another program. */
  static Optional<String> suggestion(String[] args) {
    int at = command(args);
    return Optional.ofNullable(at < args.length ? NEAR.get(args[at]) : null)
        .map(near -> "There is no command %s. Try cloudy %s.".formatted(args[at], near));
  }

  /** Returns where the command stands, after options that all have. */
  static int command(String[] args) {
    int at = 0;
    while (at < args.length && args[at].startsWith("-")) {
      at += WITH_VALUE.contains(args[at]) ? 2 : 1;
    }
    return at;
  }

  /** Tells whether the first {@code count} words are options that every command takes. */
  static boolean areOptions(String[] args, int count) {
    int at = 0;
    while (at < count && WITH_VALUE.contains(args[at].split("=", 2)[0])) {
      at += WITH_VALUE.contains(args[at]) ? 2 : 1;
    }
    return at == count && count <= args.length;
  }
}
