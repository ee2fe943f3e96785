package community.cloudy.containers.backup;

import java.util.List;

/**
 * What a restore did not bring back.
 *
 * @param kept host folders and external volumes that have files, and were left as they are
 * @param leftOut places that the backup never held
 */
public record Restored(List<String> kept, List<Manifest.LeftOut> leftOut) {
  /** Copies the lists. */
  public Restored {
    kept = List.copyOf(kept);
    leftOut = List.copyOf(leftOut);
  }
}
