package community.cloudy.services.copies.neighbours;

import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Resource.Work;
import community.cloudy.services.spi.json.StateFile;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The one transfer that runs at a time. Thread-safe. */
final class Transfer {

  private final ModuleContext context;
  private final StateFile<Ledger> ledger;
  private final Works works;
  private volatile Optional<Session> open = Optional.empty();
  private volatile boolean isAsked;

  Transfer(ModuleContext context, StateFile<Ledger> ledger, Works works) {
    this.context = context;
    this.ledger = ledger;
    this.works = works;
  }

  Work work(Callable<Outcome> task) {
    return progress -> works.run(progress, this::stop, task);
  }

  Visit visitor(String node, Session session) {
    use(session);
    return new Visit(
        new Errand(
            context.node(), node, session, context.archives(), ledger, context.clock(), works));
  }

  /** Names the session that {@link #stop} ends. */
  void use(Session session) {
    open = Optional.of(session);
  }

  /** Tells whether a person has asked for it, so that the node's hours do not count. */
  boolean isAsked() {
    return isAsked;
  }

  void setAsked(boolean asked) {
    isAsked = asked;
  }

  void stop() {
    open.ifPresent(Session::stop);
  }
}
