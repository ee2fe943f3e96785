package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.util.regex.Pattern;

/**
 * The names stacks may have: no underscore, which ends the name where Compose puts it before
 * others.
 */
public final class StackNames {
  /** Stands for every stack where folders are allowed; no stack can be called so. */
  public static final String ALL = "_all";

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");

  private StackNames() {}

  public static boolean isOne(String name) {
    return NAME.matcher(name).matches();
  }

  public static void check(String name) {
    if (!isOne(name)) {
      throw new StackException(Code.INVALID, Message.of("stack-name-form"));
    }
  }
}
