package community.cloudy.services.watch.compat;

import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.OwnRequests;
import java.util.List;

/** Requests and answers in announcements, for nodes that do not exchange this agreement. */
public record OlderWatch(OwnRequests own) {
  /** A decision in an older {@code wards.json}. */
  public record Decision(String node, String key, boolean yes) {}

  /** Imports decisions, which the caller then deletes from the file. */
  public void importAll(List<Decision> decisions) {
    own.store()
        .importAll(
            decisions.stream()
                .map(
                    it ->
                        Agreement.incoming(own.kind(), it.node(), it.key(), "")
                            .with(it.yes() ? Agreement.State.GRANTED : Agreement.State.REFUSED))
                .toList());
  }

  /** Takes announced addresses for a request, which lasts as long as they are known. */
  public void takeRequests(List<Agreement> announced) {
    own.store()
        .setRequests(
            own.kind(), announced.stream().map(it -> own.store().find(it).orElse(it)).toList());
  }

  /** Takes a watcher's list of nodes for its answer. A refusal cannot be seen in it. */
  public void takeAnswer(String watcher, boolean listsThisNode) {
    Agreement asked = own.to(watcher, "");
    if (listsThisNode || own.store().find(asked).filter(Agreement::granted).isPresent()) {
      own.takeOlderAnswer(listsThisNode ? asked.with(Agreement.State.GRANTED) : asked);
    }
  }
}
