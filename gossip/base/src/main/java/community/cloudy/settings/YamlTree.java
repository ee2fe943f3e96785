package community.cloudy.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ParserException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Builds the tree of one YAML document from the parser's events, so that its depth and what aliases
 * unfold to are bounded before anything recurses. Who reads says its bounds, and words its faults.
 */
public final class YamlTree {
  /**
   * What a document may be.
   *
   * @param depth how many levels it may nest
   * @param values how many it may have; an alias counts as all it stands for
   * @param aliases whether it may have anchors and aliases
   * @param directives whether it may say its version or name tags
   */
  public record Bounds(int depth, int values, boolean aliases, boolean directives) {}

  /** What is wrong with one that the parser takes. */
  public enum Kind {
    SECOND_DOCUMENT,
    ANCHOR,
    ALIAS,
    TAG,
    TOO_DEEP,
    TOO_MANY,
    UNFOLDS,
    KEY_NOT_SINGLE,
    KEY_TWICE
  }

  /**
   * A fault.
   *
   * @param what the tag, the alias, the key, or what a key is instead
   * @param first where a key stood before
   */
  public record Fault(Kind kind, Origin origin, String what, Origin first) {}

  /** How many characters all aliases together may stand for. */
  private static final int MAX_UNFOLDED = 1 << 20;

  /** Hears of faults. Only after one of a key can reading go on; after any other it must throw. */
  private final Consumer<Fault> faults;

  private final String source;
  private final String text;
  private final Iterator<Event> events;
  private final Bounds bounds;
  private final Set<String> tags;
  private final Map<String, Yaml> anchors = new HashMap<>();
  private int values;
  private long unfolded;
  private boolean hadComplexKey;

  private YamlTree(
      String source, String text, Bounds bounds, Set<String> tags, Consumer<Fault> faults) {
    LoadSettings settings =
        LoadSettings.builder().setLabel(source).setCodePointLimit(text.length() + 1).build();
    this.tags = tags;
    this.source = source;
    this.text = text;
    this.events = new Parse(settings).parseString(text).iterator();
    this.bounds = bounds;
    this.faults = faults;
  }

  /**
   * Returns the document of a text; empty if it has none.
   *
   * @param source a file, or an option that begins with {@code --}, in which lines mean nothing
   * @param faults must throw, but for a fault of a key: that key is then left out
   * @throws YamlEngineException if it is no YAML
   */
  public static Optional<Yaml> read(
      String source, String text, Bounds bounds, Consumer<Fault> faults) {
    return read(source, text, bounds, Set.of(), faults);
  }

  /** Returns the same, where a value with one of {@code tags} is an object with the tag as key. */
  public static Optional<Yaml> read(
      String source, String text, Bounds bounds, Set<String> tags, Consumer<Fault> faults) {
    return new YamlTree(source, text, bounds, tags, faults).document();
  }

  /** Returns where a text is no YAML, and why: for the usual slips in the words of a person. */
  public static Problem explained(String source, String text, YamlEngineException failure) {
    if (!(failure instanceof MarkedYamlEngineException marked)) {
      return new Problem(Origin.whole(source), String.valueOf(failure.getMessage()));
    }
    return Slip.of(marked, text)
        .map(slip -> new Problem(at(source, slip.line(), slip.column()), slip.words()))
        .orElseGet(() -> new Problem(at(source, marked.getProblemMark()), reason(marked)));
  }

  /** The parser tells only what it saw. */
  private static String reason(MarkedYamlEngineException failure) {
    Optional<Mark> mark = failure.getProblemMark();
    int at = mark.map(Mark::getPointer).orElse(0);
    int[] text = mark.map(Mark::getBuffer).orElse(new int[0]);
    int before = at > 0 && at <= text.length ? text[at - 1] : ' ';
    int here = at >= 0 && at < text.length ? text[at] : ' ';
    if (here == '\t') {
      return "tabs are not allowed; indent with spaces";
    }
    int first = "*&".indexOf(before) >= 0 ? before : here;
    return "*&".indexOf(before) >= 0 || "@`%".indexOf(here) >= 0
        ? "a text that begins with " + Character.toString(first) + " must be in quotes"
        : failure.getProblem();
  }

  private void refuseIf(boolean holds, Kind kind, Event event, String what) {
    if (holds) {
      faults.accept(new Fault(kind, at(event), what, at(event)));
      throw new IllegalStateException("what follows " + kind + " would be misread");
    }
  }

