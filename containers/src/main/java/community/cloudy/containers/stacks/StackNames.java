package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.util.Collection;
import java.util.regex.Pattern;

/**
 * The names stacks may have. An underscore ends the name where Compose puts it before others, so
 * only an adopted project keeps one, and only if that confuses it with no other stack.
 */
public final class StackNames {
  /** Stands for every stack where folders are allowed; no stack can be called so. */
  public static final String ALL = "_all";

  /** The form of any stack's name, as a regular expression. */
  public static final String FORM = "[a-z0-9][a-z0-9_-]{0,39}";

  private static final Pattern NAME = Pattern.compile(FORM);

  private StackNames() {}

  public static boolean isOne(String name) {
    return NAME.matcher(name).matches();
  }

  /** Checks the name of a stack that is neither adopted nor restored. */
  static void checkNew(String name) {
    if (name.contains("_") || !isOne(name)) {
      throw new StackException(Code.INVALID, Message.of("stack-name-form"));
    }
  }

  /** Refuses a name whose volumes, networks or sites could be those of one of {@code others}. */
  static void checkApart(String name, Collection<String> others) {
    for (String other : others) {
      if (name.startsWith(other + "_")
          || other.startsWith(name + "_")
          || (!other.equals(name) && other.replace('_', '-').equals(name.replace('_', '-')))) {
        throw new StackException(Code.CONFLICT, Message.of("stack-name-overlaps", name, other));
      }
    }
  }

  public static void check(String name) {
    if (!isOne(name)) {
      throw new StackException(Code.INVALID, Message.of("stack-name-form"));
    }
  }
}
