package community.cloudy.services.relay.compat;

import community.cloudy.services.spi.Relays;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import java.util.List;
import java.util.stream.Stream;

/** Requests in announcements, for nodes that do not exchange this agreement. */
public record OlderRelay(Agreements store) {
  private static final int MOST_REQUESTS = 100;

  /** A decision in an older {@code guests.json}. */
  public record Decision(String name, String node, String key) {
    Agreement as(Agreement.State state) {
      return Agreement.incoming(Relays.TYPE, node, key, name).with(state);
    }
  }

  /** Imports decisions, which the caller then deletes from the file. */
  public void importAll(List<Decision> allowed, List<Decision> refused) {
    store.importAll(
        Stream.concat(
                allowed.stream().map(it -> it.as(Agreement.State.GRANTED)),
                refused.stream().map(it -> it.as(Agreement.State.REFUSED)))
            .toList());
  }

  /** Takes each announced name for a request, which lasts as long as the announcement. */
  public void takeRequests(List<Relays.Wish> announced) {
    store.setRequests(
        Relays.TYPE,
        announced.stream()
            .map(
                it -> Agreement.incoming(Relays.TYPE, it.node(), it.key().fingerprint(), it.name()))
            .limit(MOST_REQUESTS)
            .toList());
  }
}
