package community.cloudy.containers.engine;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.transport.DockerHttpClient;
import community.cloudy.base.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The container engine of this node, whether or not it is there: the public face of this room.
 *
 * <p>Nothing is opened before it is used. When the engine is away, each request fails at once with
 * {@link EngineException.Code#UNAVAILABLE}, and the next finds out for itself whether it is back.
 * Methods may be called from any thread and block, at most for the configured timeout.
 */
public final class Engine implements AutoCloseable {
  private static final int MAX_USAGE = 64 << 20;

  private final Connection connection;
  private final EngineWatch watch;
  private final InstantSource clock;
  private final ContainerApi containers;
  private final ImageApi images;
  private final VolumeApi volumes;
  private final NetworkApi networks;
  private final SwarmApi swarm;

  private Engine(EngineConfig config, InstantSource clock, RandomGenerator random) {
    this.clock = clock;
    connection = new Connection(config);
    watch = new EngineWatch(connection, clock, random);
    swarm = new SwarmApi(connection);
    containers = new ContainerApi(connection, swarm);
    images = new ImageApi(connection, containers, clock);
    volumes = new VolumeApi(connection);
    networks = new NetworkApi(connection);
  }

  /**
   * Returns the engine at {@code config}, which need not be there.
   *
   * @param clock the time of day
   * @param random spreads attempts to reconnect
   */
  public static Engine at(EngineConfig config, InstantSource clock, RandomGenerator random) {
    return new Engine(config, clock, random);
  }

  /** Returns the door to containers. */
  public ContainerApi containers() {
    return containers;
  }

  /** Returns the door to images. */
  public ImageApi images() {
    return images;
  }

  /** Returns the door to volumes. */
  public VolumeApi volumes() {
    return volumes;
  }

  /** Returns the door to networks. */
  public NetworkApi networks() {
    return networks;
  }

  /** Returns the door to the Swarm that it manages, if it does. */
  public SwarmApi swarm() {
    return swarm;
  }

  /** Returns whether the engine can be used; asks it unless its events are being read. */
  public EngineStatus status() {
    return watch.status().filter(any -> !connection.isGivenUp()).orElseGet(this::ask);
  }

  /**
   * Does work that somebody waits for. If the engine does not answer a ping within ten seconds, the
   * work's requests fail at once, instead of each after the timeout. Other threads keep their
   * patience.
   */
  public <T> T withoutWaitingIfFrozen(Supplier<T> work) {
    return connection.unlessSilent(Duration.ofSeconds(10), work);
  }

  private EngineStatus ask() {
    try {
      return new EngineStatus.Ok(
          clock.instant(), connection.version(Message.of("action-use-engine")));
    } catch (EngineException e) {
      return watch.unknown(e);
    }
  }

  /**
   * Returns how the engine is set up.
   *
   * @throws EngineException UNAVAILABLE also for a snap, which cannot mount the node's folders
   */
  public EngineInfo info() {
    Message action = Message.of("action-read-engine-setup");
    EngineVersion version = connection.version(action);
    return connection.ask(
        action,
        client -> {
          Raw raw = Raw.of(client.infoCmd().exec());
          if (raw.text("DockerRootDir").startsWith("/var/snap/")) {
            throw new EngineException(
                EngineException.Code.UNAVAILABLE, Message.of("engine-is-snap"));
          }
          return new EngineInfo(
              version,
              raw.text("DockerRootDir"),
              raw.text("Driver"),
              raw.text("CgroupVersion").equals("2") ? 2 : 1,
              raw.flag("MemoryLimit"),
              raw.flag("LiveRestoreEnabled"),
              raw.object("Swarm").flag("ControlAvailable"),
              raw.texts("Warnings"));
        });
  }

  /** Returns the folder of its images, which may be on another disk than its volumes. */
  public Path imageFolder() {
    return connection.ask(
        Message.of("action-read-engine-setup"),
        client -> ImageFolder.of(Raw.of(client.infoCmd().exec()), ImageFolder.CONTAINERD_CONFIG));
  }

  /** Returns the runtime of containers that name none. */
  public String defaultRuntime() {
    return connection.ask(
        Message.of("action-read-engine-setup"),
        client -> Raw.of(client.infoCmd().exec()).text("DefaultRuntime"));
  }

  /** Returns what fills its disk. The engine takes long to add it up. */
  public DiskUsage diskUsage() {
    return connection.askOn(Message.of("action-read-engine-disk"), Engine::diskUsage);
  }

  private static DiskUsage diskUsage(Connection.Opened opened) {
    DockerHttpClient.Request request =
        DockerHttpClient.Request.builder()
            .method(DockerHttpClient.Request.Method.GET)
            .path("/v" + opened.version().api() + "/system/df")
            .build();
    try (DockerHttpClient.Response response = opened.http().execute(request)) {
      if (response.getStatusCode() != 200) {
        throw new com.github.dockerjava.api.exception.DockerException(
            new String(
                response.getBody().readNBytes(4096), java.nio.charset.StandardCharsets.UTF_8),
            response.getStatusCode());
      }
      JsonNode usage = mapper().readTree(response.getBody());
      Map<String, Long> volumes = new HashMap<>();
      usage
          .path("Volumes")
          .forEach(
              volume ->
                  volumes.put(
                      volume.path("Name").asText(),
                      volume.path("UsageData").path("Size").asLong(-1)));
      return new DiskUsage(
          usage.path("LayersSize").asLong(),
          sum(usage.path("Containers"), "SizeRw"),
          volumes,
          sum(usage.path("BuildCache"), "Size"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ObjectMapper mapper() {
    ObjectMapper mapper = new ObjectMapper();
    mapper
        .getFactory()
        .setStreamReadConstraints(
            StreamReadConstraints.builder().maxDocumentLength(MAX_USAGE).build());
    return mapper;
  }

  private static long sum(JsonNode items, String key) {
    long sum = 0;
    for (JsonNode item : items) {
      sum += item.path(key).asLong();
    }
    return sum;
  }

  /**
   * Tells {@code listener} what happens, from now on until the returned thing is run. While there
   * are listeners, one connection is kept and made again when it is lost. The status is told at
   * once, or as soon as it is known.
   */
  public Runnable listen(EngineListener listener) {
    return watch.listen(listener);
  }

  /** Ends all streams and connections. */
  @Override
  public void close() {
    watch.close();
    connection.close();
  }
}
