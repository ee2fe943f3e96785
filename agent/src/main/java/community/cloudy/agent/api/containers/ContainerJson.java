package community.cloudy.agent.api.containers;

import community.cloudy.agent.api.call.Redaction;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A container as lists of the API tell of it. */
@Doc(name = "Container")
public record ContainerJson(
    @Flat About about,
    @Flat Ownership ownership,
    @Doc("Why its labels could not be announced.") Optional<String> notAnnounced) {
  /** What is told of a container wherever one is. */
  public record About(
      String id,
      String name,
      @Doc("The image, as it was requested.") String image,
      ContainerState state,
      @Doc("The state in human-readable form.") String status,
      @Doc("The result of its health check; absent if it has none.")
          Optional<ContainerHealth.State> health,
      Instant created,
      List<PublishedPort> ports,
      List<String> networks,
      @Doc("Anybody may have written them. Most values are hidden from viewers.")
          Map<String, String> labels) {

    static About of(Container container, Redaction redaction) {
      return new About(
          container.id(),
          container.name(),
          container.image(),
          container.state(),
          container.status(),
          Optional.of(container.health().state())
              .filter(state -> state != ContainerHealth.State.NONE),
          container.created(),
          container.ports(),
          container.networks(),
          redaction.labels(container.labels()));
    }
  }

  /** Whose it is. */
  public record Ownership(
      @Doc("Whether this node created it, manages its stack, or adopted it.") boolean managed,
      @Doc("The desired state of an adopted container.") Optional<Desired> desired) {}

  /** What something should be. */
  public enum Desired {
    UP,
    DOWN;

    public static Desired of(boolean up) {
      return up ? UP : DOWN;
    }
  }
}
