package community.cloudy.agent.containers;

import community.cloudy.agent.events.EventData;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.events.EventType;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.EngineEvent;
import community.cloudy.containers.engine.EngineListener;
import community.cloudy.containers.engine.EngineStatus;
import java.util.Optional;
import java.util.Set;

/**
 * Tells those who follow the node's events what becomes of containers; not what happens in them,
 * such as their checks of health every few seconds.
 */
public record EngineEvents(EventLog log) implements EngineListener {
  private static final Set<String> TOLD =
      Set.of("create", "start", "die", "destroy", "rename", "pause", "unpause", "health_status");

  @Override
  public void event(EngineEvent event) {
    String action = event.action().split(":", 2)[0];
    // Those in which the node reads and writes data are nobody's news.
    boolean isOwn = event.attributes().containsKey(Carrier.LABEL);
    if (event.kind().equals("container") && TOLD.contains(action) && !isOwn) {
      log.publish(
          EventType.CONTAINER,
          new EventData.Container(
              event.id(),
              event.attributes().getOrDefault("name", ""),
              event.action(),
              Optional.ofNullable(event.attributes().get(ComposeLabels.PROJECT))));
    }
  }

  @Override
  public void status(EngineStatus status) {
    log.publish(
        EventType.ENGINE,
        status instanceof EngineStatus.Unknown unknown
            ? new EventData.Engine("unknown", Optional.of(unknown.reason()))
            : new EventData.Engine("ok", Optional.empty()));
  }
}
