package community.cloudy.containers.stacks.model;

import community.cloudy.containers.engine.Configuration;
import community.cloudy.containers.engine.ContainerDetail;
import community.cloudy.containers.policy.Quantity;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares how a service is named, started, checked and stopped with its container.
 *
 * @param own the container's settings
 * @param image those of its image, which count where the service says nothing
 */
record SettingsComparison(
    Yaml.Fields service, ContainerDetail made, Configuration own, Configuration image) {
  private static final List<String> UNCHECKED = List.of("NONE");

  /** Returns the keys of the service that would have another value. */
  Stream<String> differing() {
    Map<String, Boolean> same = new TreeMap<>();
    same.put("container_name", hasName());
    same.put("hostname", hasHostname());
    same.put("domainname", hasDomainname());
    same.put("labels", hasLabels());
    same.put("working_dir", hasFolder());
    same.put("tty", isOn("tty") == own.program().tty());
    same.put("stdin_open", isOn("stdin_open") == own.openStdin());
    // The policy gives one to a service that names its entrypoint.
    same.put(
        "init",
        isOn("init") == own.program().init()
            || (isOn("init") && service.get("entrypoint").isPresent()));
    same.put("healthcheck", hasCheck(service.object("healthcheck")));
    same.put(
        "stop_signal",
        signal(service.text("stop_signal").orElse(image.stopSignal()))
            .equals(signal(own.stopSignal())));
    same.put(
        "stop_grace_period",
        seconds(service.text("stop_grace_period").map(Quantity::period))
            == seconds(own.stopTimeout()));
    return same.entrySet().stream().filter(it -> !it.getValue()).map(Map.Entry::getKey);
  }

  /** An interrupted Compose leaves a container with an id before its name. */
  private boolean hasName() {
    String wanted =
        service
            .text("container_name")
            .map(Pattern::quote)
            .orElse(
                ".+[-_]" + Pattern.quote(made.summary().service()) + "[-_][0-9]+(_[0-9a-f]{12})?");
    return made.summary().name().matches("([0-9a-f]{12}_)?" + wanted);
  }

  /** By itself a container is called by its id, or as the one whose namespace it shares. */
  private boolean hasHostname() {
    String running = own.hostname();
    return service
        .text("hostname")
        .map(it -> it.equals(running) || it.startsWith(running + "."))
        .orElse(made.id().startsWith(running) || sharesNames());
  }

  private boolean hasDomainname() {
    String running = own.domainname();
    return service
        .text("domainname")
        .map(running::equals)
        .orElse(
            running.isEmpty()
                || sharesNames()
                || service.text("hostname").orElse("").endsWith("." + running));
  }

  private boolean sharesNames() {
    return service.get("network_mode").isPresent() || service.get("uts").isPresent();
  }

  /** The engine normalises the path. */
  private boolean hasFolder() {
    String wanted =
        service
            .text("working_dir")
            .filter(it -> !it.isEmpty())
            .or(image.program()::folder)
            .orElse("/");
    return Path.of(wanted.replace("\0", ""))
        .normalize()
        .equals(Path.of(own.program().folder().orElse("/")).normalize());
  }

  private boolean hasLabels() {
    Map<String, String> wanted = new TreeMap<>(image.labels());
    Yaml.Fields labels = service.object("labels");
    labels.fields().keySet().forEach(key -> wanted.put(key, labels.text(key).orElse("")));
    Map<String, String> running = new TreeMap<>(made.summary().labels());
    for (Map<String, String> all : List.of(wanted, running)) {
      all.keySet().removeIf(it -> it.startsWith("com.docker.") || it.equals(MountedFiles.LABEL));
    }
    return wanted.equals(running);
  }

  /** The engine takes each part that the service leaves out, or sets to 0, from the image. */
  private boolean hasCheck(Yaml.Fields check) {
    List<String> running = own.healthTest().isEmpty() ? UNCHECKED : own.healthTest();
    if (!test(check).equals(running)) {
      return false;
    }
    return running.equals(UNCHECKED)
        || (hasNumber("Retries", Quantity.count(check.text("retries").orElse("0")), 1)
            && hasTime(check, "interval", "Interval")
            && hasTime(check, "timeout", "Timeout")
            && hasTime(check, "start_period", "StartPeriod")
            // An older engine drops this one.
            && (!own.healthNumbers().containsKey("StartInterval")
                || hasTime(check, "start_interval", "StartInterval")));
  }

  private List<String> test(Yaml.Fields check) {
    if (check.text("disable").orElse("").equals("true")) {
      return UNCHECKED;
    }
    List<String> written =
        check.text("test").map(it -> List.of("CMD-SHELL", it)).orElse(check.texts("test"));
    return Stream.of(written, image.healthTest())
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse(UNCHECKED);
  }

  private boolean hasTime(Yaml.Fields check, String key, String theirs) {
    return hasNumber(
        theirs,
        Quantity.period(check.text(key).orElse("")).toNanos(),
        Duration.ofMillis(1).toNanos());
  }

  private boolean hasNumber(String key, long written, long precision) {
    long wanted = written > 0 ? written : image.healthNumbers().getOrDefault(key, 0L);
    return Math.abs(wanted - own.healthNumbers().getOrDefault(key, 0L)) < precision;
  }

  private static String signal(String name) {
    return name.isEmpty() ? "TERM" : name.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
  }

  /** The engine keeps whole seconds, and waits for ten by itself. */
  private static long seconds(Optional<Duration> grace) {
    return grace.map(Duration::toSeconds).orElse(10L);
  }

  private boolean isOn(String key) {
    return service.text(key).orElse("").equals("true");
  }
}