  private Optional<Yaml> document() {
    Optional<Yaml> root = Optional.empty();
    while (events.hasNext()) {
      Event event = events.next();
      if (event instanceof NodeEvent node) {
        root = Optional.of(value(node, 1));
      } else if (event instanceof DocumentStartEvent start) {
        boolean directs = start.getSpecVersion().isPresent() || !start.getTags().isEmpty();
        refuseIf(
            root.isPresent() || (directs && !bounds.directives()), Kind.SECOND_DOCUMENT, event, "");
      }
    }
    return root;
  }

  private Yaml value(Event event, int depth) {
    refuseIf(++values > bounds.values(), Kind.TOO_MANY, event, "");
    refuseIf(depth > bounds.depth(), Kind.TOO_DEEP, event, "");
    if (event instanceof AliasEvent alias) {
      String name = alias.getAlias().getValue();
      refuseIf(!anchors.containsKey(name), Kind.ALIAS, event, name);
      Yaml value = Objects.requireNonNull(anchors.get(name));
      count(value, depth, event);
      return value;
    }
    Optional<String> anchor = ((NodeEvent) event).getAnchor().map(it -> it.getValue());
    refuseIf(anchor.isPresent() && !bounds.aliases(), Kind.ANCHOR, event, "");
    Optional<String> tag =
        event instanceof ScalarEvent scalar
            ? scalar.getTag()
            : ((CollectionStartEvent) event).getTag();
    refuseIf(tag.isPresent() && !tags.contains(tag.get()), Kind.TAG, event, tag.orElse(""));
    Yaml plain =
        event instanceof ScalarEvent scalar
            ? new Yaml.Scalar(at(event), scalar.getValue(), scalar.isPlain())
            : event instanceof SequenceStartEvent
                ? items(at(event), depth)
                : fields(at(event), depth);
    Yaml value =
        tag.<Yaml>map(
                it -> new Yaml.Fields(at(event), Map.of(it, new Yaml.Field(at(event), plain))))
            .orElse(plain);
    anchor.ifPresent(name -> anchors.put(name, value));
    return value;
  }

  /** A few lines could stand for millions of values, or for one long text thousands of times. */
  private void count(Yaml value, int depth, Event alias) {
    unfolded += value instanceof Yaml.Scalar scalar ? scalar.text().length() : 0;
    refuseIf(
        ++values > bounds.values() || depth > bounds.depth() || unfolded > MAX_UNFOLDED,
        Kind.UNFOLDS,
        alias,
        "");
    if (value instanceof Yaml.Items items) {
      items.items().forEach(item -> count(item, depth + 1, alias));
    } else if (value instanceof Yaml.Fields fields) {
      fields
          .fields()
          .forEach(
              (key, field) -> {
                unfolded += key.length();
                count(field.value(), depth + 1, alias);
              });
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
        refuseUnquotedAddress(e.getStartMark());
        faults.accept(new Fault(Kind.KEY_NOT_SINGLE, key.origin(), key.kind(), key.origin()));
        continue;
      }
      Yaml.Field before = fields.putIfAbsent(name.text(), new Yaml.Field(key.origin(), value));
      if (before != null) {
        faults.accept(new Fault(Kind.KEY_TWICE, key.origin(), name.text(), before.key()));
      }
    }
    return new Yaml.Fields(origin, fields);
  }

  /**
   * Within a list in brackets, the parser takes {@code [fd00::1]:80} for a key and its value;
   * elsewhere it fails. Only the first such key is examined, because that reads the whole text.
   */
  private void refuseUnquotedAddress(Optional<Mark> key) {
    if (!hadComplexKey
        && key.flatMap(it -> Slip.unquotedAddress(text.lines().toList(), it.getLine()))
            .isPresent()) {
      throw new ParserException("found a list as a key", key);
    }
    hadComplexKey = true;
  }

  private Origin at(Event event) {
    return at(source, event.getStartMark());
  }

  private static Origin at(String source, Optional<Mark> mark) {
    return mark.map(it -> at(source, it.getLine(), it.getColumn())).orElse(Origin.whole(source));
  }

  private static Origin at(String source, int line, int column) {
    return source.startsWith("--")
        ? Origin.whole(source)
        : new Origin(source, line + 1, column + 1);
  }
}
