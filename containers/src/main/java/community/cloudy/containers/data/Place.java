package community.cloudy.containers.data;

import community.cloudy.containers.engine.Mount;
import java.util.Map;
import java.util.Optional;

/**
 * A place where a stack's containers keep data.
 *
 * @param kind what it is
 * @param key what a stack calls it: a volume's name in the Compose file; a folder's path
 * @param source what the engine calls it: a volume's name, or an absolute path of the node
 */
public record Place(Kind kind, String key, String source) {
  /** The key of the folder in which a stack's own files are. */
  public static final String STACK_FOLDER = ".";

  private static final String VOLUME_LABEL = "the volume ";

  /** What a place is. */
  public enum Kind {
    /** A volume, which the engine keeps. */
    VOLUME,
    /** A folder of the node. */
    FOLDER,
    /** A file of the node. Helper containers see it, and backups have it, alone in a folder. */
    FILE
  }

  /** Returns a volume. */
  public static Place volume(String key, String name) {
    return new Place(Kind.VOLUME, key, name);
  }

  /** Returns a folder of the node. */
  public static Place folder(String key, String path) {
    return new Place(Kind.FOLDER, key, path);
  }

  /** Returns a file of the node. */
  public static Place file(String key, String path) {
    return new Place(Kind.FILE, key, path);
  }

  /** Returns a volume's name where somebody chose it, and not Compose or the engine. */
  public Optional<String> chosenName(String stack) {
    boolean made = source.equals(stack + "_" + key) || UnnamedVolumes.isNameless(source);
    return kind != Kind.VOLUME || made ? Optional.empty() : Optional.of(source);
  }

  /** Returns the path or volume name in a text of {@link #toString}, which manifests store. */
  public static String sourceIn(String label) {
    return label.startsWith(VOLUME_LABEL) ? label.substring(VOLUME_LABEL.length()) : label;
  }

  Mount at(String target, boolean readOnly) {
    Mount.Kind mounted = kind == Kind.VOLUME ? Mount.Kind.VOLUME : Mount.Kind.BIND;
    String name = kind == Kind.FILE ? source.substring(source.lastIndexOf('/')) : "";
    return new Mount(mounted, source, target + name, readOnly, Map.of());
  }

  /** Returns it as a person would call it. */
  @Override
  public String toString() {
    return kind == Kind.VOLUME ? VOLUME_LABEL + source : source;
  }
}
