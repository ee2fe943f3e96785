package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.copies.neighbours.Ledger.Trial;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Resource.Work;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.json.StateFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** Tests that stacks start from their copies. */
final class CopyTests {
  private static final Duration MONTH = Duration.ofDays(30);
  private static final Duration DAY = Duration.ofHours(23);

  private final OwnSettings settings;
  private final ModuleContext context;
  private final StateFile<Ledger> ledger;
  private final Works works;
  private final Sessions sessions;
  private final Transfer transfer;

  CopyTests(
      OwnSettings settings,
      ModuleContext context,
      StateFile<Ledger> ledger,
      Works works,
      Sessions sessions,
      Transfer transfer) {
    this.settings = settings;
    this.context = context;
    this.ledger = ledger;
    this.works = works;
    this.sessions = sessions;
    this.transfer = transfer;
  }

  /**
   * Tries one copy a day, so that each was tried within a month or little more. Of what did not
   * start, a newer copy is tried at once: it may be whole by now.
   */
  void tryNext() {
    Instant now = context.clock().instant();
    Map<String, Trial> trials = ledger.get().trials();
    boolean isQuiet = trials.values().stream().noneMatch(it -> it.at().plus(DAY).isAfter(now));
    if (settings.trials()) {
      context.archives().newest().stream()
          .map(SavedStack::stack)
          .filter(stack -> having(stack).isPresent())
          .filter(
              stack ->
                  isWorthAnother(stack) || (isQuiet && lastTrial(stack).plus(MONTH).isBefore(now)))
          .min(Comparator.comparing(this::lastTrial))
          .ifPresent(this::tryOut);
    }
  }

  Work trial(String stack) {
    if (having(stack).isEmpty()) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("neighbours-have-no-copy", stack));
    }
    return transfer.work(
        () -> {
          Trial before = ledger.get().trials().get(stack);
          tryOut(stack);
          Trial trial = ledger.get().trials().get(stack);
          if (trial == null || trial.equals(before)) {
            throw new IOException("it could not be read");
          } else if (!trial.problem().isEmpty()) {
            throw new IOException(trial.problem());
          } else if (!trial.limits().isEmpty()) {
            return Outcome.of(
                Message.of(
                        "copy-tested-in-part",
                        stack,
                        trial.made(),
                        trial.neighbour(),
                        Message.uncoded(trial.limits()))
                    .toString());
          }
          return Outcome.of(
              Message.of(
                      "copy-started", stack, trial.made(), trial.neighbour(), trial.millis() / 1000)
                  .toString());
        });
  }

  private boolean isWorthAnother(String stack) {
    Trial last = ledger.get().trials().get(stack);
    return last != null
        && !last.problem().isEmpty()
        && having(stack)
            .map(it -> it.copies().get(Snapshot.ofStack(stack)))
            .filter(copy -> copy.made().isAfter(last.made()))
            .isPresent();
  }

  private Instant lastTrial(String stack) {
    return Optional.ofNullable(ledger.get().trials().get(stack))
        .map(Trial::at)
        .orElse(Instant.EPOCH);
  }

  /** Returns a place with a copy; one whose last visit went wrong only if no other has any. */
  private Optional<Neighbour> having(String stack) {
    return ledger.get().neighbours().stream()
        .filter(it -> it.copies().containsKey(Snapshot.ofStack(stack)))
        .filter(it -> it.terms().said() != Terms.Said.ENDED)
        .max(Comparator.comparing(it -> it.last().problem().isEmpty()));
  }

  private void tryOut(String stack) {
    Neighbour neighbour = having(stack).orElseThrow();
    try (Session session = sessions.open(neighbour)) {
      transfer.visitor(neighbour.node(), session).tryOut(stack);
    } catch (IOException e) {
      works.tell("could not try the copy of " + stack + ": " + e.getMessage());
    }
  }
}
