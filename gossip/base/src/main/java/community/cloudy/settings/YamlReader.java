package community.cloudy.settings;

import community.cloudy.base.Message;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads settings. No anchors, aliases, tags or second documents: they need none of them. */
public final class YamlReader {
  private static final int DEPTH = 16;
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
    return read(source, text, Integer.MAX_VALUE, problems);
  }

  /** Reads the same of a text that somebody else has sent, with at most so many values. */
  public static Optional<Yaml> read(String source, String text, int values, Problems problems) {
    // Text from web pages brings blanks that YAML takes for letters.
    String plain = text.replace(NO_BREAK, ' ');
    try {
      return YamlTree.read(
          source,
          plain,
          new YamlTree.Bounds(DEPTH, values, false, true),
          fault -> {
            problems.add(fault.origin(), words(fault, values));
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

  private static String words(YamlTree.Fault fault, int values) {
    return switch (fault.kind()) {
      case SECOND_DOCUMENT -> "a second document. Keep one document in a file.";
      case ANCHOR -> "an anchor. Write the value out instead.";
      case ALIAS -> "an alias. Write the value out; put a text that begins with * in quotes.";
      case TAG -> "a tag, " + fault.what() + ". Leave it out.";
      case TOO_MANY -> Message.of("yaml-too-many-values", values) + ".";
      case TOO_DEEP, UNFOLDS -> "nested more than " + DEPTH + " levels deep.";
      case KEY_NOT_SINGLE -> "a key must be a single value, not " + fault.what() + ".";
      case KEY_TWICE ->
          "key " + fault.what() + " is set twice, first at " + fault.first() + ". Keep one.";
    };
  }
}
