package community.cloudy.agent.modules;

import community.cloudy.services.spi.ModuleContext.Cancellable;
import community.cloudy.services.spi.Tally;

/** Hands notes on to the module that keeps them now, so that others may hold on to this. */
final class HostTally implements Tally {
  private volatile Tally keeper = NONE;

  Cancellable keep(Tally by) {
    keeper = by;
    return () -> keeper = NONE;
  }

  @Override
  public void gave(Tally.Kind kind, String node, long amount) {
    keeper.gave(kind, node, amount);
  }

  @Override
  public void got(Tally.Kind kind, String node, long amount) {
    keeper.got(kind, node, amount);
  }
}
