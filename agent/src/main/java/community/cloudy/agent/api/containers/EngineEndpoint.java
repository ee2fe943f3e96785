package community.cloudy.agent.api.containers;

import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Redaction;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.containers.data.Sizes;
import community.cloudy.containers.engine.DiskUsage;
import community.cloudy.containers.engine.EngineInfo;
import community.cloudy.containers.engine.EngineStatus;
import community.cloudy.containers.engine.Network;
import community.cloudy.containers.engine.Volume;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.services.spi.json.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Tells how the engine is, and of its volumes and networks. */
final class EngineEndpoint {
  private final EngineCalls engine;

  EngineEndpoint(EngineCalls engine) {
    this.engine = engine;
  }

  record Engine(
      State state,
      @Doc("Why it is unknown, and what to do.") @Sentence Optional<String> reason,
      @Flat Optional<About> about,
      Instant since,
      @Doc("Why containers are not announced, by their name.") Map<String, String> notAnnounced) {
    enum State {
      OK,
      UNKNOWN
    }
  }

  record About(
      String version,
      String apiVersion,
      String system,
      String kernel,
      String root,
      String storage,
      int cgroups,
      boolean limitsMemory,
      boolean liveRestore,
      boolean managesSwarm,
      List<String> warnings) {
    static About of(EngineInfo info) {
      return new About(
          info.version().engine(),
          info.version().api(),
          info.version().system(),
          info.version().kernel(),
          info.root(),
          info.storage(),
          info.cgroups(),
          info.limitsMemory(),
          info.liveRestore(),
          info.managesSwarm(),
          info.warnings());
    }
  }

  @Doc("In bytes.")
  record EngineUsage(long images, long containers, long buildCache, Map<String, Long> volumes) {}

  record Volumes(List<VolumeJson> volumes) {}

  record VolumeJson(
      String name, String driver, Map<String, String> labels, Map<String, String> options) {
    static VolumeJson of(Volume volume, Redaction redaction) {
      return new VolumeJson(
          volume.name(),
          volume.driver(),
          redaction.labels(volume.labels()),
          redaction.labels(volume.options()));
    }
  }

  record ContainerNetworks(List<ContainerNetwork> networks) {}

  record ContainerNetwork(
      String id,
      String name,
      String driver,
      boolean internal,
      List<String> subnets,
      Map<String, String> labels) {
    static ContainerNetwork of(Network network, Redaction redaction) {
      return new ContainerNetwork(
          network.id(),
          network.name(),
          network.driver(),
          network.internal(),
          network.subnets(),
          redaction.labels(network.labels()));
    }
  }

  record Removed(String removed) {}

  CompletableFuture<Reply> engine(Call call) {
    return engine.answer(EngineEndpoint::engine);
  }

  private static Engine engine(ContainerHost host) {
    EngineStatus status = host.engine().status();
    Optional<String> reason =
        status instanceof EngineStatus.Unknown unknown
            ? Optional.of(unknown.reason())
            : Optional.empty();
    return new Engine(
        reason.isPresent() ? Engine.State.UNKNOWN : Engine.State.OK,
        reason,
        reason.isPresent() ? Optional.empty() : Optional.of(About.of(host.engine().info())),
        status.since(),
        host.notAnnounced());
  }

  CompletableFuture<Reply> usage(Call call) {
    return engine.answer(
        host -> {
          DiskUsage usage = host.engine().diskUsage();
          Map<String, Long> volumes = new TreeMap<>(usage.volumes());
          volumes.values().removeIf(bytes -> bytes < 0);
          return new EngineUsage(usage.images(), usage.containers(), usage.buildCache(), volumes);
        });
  }

  CompletableFuture<Reply> volumes(Call call) {
    return engine.answer(
        host ->
            new Volumes(
                host.engine().volumes().list().stream()
                    .map(volume -> VolumeJson.of(volume, Redaction.of(call.caller())))
                    .toList()));
  }

  CompletableFuture<Reply> removeVolume(Call call) {
    call.body().end();
    return engine.answer(
        host -> {
          Sizes.removeVolume(host.engine(), call.at("name"));
          return new Removed(call.at("name"));
        });
  }

  CompletableFuture<Reply> networks(Call call) {
    return engine.answer(
        host ->
            new ContainerNetworks(
                host.engine().networks().list().stream()
                    .map(network -> ContainerNetwork.of(network, Redaction.of(call.caller())))
                    .toList()));
  }

  CompletableFuture<Reply> removeNetwork(Call call) {
    call.body().end();
    return engine.answer(
        host -> {
          host.engine().networks().remove(call.at("name"));
          return new Removed(call.at("name"));
        });
  }
}
