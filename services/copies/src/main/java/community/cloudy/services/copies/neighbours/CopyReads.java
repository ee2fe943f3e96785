package community.cloudy.services.copies.neighbours;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.services.copies.neighbours.Ledger.Neighbour;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Resource.Work;
import community.cloudy.services.spi.json.StateFile;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Optional;

/** Reads copies back: to check them, or to fetch one. */
final class CopyReads {

  private final ModuleContext context;
  private final StateFile<Ledger> ledger;
  private final Works works;
  private final Sessions sessions;
  private final Transfer transfer;

  CopyReads(
      ModuleContext context,
      StateFile<Ledger> ledger,
      Works works,
      Sessions sessions,
      Transfer transfer) {
    this.context = context;
    this.ledger = ledger;
    this.works = works;
    this.sessions = sessions;
    this.transfer = transfer;
  }

  Work check(String called) {
    Neighbour neighbour = sessions.known(called);
    return transfer.work(
        () -> {
          transfer.setAsked(true);
          try (Session session = sessions.open(neighbour)) {
            transfer.visitor(neighbour.node(), session).readAll();
          }
          return Outcome.of(Message.of("neighbour-copies-all-read", neighbour.node()).toString());
        });
  }

  Work fetch(String called, String stack, String asOf) {
    Neighbour neighbour =
        ledger
            .get()
            .find(called)
            .or(() -> sessions.offering(called))
            .orElseGet(() -> sessions.known(called));
    AsOf wanted = AsOf.read(asOf, ZoneId.systemDefault());
    return transfer.work(
        () -> {
          works.doing(
              Message.of("step-fetch-copy", stack, neighbour.node()),
              Optional.ofNullable(neighbour.copies().get(Snapshot.ofStack(stack)))
                  .map(Ledger.Copy::bytes)
                  .orElse(Progress.UNKNOWN));
          transfer.setAsked(true);
          try (Session session = sessions.open(neighbour)) {
            transfer.use(session);
            session.onMoved(works::moved);
            Snapshot copy =
                wanted
                    .in(session.snapshots(), stack)
                    .orElseThrow(
                        () ->
                            new IOException(
                                Message.of("has-no-such-copy", neighbour.node(), stack)
                                    .toString()));
            SavedStack saved =
                copy.backup().isPresent()
                    ? context.archives().take(copy.backup().get(), session.coming(copy))
                    : session.read(copy, context.archives()::read);
            return Outcome.of("It is here. Restore it with: cloudy backup restore " + saved.id());
          }
        });
  }
}
