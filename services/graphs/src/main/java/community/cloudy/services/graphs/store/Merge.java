package community.cloudy.services.graphs.store;

import community.cloudy.services.graphs.store.Layout.Archive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Makes one round-robin file of several with the same sources, row by row by their times. */
final class Merge {
  private final Head head;
  private final double[] values;

  /** Begins one in which nothing is known; {@code head} says its layout and its time. */
  Merge(Head head) {
    this.head = head;
    values = new double[first(head.layout().archives().size())];
    Arrays.fill(values, Double.NaN);
  }

  private int first(int archive) {
    return (int) (head.offset(archive) - head.size()) / Double.BYTES;
  }

  /** Takes of a file what is not known yet. */
  Merge add(RrdFile file) throws IOException {
    Layout theirs = file.head().layout();
    if (theirs.sources().size() != head.layout().sources().size()) {
      throw new BadFileException("does not hold " + head.layout().sources().size() + " sources");
    }
    for (int a = 0; a < head.layout().archives().size(); a++) {
      Optional<Integer> nearest = nearest(theirs, head.layout().archives().get(a));
      if (nearest.isPresent()) {
        fill(a, file, nearest.get());
      }
    }
    return this;
  }

  private Optional<Integer> nearest(Layout theirs, Archive wanted) {
    List<Archive> all = theirs.archives();
    long seconds = head.layout().seconds(wanted);
    return IntStream.range(0, all.size())
        .boxed()
        .filter(i -> all.get(i).function() == wanted.function())
        .min(Comparator.comparingLong(i -> Math.abs(theirs.seconds(all.get(i)) - seconds)));
  }

  private void fill(int to, RrdFile file, int from) throws IOException {
    Archive ours = head.layout().archives().get(to);
    Archive theirs = file.head().layout().archives().get(from);
    long step = head.layout().seconds(ours);
    long theirStep = file.head().layout().seconds(theirs);
    int width = head.layout().sources().size();
    int first = first(to);
    double[] known = file.all(from);
    for (int back = 0; back < ours.rows(); back++) {
      long begin = (head.seconds() / step - back - 1) * step;
      long row =
          theirs.rows() - file.head().seconds() / theirStep + Math.floorDiv(begin, theirStep);
      int at = first + Math.floorMod(head.row(to) - back, ours.rows()) * width;
      for (int s = 0; s < width && row >= 0 && row < theirs.rows(); s++) {
        if (Double.isNaN(values[at + s])) {
          values[at + s] = known[(int) row * width + s];
        }
      }
    }
  }

  /** Returns how many values are known by now. */
  long known() {
    return Arrays.stream(values).filter(value -> !Double.isNaN(value)).count();
  }

  /** Writes it whole, in the place of what is there. */
  void write(Path path) throws IOException {
    RrdFile.create(path, head, values);
  }
}
