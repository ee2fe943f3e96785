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
      Map.of(
          "modules", "module", "peers", "members", "nodes", "members", "info", "status", "ping",
          "rtt");

  /** Of these it is not sure what is meant, so that is suggested. */
  private static final Map<String, String> NEAR =
      Stream.of(
              "install add: app install",
              "uninstall remove delete: app rm",
              "update upgrade: app update",
              "search store: app ls",
              "ls list: apps, ps, services or members",
              "health check diagnose: doctor",
              "uptime top: status or stats",
              "log: logs, app logs or module logs",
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
    if (at + 1 < args.length && args[at].equals("apps") && !args[at + 1].startsWith("-")) {
      resolved[at] = "app";
    }
    return resolved;
  }

  /** Returns what to say to who has typed a command of another program. */
  static Optional<String> suggestion(String[] args) {
    int at = command(args);
    return Optional.ofNullable(at < args.length ? NEAR.get(args[at]) : null)
        .map(near -> "There is no command %s. Try cloudy %s.".formatted(args[at], near));
  }

  /** Tells whether JSON is asked for, also where the words cannot be parsed. */
  static boolean asksForJson(String[] args) {
    int at = command(args);
    // What follows these may be meant for the program in the container.
    boolean runs = at < args.length && Set.of("run", "exec").contains(args[at]);
    return Stream.of(args)
        .limit(runs ? at : args.length)
        .takeWhile(word -> !word.equals("--"))
        .collect(Collectors.joining("\n", "\n", "\n"))
        .matches("(?s).*\n(-o[\n=]?|--output[\n=])(?i:json)\n.*");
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
