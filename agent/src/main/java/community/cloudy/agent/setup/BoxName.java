package community.cloudy.agent.setup;

import community.cloudy.agent.community.Community;
import community.cloudy.base.Printable;
import community.cloudy.settings.Identifiers;
import java.util.Map;
import java.util.Optional;

/**
 * What an owner calls a box.
 *
 * @param node its name in addresses: {@code cal-joan} for "Cal Joan"
 * @param title as it was typed; empty if that is the name
 */
public record BoxName(String node, String title) {
  /** The key of the title in the configuration. */
  public static final String TITLE_KEY = "gossip.tags." + Community.TITLE;

  private static final int MAX_TITLE = 40;

  /** Reads what was typed; empty if no node's name can be made of it. */
  public static Optional<BoxName> of(String typed) {
    String text = typed.strip();
    BoxName name =
        text.matches("[A-Za-z0-9][A-Za-z0-9._-]*")
            ? new BoxName(text, "")
            : new BoxName(
                Identifiers.of(text, MAX_TITLE), Printable.cut(Printable.of(text), MAX_TITLE));
    return Optional.of(name)
        .filter(it -> !it.node.isEmpty() && Trial.problems(Map.of("node.name", it.node)).isEmpty());
  }
}
