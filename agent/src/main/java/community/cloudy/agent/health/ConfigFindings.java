package community.cloudy.agent.health;

import community.cloudy.agent.reload.RunningConfig;
import community.cloudy.agent.validation.ConfigFault;
import community.cloudy.agent.validation.ConfigReport;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Turns the configuration check's report into the doctor's findings. */
final class ConfigFindings {
  private ConfigFindings() {}

  static List<Finding> of(ConfigReport report) {
    List<Finding> found = new ArrayList<>();
    report
        .loaded()
        .notes()
        .forEach(
            note ->
                found.add(
                    new Finding(
                        "config", Diagnosis.CONFIG_OUTRANKED, Map.of("reason", note.toString()))));
    report.faults().forEach(fault -> found.add(finding(fault)));
    report.unapplied().stream()
        .collect(
            Collectors.groupingBy(
                key ->
                    RunningConfig.isReloaded(key)
                        ? Diagnosis.CONFIG_RELOAD_NEEDED
                        : Diagnosis.CONFIG_RESTART_NEEDED,
                TreeMap::new,
                Collectors.joining(", ")))
        .forEach(
            (diagnosis, keys) -> found.add(new Finding("config", diagnosis, Map.of("keys", keys))));
    return found;
  }

  private static Finding finding(ConfigFault fault) {
    if (fault.message().has("doctor-config-not-opened")) {
      return new Finding("config", Diagnosis.CONFIG_NOT_OPENED, Map.of());
    }
    Message placed = Message.of("part-labelled", fault.origin().toString(), fault.message());
    return switch (fault.severity()) {
      case BLOCKS_START ->
          finding(
              Finding.State.FAILING,
              Diagnosis.CONFIG_UNREADABLE.code(),
              Message.of("doctor-config-unreadable", placed));
      case DROPS_SETTING, NOT_SERVED -> finding(Finding.State.FAILING, "config-not-served", placed);
      case WARNING -> finding(Finding.State.WARNING, "config-warning", placed);
    };
  }

  private static Finding finding(Finding.State state, String code, Message evidence) {
    return new Finding(
        Subject.parse("config"),
        state,
        code,
        evidence,
        Message.of("doctor-config-unreadable-fix"),
        Map.of("reason", evidence.toString()),
        Optional.empty(),
        List.of());
  }
}
