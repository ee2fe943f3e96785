package community.cloudy.agent.api.node;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.community.Release;
import community.cloudy.agent.health.Certificates;
import community.cloudy.agent.health.Finding;
import community.cloudy.agent.health.HealthReport;
import community.cloudy.agent.health.Memory;
import community.cloudy.agent.health.OwnFigures;
import community.cloudy.agent.health.Verdict;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.services.spi.json.RecordJson;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes Prometheus's text format, version 0.0.4. */
public final class Metrics {
  public static final String PATH = "/metrics";

  private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private static final Pattern REJECTED = Pattern.compile("rejected_(.+)_total");

  private final Node node;
  private final Certificates certificates;

  public Metrics(Node node) {
    this.node = node;
    certificates = new Certificates(node);
  }

  Reply answer(HealthReport report) {
    StringBuilder text = new StringBuilder(4096);
    header(text, "cloudy_build_info", "gauge", "The version, as a label.");
    text.append("cloudy_build_info{version=\"").append(escaped(node.version())).append("\"} 1\n");
    header(text, "cloudy_members", "gauge", "Known members by status, this node included.");
    AgentEndpoint.byStatus(node)
        .forEach(
            (status, count) ->
                text.append("cloudy_members{status=\"")
                    .append(status.text())
                    .append("\"} ")
                    .append(count)
                    .append('\n'));
    header(text, "cloudy_members_running", "gauge", "Living members by their version of Cloudy.");
    Release.count(node.community().members())
        .forEach(
            (version, count) ->
                text.append(
                    "cloudy_members_running{version=\"%s\"} %d\n".formatted(version, count)));
    number(text, "cloudy_events_total", "Events logged.", node.events().last().number());
    new TreeMap<>(node.community().metrics())
        .forEach(
            (name, value) -> number(text, "cloudy_serf_" + name, "The gossip protocol's.", value));
    new TreeMap<>(node.community().services().metrics())
        .forEach(
            (name, value) ->
                number(text, "cloudy_discovery_" + name, "Announcement and discovery.", value));
    issues(text, report.issues());
    labelled(text, report);
    certificates(text);
    modules(text, report.modules());
    process(text);
    return new Reply(200, CONTENT_TYPE, text.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static void issues(StringBuilder text, List<Finding> issues) {
    Map<String, Long> counts = new TreeMap<>(Map.of("failing", 0L, "warning", 0L));
    issues.forEach(it -> counts.merge(RecordJson.word(it.state()), 1L, Long::sum));
    family(text, "cloudy_issues", "severity", "How many things are wrong.", counts);
    if (!issues.isEmpty()) {
      header(text, "cloudy_issue", "gauge", "1 for each thing that is wrong.");
    }
    issues.stream()
        .map(
            it ->
                "cloudy_issue{code=\"%s\",severity=\"%s\",subject=\"%s\"} 1\n"
                    .formatted(it.code(), RecordJson.word(it.state()), escaped(it.name())))
        .distinct()
        .forEach(text::append);
  }

  /** Prometheus drops the names of what it computes with, so rules cannot tell those apart. */
  private void labelled(StringBuilder text, HealthReport report) {
    Map<String, Long> rejected = new TreeMap<>();
    node.community()
        .metrics()
        .forEach(
            (name, value) -> {
              Matcher reason = REJECTED.matcher(name);
              if (reason.matches()) {
                rejected.put(reason.group(1), value);
              }
            });
    OwnFigures own = new OwnFigures(node, report);
    family(text, "cloudy_serf_rejections_total", "reason", "Gossip that was refused.", rejected);
    family(text, "cloudy_disk_free_bytes", "disk", "Room on a disk.", own.freeBytes());
    family(text, "cloudy_module_ok", "module", "Whether it is seen to work.", own.modules());
    family(text, "cloudy_service_failing", "service", "Whether it fails.", own.failingServices());
    family(text, "cloudy_stack_failing", "stack", "Whether it fails.", own.failingStacks());
    family(text, "cloudy_backup_age_seconds", "stack", "Since the newest.", own.backupAges());
    family(text, "cloudy_backup_period_seconds", "stack", "As scheduled.", own.backupPeriods());
    List<Verdict> verdicts = report.verdicts();
    family(
        text,
        "cloudy_backup_comes_back",
        "stack",
        "1 if it would on a new box.",
        OwnFigures.comeBack(verdicts));
    family(
        text,
        "cloudy_backup_recovery_point_seconds",
        "stack",
        "Age of what a new box would get.",
        OwnFigures.recoveryPoints(verdicts));
  }

  private static void family(
      StringBuilder text, String name, String label, String help, Map<String, Long> values) {
    if (!values.isEmpty()) {
      header(text, name, type(name), help);
    }
    values.forEach(
        (key, value) ->
            text.append(name + "{" + label + "=\"" + escaped(key) + "\"} " + value + "\n"));
  }

  private void certificates(StringBuilder text) {
    Map<String, Long> ends = new LinkedHashMap<>();
    certificates.ends().forEach(end -> ends.put(end.name(), end.at().getEpochSecond()));
    String help = "When a certificate expires, since 1970.";
    family(text, "cloudy_certificate_expires_seconds", "name", help, ends);
  }

  private void modules(StringBuilder text, List<ModuleState> enabled) {
    for (ModuleState state : enabled) {
      String prefix = "cloudy_module_" + state.descriptor().id().replace('-', '_') + "_";
      number(text, prefix + "ok", "Whether the service is seen to work.", state.isOk() ? 1 : 0);
      state
          .status()
          .metrics()
          .forEach(
              (name, value) -> {
                header(text, prefix + name, type(name), "The module's.");
                text.append(prefix).append(name).append(' ').append(value).append('\n');
              });
    }
  }

  private void process(StringBuilder text) {
    number(
        text,
        "process_start_time_seconds",
        "Start time since 1970.",
        node.started().getEpochSecond());
    header(text, "process_cpu_seconds_total", "counter", "User and system time.");
    long cpuNanos =
        ManagementFactory.getOperatingSystemMXBean()
                instanceof com.sun.management.OperatingSystemMXBean system
            ? system.getProcessCpuTime()
            : 0;
    text.append(String.format(Locale.ROOT, "process_cpu_seconds_total %.2f%n", cpuNanos / 1e9));
    Map<String, Long> memory = Memory.ofAgent();
    number(
        text, "process_virtual_memory_bytes", "Virtual memory.", memory.getOrDefault("VmSize", 0L));
    number(
        text, "process_resident_memory_bytes", "Memory in RAM.", memory.getOrDefault("VmRSS", 0L));
    Runtime runtime = Runtime.getRuntime();
    number(
        text,
        "jvm_memory_heap_used_bytes",
        "Heap in use.",
        runtime.totalMemory() - runtime.freeMemory());
    number(text, "jvm_memory_heap_max_bytes", "Heap at most.", runtime.maxMemory());
  }

  private static void number(StringBuilder text, String name, String help, long value) {
    header(text, name, type(name), help);
    text.append(name).append(' ').append(value).append('\n');
  }

  private static String type(String name) {
    return name.endsWith("_total") ? "counter" : "gauge";
  }

  private static void header(StringBuilder text, String name, String type, String help) {
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
  }

  private static String escaped(String label) {
    return label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
