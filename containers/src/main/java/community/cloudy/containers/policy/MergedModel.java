package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import java.util.List;
import java.util.Optional;

/**
 * The Compose files that a person wrote, merged into one model that knows where each value is from.
 *
 * @param model its lines are {@link #position positions}
 * @param files those it was merged from, relative to the stack's folder
 */
public record MergedModel(Yaml.Fields model, List<String> files) {
  /** More than any file has lines. */
  private static final int LINES = YamlReader.MAX_LENGTH * 2;

  /** A line of a file; an empty name for none. */
  public record Place(String file, int line) {}

  /** Copies the list. */
  public MergedModel {
    files = List.copyOf(files);
  }

  /** Returns a line of the file with that index as one number, which survives any merge. */
  public static int position(int file, int line) {
    return file * LINES + line;
  }

  /** Returns the file and line of a {@link #position}. */
  public Place place(int position) {
    return new Place(files.isEmpty() ? "" : files.get(position / LINES), position % LINES);
  }

  /** Returns a refusal of what stands at a {@link #position}. */
  public Refusal refusal(int position, Message reason, Message remedy) {
    Place place = place(position);
    return new Refusal("", place.file(), place.line(), reason, remedy);
  }

  /** Returns the same files with a changed model. */
  public MergedModel with(Yaml.Fields changed) {
    return new MergedModel(changed, files);
  }

  /** Returns where {@code key} of the resolved model was written, or the nearest key above it. */
  Place find(Key key) {
    Yaml.Field at = new Yaml.Field(0, model);
    for (String part : key.parts()) {
      Optional<Yaml.Field> next = step(at.value(), part);
      if (next.isEmpty()) {
        break;
      }
      at = next.get();
    }
    return place(at.line());
  }

  private static Optional<Yaml.Field> step(Yaml at, String part) {
    if (at instanceof Yaml.Items list && part.matches("[0-9]{1,5}")) {
      return list.items().stream()
          .skip(Integer.parseInt(part))
          .findFirst()
          .map(item -> new Yaml.Field(item.line(), item));
    }
    return Yaml.asFields(at).map(fields -> fields.fields().get(part));
  }
}
