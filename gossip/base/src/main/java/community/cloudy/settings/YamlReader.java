package community.cloudy.settings;

import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads settings. No anchors, aliases, tags or second documents: they need none of them. */
public final class YamlReader {
  private static final YamlTree.Bounds BOUNDS =
      new YamlTree.Bounds(16, Integer.MAX_VALUE, false, true);
  private static final char NO_BREAK = '\u00a0';

  /** Ends the reading: what follows would be misread. */
  private static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private YamlReader() {}

  /**
   * Reads one document; empty if there is none or it cannot be read, which is then among {@code
   * problems}.
   *
   * @param source a file, or an option that begins with {@code --}, in which lines mean nothing
   * @param text as long as the caller allows
   */
  public static Optional<Yaml> read(String source, String text, Problems problems) {
    // Text from web pages brings blanks that YAML takes for letters.
    String plain = text.replace(NO_BREAK, ' ');
    try {
      return YamlTree.read(
          source,
          plain,
          BOUNDS,
          fault -> {
            problems.add(fault.origin(), words(fault));
            if (fault.kind() != YamlTree.Kind.KEY_TWICE
                && fault.kind() != YamlTree.Kind.KEY_NOT_SINGLE) {
              throw new Refusal();
            }
          });
    } catch (Refusal e) {
      return Optional.empty();
    } catch (YamlEngineException e) {
      Problem problem = YamlTree.explained(source, plain, e);
      problems.add(problem.origin(), "not YAML: " + problem.message() + ".");
      return Optional.empty();
    }
  }

  private static String words(YamlTree.Fault fault) {
    return switch (fault.kind()) {
      case SECOND_DOCUMENT -> "a second document. Keep one document in a file.";
      case ANCHOR -> "an anchor. Write the value out instead.";
      case ALIAS -> "an alias. Write the value out; put a text that begins with * in quotes.";
      case TAG -> "a tag, " + fault.what() + ". Leave it out.";
      case TOO_DEEP, TOO_MANY, UNFOLDS -> "nested more than " + BOUNDS.depth() + " levels deep.";
      case KEY_NOT_SINGLE -> "a key must be a single value, not " + fault.what() + ".";
      case KEY_TWICE ->
          "key " + fault.what() + " is set twice, first at " + fault.first() + ". Keep one.";
    };
  }
}
