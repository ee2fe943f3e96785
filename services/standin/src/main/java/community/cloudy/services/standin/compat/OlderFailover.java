package community.cloudy.services.standin.compat;

import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.OwnRequests;
import java.util.List;

/** The consent in the files and status messages of nodes that do not exchange this agreement. */
public record OlderFailover(OwnRequests own) {
  /** Imports the consent in a file, by its name there. */
  public void importDecision(Agreement request, String consent) {
    own.store().importAll(List.of(request.with(state(consent))));
    own.store()
        .update(request, it -> it.withNote(Agreement.DETAIL, request.note(Agreement.DETAIL)));
  }

  /** Takes the consent in a standby node's status message for its answer. */
  public void takeAnswer(Agreement request, String consent) {
    own.takeOlderAnswer(request.with(state(consent)));
  }

  private static Agreement.State state(String consent) {
    return switch (consent) {
      case "ASKED" -> Agreement.State.ASKED;
      case "YES" -> Agreement.State.GRANTED;
      case "NO" -> Agreement.State.REFUSED;
      default -> Agreement.State.ENDED;
    };
  }
}
