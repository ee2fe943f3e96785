package community.cloudy.containers.data;

import java.nio.file.Path;
import java.util.Map;

/**
 * What a carrier has beside the data and the node's programs.
 *
 * @param folders of the node, by where the carrier sees them
 * @param variables of its programs
 * @param excluded what they pass over
 */
public record Tools(Map<String, Path> folders, Map<String, String> variables, Exclusions excluded) {
  /** Nothing more. */
  public static final Tools NONE = new Tools(Map.of(), Map.of());

  public Tools(Map<String, Path> folders, Map<String, String> variables) {
    this(folders, variables, Exclusions.NONE);
  }

  /** Copies the maps. */
  public Tools {
    folders = Map.copyOf(folders);
    variables = Map.copyOf(variables);
  }

  public Tools excluding(Exclusions these) {
    return new Tools(folders, variables, these);
  }
}
