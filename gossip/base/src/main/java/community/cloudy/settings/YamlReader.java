package community.cloudy.settings;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Builds a {@link Yaml} tree from the parser's events, so that depth is bounded before anything
 * recurses. No anchors, aliases, tags or second documents: settings need none of them.
 */
public final class YamlReader {
  private static final int MAX_DEPTH = 16;
  private static final char NO_BREAK = '\u00a0';

  private final String source;
  private final Iterator<Event> events;
  private final Problems problems;

  /** Ends the reading: what follows would be misread. */
  private static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final transient Origin origin;
    private final String reason;

    Refusal(Origin origin, String reason) {
      super(reason);
      this.origin = origin;
      this.reason = reason;
    }
  }

  private YamlReader(String source, Iterator<Event> events, Problems problems) {
    this.source = source;
    this.events = events;
    this.problems = problems;
  }

  /**
   * Reads one document; empty if there is none or it cannot be read, which is then among {@code
   * problems}.
   *
   * @param source a file, or an option that begins with {@code --}, in which lines mean nothing
   * @param text as long as the caller allows
   */
  public static Optional<Yaml> read(String source, String text, Problems problems) {
    LoadSettings settings =
        LoadSettings.builder().setLabel(source).setCodePointLimit(text.length() + 1).build();
    // Text from web pages brings blanks that YAML takes for letters.
    String plain = text.replace(NO_BREAK, ' ');
    try {
      Iterator<Event> events = new Parse(settings).parseString(plain).iterator();
      return new YamlReader(source, events, problems).document();
    } catch (Refusal e) {
      problems.add(e.origin, e.reason);
    } catch (MarkedYamlEngineException e) {
      Origin origin = e.getProblemMark().map(mark -> at(source, mark)).orElse(Origin.whole(source));
      Slip.of(e, plain)
          .ifPresentOrElse(
              slip ->
                  problems.add(
                      at(source, slip.line(), slip.column()), "not YAML: " + slip.words() + "."),
              () -> problems.add(origin, reason(e)));
    } catch (YamlEngineException e) {
      problems.add(Origin.whole(source), "not YAML: " + e.getMessage() + ".");
    }
    return Optional.empty();
  }

  /** Says what people can do about the usual slips, of which the parser tells only what it saw. */
  private static String reason(MarkedYamlEngineException failure) {
    Optional<Mark> mark = failure.getProblemMark();
    int at = mark.map(Mark::getPointer).orElse(0);
    int[] text = mark.map(Mark::getBuffer).orElse(new int[0]);
    int before = at > 0 && at <= text.length ? text[at - 1] : ' ';
    int here = at >= 0 && at < text.length ? text[at] : ' ';
    if (here == '\t') {
      return "not YAML: a tab. Use blanks.";
    } else if ("*&".indexOf(before) >= 0) {
      return quotes(before);
    } else if ("@`%".indexOf(here) >= 0) {
      return quotes(here);
    }
    return "not YAML: " + failure.getProblem() + ".";
  }

  private static String quotes(int first) {
    return "not YAML: a text that begins with " + Character.toString(first) + " must be in quotes.";
  }

  private Optional<Yaml> document() {
    Optional<Yaml> root = Optional.empty();
    while (events.hasNext()) {
      Event event = events.next();
      if (event instanceof NodeEvent node) {
        root = Optional.of(value(node, 1));
      } else if (event instanceof DocumentStartEvent && root.isPresent()) {
        throw new Refusal(at(event), "a second document. Keep one document in a file.");
      }
    }
    return root;
  }

  private Yaml value(Event event, int depth) {
    if (event instanceof AliasEvent) {
      throw new Refusal(
          at(event), "an alias. Write the value out; put a text that begins with * in quotes.");
    }
    if (event instanceof NodeEvent node && node.getAnchor().isPresent()) {
      throw new Refusal(at(event), "an anchor. Write the value out instead.");
    }
    if (depth > MAX_DEPTH) {
      throw new Refusal(at(event), "nested more than " + MAX_DEPTH + " levels deep.");
    }
    if (event instanceof ScalarEvent scalar) {
      refuseTag(event, scalar.getTag());
      return new Yaml.Scalar(at(event), scalar.getValue(), scalar.isPlain());
    }
    if (event instanceof SequenceStartEvent sequence) {
      refuseTag(event, sequence.getTag());
      return items(at(event), depth);
    }
    if (event instanceof MappingStartEvent mapping) {
      refuseTag(event, mapping.getTag());
      return fields(at(event), depth);
    }
    throw new IllegalStateException("event " + event);
  }

  private void refuseTag(Event event, Optional<String> tag) {
    if (tag.isPresent()) {
      throw new Refusal(at(event), "a tag, " + tag.get() + ". Leave it out.");
    }
  }

  private Yaml items(Origin origin, int depth) {
    List<Yaml> items = new ArrayList<>();
    for (Event e = events.next(); !(e instanceof SequenceEndEvent); e = events.next()) {
      items.add(value(e, depth + 1));
    }
    return new Yaml.Items(origin, items);
  }

  private Yaml fields(Origin origin, int depth) {
    Map<String, Yaml.Field> fields = new LinkedHashMap<>();
    for (Event e = events.next(); !(e instanceof MappingEndEvent); e = events.next()) {
      Yaml key = value(e, depth + 1);
      Yaml value = value(events.next(), depth + 1);
      if (!(key instanceof Yaml.Scalar name)) {
        problems.add(key.origin(), "a key must be a single value, not " + key.kind() + ".");
        continue;
      }
      Yaml.Field before = fields.putIfAbsent(name.text(), new Yaml.Field(key.origin(), value));
      if (before != null) {
        problems.add(
            key.origin(),
            "key " + name.text() + " is set twice, first at " + before.key() + ". Keep one.");
      }
    }
    return new Yaml.Fields(origin, fields);
  }

  private Origin at(Event event) {
    return event.getStartMark().map(mark -> at(source, mark)).orElse(Origin.whole(source));
  }

  private static Origin at(String source, Mark mark) {
    return at(source, mark.getLine(), mark.getColumn());
  }

  private static Origin at(String source, int line, int column) {
    return source.startsWith("--")
        ? Origin.whole(source)
        : new Origin(source, line + 1, column + 1);
  }
}
