package community.cloudy.containers.compose;

import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How an override is merged into a base, by the Compose specification: mappings key by key, lists
 * appended, other values replaced, with the exceptions in {@link #merge}.
 */
final class MergeRules {
  private static final String SERVICE = "services.*";

  private MergeRules() {}

  /** Merges two whole files. */
  static Yaml.Fields files(Yaml.Fields base, Yaml.Fields over) {
    return mappings(base, over, "");
  }

  /** Merges a service into the one that it extends. */
  static Yaml.Fields services(Yaml.Fields base, Yaml.Fields over) {
    return mappings(base, over, SERVICE);
  }

  /** Merges the values at {@code path}, in which a star stands for a name that a person chose. */
  private static Yaml merge(Yaml base, Yaml over, String path) {
    String key = path.startsWith(SERVICE + ".") ? path.substring(SERVICE.length() + 1) : path;
    if (Yaml.isNull(base) || List.of("command", "entrypoint", "healthcheck.test").contains(key)) {
      return over;
    }
    if (Yaml.isNull(over)) {
      return base;
    }
    return switch (key) {
      case "annotations",
          "build.args",
          "build.labels",
          "deploy.labels",
          "environment",
          "labels",
          "networks.*.labels",
          "sysctls",
          "ulimits",
          "volumes.*.labels" ->
          replaced(pairs(base), pairs(over));
      case "build" -> mappings(build(base), build(over), path);
      case "depends_on" -> mappings(dependencies(base), dependencies(over), path);
      case "networks" -> mappings(pairs(base), pairs(over), path);
      case "logging" -> hasOtherDriver(base, over) ? over : plain(base, over, path);
      case "networks.*.ipam.config" -> subnets(base, over);
      case "build.extra_hosts", "extra_hosts" -> unique(hosts(base), hosts(over), Yaml::text);
      case "volumes" ->
          path.equals(key)
              ? plain(base, over, path)
              : unique(base, over, it -> Mount.of(it).map(MergeRules::mountTarget));
      case "configs", "secrets" ->
          path.equals(key)
              ? plain(base, over, path)
              : unique(base, over, it -> Optional.of(Mount.fileTarget(key, it)));
      case "devices" -> unique(base, over, MergeRules::deviceTarget);
      case "env_file" -> unique(base, over, it -> textOr(it, "path"));
      case "dns", "dns_opt", "dns_search", "tmpfs" -> unique(base, over, MergeRules::beforeEquals);
      default -> plain(base, over, path);
    };
  }

  private static Yaml plain(Yaml base, Yaml over, String path) {
    if (base instanceof Yaml.Fields ours && over instanceof Yaml.Fields theirs) {
      return mappings(ours, theirs, path);
    }
    return base instanceof Yaml.Items && over instanceof Yaml.Items
        ? unique(base, over, Yaml::text)
        : over;
  }

  private static Yaml.Fields mappings(Yaml.Fields base, Yaml.Fields over, String path) {
    boolean named = !path.isEmpty() && !path.contains(".");
    Map<String, Yaml.Field> all = new LinkedHashMap<>(base.fields());
    for (Map.Entry<String, Yaml.Field> field : over.fields().entrySet()) {
      String below = path.isEmpty() ? field.getKey() : path + "." + (named ? "*" : field.getKey());
      all.merge(
          field.getKey(),
          field.getValue(),
          (old, more) -> new Yaml.Field(more.line(), merge(old.value(), more.value(), below)));
    }
    return new Yaml.Fields(base.line(), all);
  }

  private static Yaml.Fields replaced(Yaml.Fields base, Yaml.Fields over) {
    Map<String, Yaml.Field> all = new LinkedHashMap<>(base.fields());
    all.putAll(over.fields());
    return new Yaml.Fields(base.line(), all);
  }

  /** Appends; an item takes the place of an earlier one with its key. */
  private static Yaml unique(Yaml base, Yaml over, Function<Yaml, Optional<String>> key) {
    Map<Object, Yaml> all = new LinkedHashMap<>();
    Stream.concat(Each.of(base).stream(), Each.of(over).stream())
        .forEach(item -> all.put(key.apply(item).map(Object.class::cast).orElse(item), item));
    return new Yaml.Items(over.line(), List.copyOf(all.values()));
  }

  /** Returns a mapping, or a list of {@code KEY=VALUE} and {@code KEY}, as a mapping. */
  static Yaml.Fields pairs(Yaml value) {
    if (value instanceof Yaml.Fields fields) {
      return fields;
    }
    Map<String, Yaml.Field> all = new LinkedHashMap<>();
    for (Yaml item : Each.of(value)) {
      String[] parts = Yaml.text(item).orElse("").split("=", 2);
      Yaml text = new Yaml.Scalar(item.line(), parts.length > 1 ? parts[1] : "", parts.length == 1);
      all.put(parts[0], new Yaml.Field(item.line(), text));
    }
    return new Yaml.Fields(value.line(), all);
  }

  private static Yaml.Fields build(Yaml value) {
    return Yaml.asFields(value).orElseGet(() -> Each.single("context", value));
  }

  private static Yaml.Fields dependencies(Yaml value) {
    return value instanceof Yaml.Fields fields
        ? fields
        : (Yaml.Fields)
            Each.field(
                pairs(value),
                it ->
                    Each.with(
                        Each.single(
                            "condition", new Yaml.Scalar(it.line(), "service_started", false)),
                        "required",
                        new Yaml.Scalar(it.line(), "true", true)));
  }

  private static boolean hasOtherDriver(Yaml base, Yaml over) {
    return Stream.of(base, over)
            .flatMap(it -> Yaml.asFields(it).flatMap(fields -> fields.text("driver")).stream())
            .distinct()
            .count()
        > 1;
  }

  /** Only the override's subnets stay, each with what the base says of it. */
  private static Yaml subnets(Yaml base, Yaml over) {
    Map<Optional<String>, Yaml> before = new LinkedHashMap<>();
    Each.of(base).forEach(it -> before.put(textOr(it, "subnet"), it));
    return Each.map(over, it -> plain(before.getOrDefault(textOr(it, "subnet"), it), it, "ipam.*"));
  }

  private static Yaml hosts(Yaml value) {
    if (!(value instanceof Yaml.Fields hosts)) {
      return value;
    }
    List<Yaml> all = new ArrayList<>();
    hosts
        .fields()
        .forEach(
            (name, field) ->
                Each.of(field.value())
                    .forEach(
                        it ->
                            all.add(
                                new Yaml.Scalar(
                                    it.line(), name + ":" + Yaml.text(it).orElse(""), false))));
    return new Yaml.Items(value.line(), all);
  }

  private static String mountTarget(Mount mount) {
    return RelativePaths.resolve("", mount.target());
  }

  private static Optional<String> deviceTarget(Yaml device) {
    return textOr(device, "target").map(it -> it.replaceFirst("^[^:]*:([^:]*).*", "$1"));
  }

  private static Optional<String> beforeEquals(Yaml item) {
    return Yaml.text(item).map(it -> it.split("=", 2)[0]);
  }

  /** Returns an entry of the short syntax, or that key of the long one. */
  static Optional<String> textOr(Yaml entry, String key) {
    return Yaml.text(entry).or(() -> Yaml.asFields(entry).flatMap(it -> it.text(key)));
  }
}
