package community.cloudy.containers.stacks.model;

import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.ScratchPlaces;
import community.cloudy.containers.data.SystemFolders;
import community.cloudy.containers.policy.Declared;
import community.cloudy.containers.policy.Mount;
import community.cloudy.containers.policy.Yaml;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * A stack that only shows whether it can run: its services reach each other and nobody else, nobody
 * reaches them, and of data that are not its own they get what a new box would have: the copy from
 * the backup, or an empty folder. A replica that is shown may read those of its node.
 */
public final class TriedStack {
  private static final String DEFAULT = "default";

  /** By labels other programs find a service; by the others it reaches beyond its network. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "ports",
          "labels",
          "devices",
          "privileged",
          "external_links",
          "pid",
          "ipc",
          "uts",
          "userns_mode",
          "cgroup");

  private static final Yaml.Field YES = new Yaml.Field(0, Yaml.plain("true"));

  /** Without an address of the node's in it, its containers do not reach the node either. */
  private static final Map<String, Yaml.Field> CUT_OFF =
      new TreeMap<>(
          Map.of(
              "internal",
              YES,
              "driver_opts",
              field(
                  Map.of(
                      "com.docker.network.bridge.inhibit_ipv4",
                      new Yaml.Field(0, Yaml.quoted("true"))))));

  private TriedStack() {}

  /**
   * Returns a model of which nothing reaches beyond the stack.
   *
   * @param folder where the stack's own files are, by the model
   * @param shown whether the node has an address in each network, by which a proxy there reaches
   *     it; nothing is led on from it, and no name of the stack's own leads to the node
   */
  public static Yaml.Fields of(
      Yaml.Fields model, Path folder, boolean shown, ScratchPlaces scratch, LinkedFolders links) {
    Sources sources = new Sources(folder, shown, others(model), scratch, links);
    Yaml.Fields services = model.object("services");
    Map<String, Yaml.Field> tried = new LinkedHashMap<>();
    for (String name : services.fields().keySet()) {
      Map<String, Yaml.Field> service = service(services.object(name), sources::mount);
      if (shown) {
        service.remove("extra_hosts");
      }
      tried.put(name, field(service));
    }
    Map<String, Yaml.Field> networks = new TreeMap<>();
    Set<String> names = new TreeSet<>(model.object("networks").fields().keySet());
    names.add(DEFAULT);
    names.forEach(name -> networks.put(name, field(shown ? Map.of("internal", YES) : CUT_OFF)));
    Map<String, Yaml.Field> whole = new LinkedHashMap<>(model.fields());
    whole.put("services", field(tried));
    whole.put("networks", field(networks));
    if (model.get("volumes").isPresent()) {
      whole.put("volumes", unbound(model.object("volumes"), shown));
    }
    for (String part : List.of("secrets", "configs")) {
      if (model.get(part).isPresent()) {
        whole.put(part, sources.files(model.object(part)));
      }
    }
    return new Yaml.Fields(0, whole);
  }

  private static Yaml.Field field(Map<String, Yaml.Field> fields) {
    return new Yaml.Field(0, new Yaml.Fields(0, fields));
  }

  /** A volume that is bound to a folder of the node would be the original stack's. */
  private static Yaml.Field unbound(Yaml.Fields volumes, boolean withExternal) {
    Map<String, Yaml.Field> all = new LinkedHashMap<>();
    for (String name : volumes.fields().keySet()) {
      Map<String, Yaml.Field> fields = new LinkedHashMap<>(volumes.object(name).fields());
      fields.remove("driver_opts");
      if (withExternal || !new Declared(name, volumes.object(name)).isExternal()) {
        all.put(name, field(fields));
      }
    }
    return field(all);
  }

  /** Returns the engine's names of the volumes that are not the stack's, by their keys. */
  private static Map<String, String> others(Yaml.Fields model) {
    Map<String, String> others = new TreeMap<>();
    for (String key : model.object("volumes").fields().keySet()) {
      Declared volume = new Declared(key, model.object("volumes").object(key));
      if (volume.isExternal()) {
        others.put(key, volume.name());
      }
    }
    return others;
  }

  private static Map<String, Yaml.Field> service(Yaml.Fields service, UnaryOperator<Yaml> mount) {
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(service.fields());
    fields.keySet().removeAll(LEFT_OUT);
    // Another service's network is as cut off as that service; a container's or the node's is not.
    if (!service.text("network_mode").orElse("host").matches("none|service:.*")) {
      fields.remove("network_mode");
    }
    if (service.get("networks").isPresent()) {
      fields.put("networks", new Yaml.Field(0, joined(service)));
    }
    if (service.get("volumes").orElse(null) instanceof Yaml.Items items) {
      List<Yaml> mounts = items.items().stream().map(mount).toList();
      fields.put("volumes", new Yaml.Field(0, new Yaml.Items(0, mounts)));
    }
    return fields;
  }

  /** An address of its own would be one of the stack that this is a copy of. */
  private static Yaml joined(Yaml.Fields service) {
    if (service.get("networks").orElse(null) instanceof Yaml.Items items) {
      return items;
    }
    Yaml.Fields networks = service.object("networks");
    Map<String, Yaml.Field> joined = new LinkedHashMap<>();
    for (String name : networks.fields().keySet()) {
      Map<String, Yaml.Field> kept = new LinkedHashMap<>(networks.object(name).fields());
      kept.keySet().retainAll(Set.of("aliases"));
      joined.put(name, field(kept));
    }
    return new Yaml.Fields(0, joined);
  }

  /** Says what is mounted in place of a host path or an external volume. */
  private record Sources(
      Path folder,
      boolean seesNode,
      Map<String, String> others,
      ScratchPlaces scratch,
      LinkedFolders links) {
    Yaml mount(Yaml entry) {
      Mount mount = Mount.of(entry).filter(it -> !it.source().isEmpty()).orElse(null);
      if (mount == null || isOwn(linked(mount.source()))) {
        return entry;
      }
      String source = linked(mount.source());
      Optional<String> copy = copy(source);
      boolean readOnly = copy.isEmpty() || mount.readOnly();
      return Yaml.quoted(copy.orElse(source) + ":" + mount.target() + (readOnly ? ":ro" : ":rw"));
    }

    /** Returns the top-level secrets or configs. */
    Yaml.Field files(Yaml.Fields declared) {
      Yaml.Fields all = declared;
      for (String name : declared.fields().keySet()) {
        Yaml.Fields one = declared.object(name);
        Optional<String> copy =
            one.text("file").map(this::linked).filter(it -> !isOwn(it)).flatMap(this::copy);
        if (copy.isPresent()) {
          all = all.with(name, one.with("file", Yaml.quoted(copy.get())));
        }
      }
      return new Yaml.Field(0, all);
    }

    private String linked(String source) {
      return links.target(folder, Path.of(source)).map(Path::toString).orElse(source);
    }

    private boolean isOwn(String source) {
      return source.startsWith("/")
          ? Path.of(source).startsWith(folder)
          : !others.containsKey(source);
    }

    /** Returns nothing where it may read the original. Each box has the system's files. */
    private Optional<String> copy(String source) {
      String name = others.getOrDefault(source, source);
      return scratch
          .copy(folder, name)
          .or(
              () ->
                  Optional.of(ScratchPlaces.empty(folder, name))
                      .filter(any -> !seesNode && !SystemFolders.holdsNoData(Path.of(name))))
          .map(Path::toString);
    }
  }
}
