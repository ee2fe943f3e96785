package community.cloudy.containers;

import java.util.List;

/** Collects what a person would be told afterwards. */
public record Noting(List<String> notes) implements Progress {
  @Override
  public void report(String step, long done, long total) {}

  @Override
  public void note(String sentence) {
    notes.add(sentence);
  }
}
