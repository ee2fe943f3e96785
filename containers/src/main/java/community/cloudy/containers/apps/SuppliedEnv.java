package community.cloudy.containers.apps;

import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.stacks.StackHooks;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The part of a stack's {@code .env} that the node writes. A variable set outside of it wins. */
final class SuppliedEnv {
  private static final String BEGIN = StackHooks.SUPPLIED;
  private static final String END = StackHooks.SUPPLIED_END;
  private static final Pattern BLOCK = StackHooks.SUPPLIED_PART;

  private SuppliedEnv() {}

  /** Returns the text without the node's part. */
  static String without(String env) {
    return BLOCK.matcher(env).replaceAll("");
  }

  /** Returns the node's variables that a person has set. */
  static Map<String, String> overrides(String env) {
    Map<String, String> own = new TreeMap<>(EnvFile.read(without(env)));
    own.keySet().removeIf(name -> !Need.isVariable(name));
    return own;
  }

  /** Returns the text with these values in the node's part; the same text if it has them. */
  static String with(String env, Map<String, String> values) {
    Map<String, String> supplied = new TreeMap<>(values);
    supplied.keySet().removeAll(overrides(env).keySet());
    String rest = EnvFile.with(without(env), Map.of());
    String next = supplied.isEmpty() ? rest : EnvFile.with(rest + BEGIN, supplied) + END + "\n";
    return EnvFile.read(next).equals(EnvFile.read(env)) ? env : next;
  }

  /** Returns what a rewritten file with these fields keeps: the overrides, and the node's part. */
  static String carriedOver(String env, Set<String> fields) {
    Map<String, String> own = overrides(env);
    own.keySet().removeAll(fields);
    return EnvFile.only(without(env), own.keySet())
        + BLOCK.matcher(env).results().map(MatchResult::group).collect(Collectors.joining());
  }
}
