package community.cloudy.agent.updates;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The last versions of Cloudy and of each app on this node, and how they ran. Hours are counted, so
 * no clock matters.
 *
 * @param runs oldest first
 */
record Runs(List<Run> runs) {
  static final Runs NONE = new Runs(List.of());

  /** Of one stack. */
  private static final int KEPT = 3;

  private static final int MOST = 45;
  private static final int ON_LINE = 15;
  private static final int MOST_DAYS = 30;

  /** One bad look may be a restart. */
  private static final int ILL = 2;

  /**
   * A version at work.
   *
   * @param owner the stack; empty for Cloudy
   * @param what the catalogue and the app
   */
  record Program(String owner, String what, String version) {}

  /**
   * How it ran.
   *
   * @param hours in which it was well
   * @param ill looks in a row at which it was not
   * @param back whether it was given up
   */
  record Run(Program program, int hours, int ill, boolean back) {
    Run givenUp() {
      return new Run(program, hours, ill, true);
    }

    Run after(Look look) {
      return switch (look) {
        case WELL -> new Run(program, hours + 1, 0, false);
        case ILL -> new Run(program, hours, ill + 1, false);
        case IDLE -> this;
      };
    }

    boolean isBad() {
      return back || ill >= ILL;
    }
  }

  enum Look {
    WELL,
    ILL,
    IDLE
  }

  /** Returns what is known an hour later, when these are all that there are. */
  Runs after(Map<Program, Look> now) {
    Runs next =
        new Runs(
            runs.stream()
                .filter(
                    run ->
                        run.isBad()
                            || now.keySet().stream()
                                .anyMatch(it -> it.owner().equals(run.program().owner())))
                .toList());
    for (Map.Entry<Program, Look> one : now.entrySet()) {
      next = next.with(one.getKey(), one.getValue());
    }
    return next;
  }

  private Runs with(Program program, Look look) {
    List<Run> own = new ArrayList<>(of(program.owner()));
    int at =
        IntStream.range(0, own.size())
            .filter(i -> own.get(i).program().equals(program) && !own.get(i).back())
            .findFirst()
            .orElse(-1);
    if (at < 0) {
      own.removeIf(run -> run.program().equals(program));
      own.add(new Run(program, 0, 0, false).after(look));
    } else {
      own.set(at, own.get(at).after(look));
      own.subList(at + 1, own.size()).replaceAll(Run::givenUp);
    }
    return replaced(program, own);
  }

  /** Returns what is known once that version has not even become well. */
  Runs failed(Program program) {
    List<Run> own = new ArrayList<>(of(program.owner()));
    own.removeIf(run -> run.program().equals(program));
    own.add(new Run(program, 0, 0, true));
    return replaced(program, own);
  }

  boolean hasGivenUp(Program program) {
    return runs.stream().anyMatch(run -> run.back() && run.program().equals(program));
  }

  private List<Run> of(String owner) {
    return runs.stream().filter(run -> run.program().owner().equals(owner)).toList();
  }

  private Runs replaced(Program changed, List<Run> own) {
    List<Run> all = new ArrayList<>(runs);
    all.removeIf(run -> run.program().owner().equals(changed.owner()));
    IntStream.range(0, own.size())
        .filter(i -> i >= own.size() - KEPT || own.get(i).program().equals(changed))
        .forEach(i -> all.add(own.get(i)));
    return new Runs(List.copyOf(all.subList(Math.max(0, all.size() - MOST), all.size())));
  }

  /** Returns what neighbours are told. It changes once a day, and no more after a month. */
  Map<String, String> lines() {
    List<String> words =
        runs.stream()
            .map(
                run ->
                    Trial.word(run.program(), Math.min(MOST_DAYS, run.hours() / 24), run.isBad()))
            .sorted()
            .toList();
    return IntStream.range(0, words.size())
        .boxed()
        .collect(
            Collectors.groupingBy(
                i -> "runs" + i / ON_LINE,
                Collectors.mapping(words::get, Collectors.joining(" "))));
  }
}
