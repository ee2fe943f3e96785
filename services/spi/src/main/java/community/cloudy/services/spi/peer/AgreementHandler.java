package community.cloudy.services.spi.peer;

import community.cloudy.base.Message;
import community.cloudy.services.spi.ServiceException;
import java.util.Map;
import java.util.Optional;

/**
 * Implemented by a running module that checks or acts on its agreements. The node calls it before
 * it stores the owner's decision. Each method may block, and throws {@code ServiceException} to
 * refuse.
 */
public interface AgreementHandler {
  /** Asks another node. */
  default void request(String node, Map<String, String> terms) {
    throw new ServiceException(ServiceException.Code.INVALID, Message.of("agreement-own-command"));
  }

  /**
   * Checks a request that another node's {@link OwnRequests} sends or repeats.
   *
   * @return it as it is to be stored; empty if the module cannot take it now
   */
  default Optional<Agreement> admit(Agreement request) {
    return Optional.empty();
  }

  /** Grants an incoming request, on its terms. */
  void grant(Agreement agreement);

  /**
   * Refuses a request, or ends an agreement of either direction. Deletes no data that are nowhere
   * else.
   */
  void end(Agreement agreement);

  /** Tells whether a backup agreement includes one request of this module, or only turns it on. */
  default boolean isPartOfBackup() {
    return true;
  }
}
