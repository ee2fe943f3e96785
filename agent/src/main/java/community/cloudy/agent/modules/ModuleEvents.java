package community.cloudy.agent.modules;

import community.cloudy.agent.events.EventData;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.events.EventType;
import community.cloudy.services.spi.json.RecordJson;
import java.util.Locale;

/** Tells those who follow the node's events how modules come to be, and when to look again. */
public record ModuleEvents(EventLog log) {
  /** Tells that a module is in another phase or health. */
  void became(ModuleState state) {
    log.publish(
        EventType.MODULE,
        new EventData.ModulePhase(
            state.descriptor().id(),
            state.phase().name().toLowerCase(Locale.ROOT),
            state.health(),
            state.evidence().toString()));
  }

  /** Tells that what a module's resources answer has changed. */
  void changed(String id) {
    log.publishNewest(EventType.RESOURCE, id, RecordJson.of(new EventData.Name(id)));
  }
}
