package community.cloudy.gossip.discovery;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Decides which instances of a service are offered to clients. DNS, mDNS, the API, the public page
 * and the modules all ask here, so that they give the same answer.
 */
public enum Availability {
  /** Its node is alive, and its check passes. */
  HEALTHY,
  /** Its node is alive, and no check says that it fails. */
  UNCHECKED,
  /** Its node has failed. Perhaps only the agent is down, so it is a last resort. */
  NODE_FAILED,
  /** Its check fails, or its node is gone. */
  UNAVAILABLE;

  /** Returns that of a service whose node is alive. */
  public static Availability of(Health health) {
    return switch (health.state()) {
      case OK -> HEALTHY;
      case UNKNOWN -> UNCHECKED;
      case FAILING -> UNAVAILABLE;
    };
  }

  /** Tells whether it is offered whatever the other instances do. */
  public boolean isLive() {
    return this == HEALTHY || this == UNCHECKED;
  }

  /**
   * Tells whether it is offered.
   *
   * @param anyLive tells whether another instance of its type {@link #isLive}; seldom asked
   */
  public boolean isOffered(BooleanSupplier anyLive) {
    return isLive() || (this == NODE_FAILED && !anyLive.getAsBoolean());
  }

  /** Returns those that are offered, in their order, if a client can choose among {@code all}. */
  public static List<Service> offered(Collection<Service> all) {
    Set<String> live =
        all.stream()
            .filter(it -> it.availability().isLive())
            .map(Availability::type)
            .collect(Collectors.toSet());
    return all.stream()
        .filter(it -> it.availability().isOffered(() -> live.contains(type(it))))
        .toList();
  }

  private static String type(Service service) {
    return service.offer().type().toLowerCase(Locale.ROOT);
  }
}
