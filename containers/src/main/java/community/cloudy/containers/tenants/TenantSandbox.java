package community.cloudy.containers.tenants;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.Moved;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerDetail;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The steps that keep one stack of a tenant within their quota, from its files to its start. They
 * block.
 */
public record TenantSandbox(Engine engine, Tenancy tenancy, Tenant tenant, String stack) {
  /** Docker pulls from the node's own network, so any other name could be a way into the LAN. */
  private static final Set<String> REGISTRIES =
      Set.of("docker.io", "ghcr.io", "quay.io", "lscr.io", "codeberg.org", "registry.gitlab.com");

  private static final int MAX_STACKS = 8;

  /** Returns that of a stack; empty for the node's own. */
  public static Optional<TenantSandbox> of(Engine engine, Tenancy tenancy, String stack) {
    return tenancy.owner(stack).map(it -> new TenantSandbox(engine, tenancy, it, stack));
  }

  /**
   * Returns what is refused of a new version; throws if it exceeds the quota.
   *
   * @param running the images that the stack has already
   */
  public List<Refusal> refusals(Yaml.Fields model, Map<String, byte[]> files, Set<String> running) {
    Set<String> known = new HashSet<>(running);
    tenancy.host().catalogue().apply(files).values().stream()
        .flatMap(it -> Stream.of(new String(it, StandardCharsets.UTF_8).split("[\\s\"',{}]+")))
        .filter(word -> word.matches("[^:].*:[^/]+"))
        .forEach(known::add);
    TenantPolicy policy = new TenantPolicy(tenant, stack, model);
    List<Refusal> refusals = policy.refusals(image -> known.contains(image) || isPublic(image));
    if (refusals.isEmpty()) {
      requireRoom(policy.memory());
    }
    return refusals;
  }

  private boolean isPublic(String image) {
    return !tenancy.host().privateImages()
        && !image.matches("(sha256:)?[0-9a-f]+")
        && REGISTRIES.contains(ImageReference.parse(image).registry().orElse("docker.io"))
        && !(engine.images().isHere(image) && engine.images().isOnlyHere(image));
  }

  /**
   * Returns the memory limits of a tenant's containers in bytes, summed by stack. A stack that is
   * down has none.
   */
  public static Map<String, Long> memory(Engine engine, Tenant tenant) {
    Map<String, Long> sums = new TreeMap<>();
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, ""))) {
      String project = container.labels().getOrDefault(ComposeLabels.PROJECT, "");
      try {
        if (tenant.stacks().containsKey(project)) {
          sums.merge(
              project, limit(engine.containers().inspect(container.id()), "Memory"), Long::sum);
        }
      } catch (EngineException e) {
        if (e.code() != EngineException.Code.NOT_FOUND) {
          throw e;
        }
      }
    }
    return sums;
  }

  private static long limit(ContainerDetail container, String name) {
    return container.hostConfig().get(name) instanceof Number number ? number.longValue() : 0;
  }

  /** Refuses unless the stack may have so many bytes of memory beside the tenant's others. */
  public void requireRoom(long wanted) {
    Map<String, Long> others = memory(engine, tenant);
    others.remove(stack);
    long left = tenant.quota().memory() - others.values().stream().mapToLong(Long::longValue).sum();
    if (wanted > left) {
      throw new TenantException(
          Code.FULL, Message.of("tenant-memory", stack, wanted >> 20, Math.max(0, left) >> 20));
    } else if (others.size() >= MAX_STACKS) {
      throw new TenantException(Code.FULL, Message.of("tenant-stacks", MAX_STACKS));
    }
  }

  /** Returns the model that is executed. */
  public Yaml.Fields confined(Yaml.Fields allowed) {
    return new TenantPolicy(tenant, stack, allowed).confined();
  }

  /** Mounts the tenant's disk. */
  public void mount() {
    tenancy.mount(tenant.login());
  }

  /**
   * Creates the volumes on the tenant's disk, before Compose would on Docker's. The images must be
   * here.
   */
  public void beforeCreate(Yaml.Fields run, Set<String> images) {
    requireRoom(new TenantPolicy(tenant, stack, run).memory());
    for (String image : images) {
      // Containers inherit labels, and the node steers by these.
      if (engine.images().inspect(image).labels().keySet().stream()
          .anyMatch(it -> it.startsWith("cloudy.") || it.startsWith("com.docker.swarm."))) {
        throw unconfined(image);
      }
    }
    mount();
    for (String key : run.object("volumes").fields().keySet()) {
      Place volume = Place.volume(key, stack + "_" + key);
      if (engine.volumes().find(volume.source()).isEmpty()) {
        Path folder = tenancy.volumes(stack).orElseThrow().resolve(volume.source());
        try {
          HostWrites.createFolder(engine, folder);
        } catch (IOException e) {
          throw new TenantException(
              Code.FULL, Message.of("part-file-failed", Message.of("action-write"), folder, e));
        }
        Moved.make(engine, stack, volume, folder);
      }
    }
  }

  /**
   * Checks what Docker has really made, and moves its writable layers to the disk. Precedes every
   * start.
   */
  public void beforeStart() {
    tenancy.host().isolation().check();
    mount();
    long memory = 0;
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, stack))) {
      ContainerDetail made = engine.containers().inspect(container.id());
      boolean limited =
          limit(made, "Memory") > 0 && limit(made, "PidsLimit") > 0 && limit(made, "NanoCpus") > 0;
      if (!limited
          || !made.mounts().stream().allMatch(this::isBounded)
          || !container.networks().stream().allMatch(this::isFirewalled)) {
        throw unconfined(container.name());
      }
      memory += limit(made, "Memory");
      tenancy.host().isolation().confine(tenant.number(), container.id());
    }
    requireRoom(memory);
  }

  private boolean isBounded(Mount mount) {
    return switch (mount.kind()) {
      case VOLUME ->
          Moved.folder(engine.volumes().inspect(mount.source()))
              .filter(it -> it.startsWith(tenancy.volumes(stack).orElseThrow()))
              .isPresent();
      case BIND -> mount.readOnly();
      case TMPFS -> true;
      case OTHER -> false;
    };
  }

  private boolean isFirewalled(String network) {
    return network.equals("none")
        || engine
            .networks()
            .inspect(network)
            .options()
            .getOrDefault(TenantPolicy.BRIDGE_NAME, "")
            .startsWith(TenantPolicy.BRIDGE);
  }

  private static TenantException unconfined(String what) {
    return new TenantException(Code.FORBIDDEN, Message.of("tenant-unconfined", what));
  }
}
