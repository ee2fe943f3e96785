package community.cloudy.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.ListContainersCmd;
import com.github.dockerjava.api.command.TopContainerResponse;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Statistics;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What can be done with containers. {@code container} is a name or an id. May be called from any
 * thread, and blocks; all methods throw {@link EngineException}.
 */
public final class ContainerApi {

  private static final Duration LAYER_PATIENCE = Duration.ofHours(2);

  private final Connection connection;
  private final SwarmApi swarm;

  ContainerApi(Connection connection, SwarmApi swarm) {
    this.connection = connection;
    this.swarm = swarm;
  }

  /**
   * Returns all containers, stopped ones too.
   *
   * @param labels those it must have; an empty value stands for any
   */
  public List<Container> list(Map<String, String> labels) {
    List<String> wanted =
        labels.entrySet().stream()
            .map(
                label ->
                    label.getKey() + (label.getValue().isEmpty() ? "" : "=" + label.getValue()))
            .toList();
    return connection.ask(
        Message.of("action-list-containers"),
        client -> {
          ListContainersCmd command = client.listContainersCmd().withShowAll(true);
          if (!wanted.isEmpty()) {
            command.withLabelFilter(wanted);
          }
          return command.exec().stream()
              .map(found -> ContainerReader.summary(Raw.of(found)))
              .toList();
        });
  }

  /** Returns all there is to know of one. */
  public ContainerDetail inspect(String container) {
    return inspect(container, ContainerReader::detail);
  }

  private <T> T inspect(String container, Function<Raw, T> reader) {
    Names.container(container);
    return connection.ask(
        Message.of("action-inspect-container", container),
        client -> reader.apply(Raw.of(client.inspectContainerCmd(container).exec())));
  }

  /** Returns the settings of one that do not concern the node. */
  public Configuration configuration(String container) {
    return inspect(container, Configuration::read);
  }

  /** Makes one, from an image that is here, and returns its id. It does not run yet. */
  public String create(ContainerRequest request) {
    return connection.change(
        Message.of("action-create-container", request.image()),
        client -> ContainerMaker.command(client, request).exec().getId());
  }

  /**
   * Makes one for which the engine sets up no network at all, not even the names of {@code none}:
   * that takes it as long as the rest of a start.
   */
  public String createOffline(ContainerRequest request) {
    return connection.change(
        Message.of("action-create-container", request.image()),
        client -> ContainerMaker.command(client, request).withNetworkDisabled(true).exec().getId());
  }

  /** Starts one; does nothing if it runs. */
  public void start(String container) {
    act(
        Message.of("action-start"),
        container,
        client -> client.startContainerCmd(container).exec());
  }

  /** Asks one to end, and kills it after {@code grace}; does nothing if it does not run. */
  public void stop(String container, Duration grace) {
    act(
        Message.of("action-stop"),
        container,
        grace,
        client -> client.stopContainerCmd(container).withTimeout(seconds(grace)).exec());
    awaitRecorded(container);
  }

  /** Docker answers a stop before its list shows it. Inspecting waits for the container's lock. */
  private void awaitRecorded(String container) {
    try {
      Raw unused = inspect(container, raw -> raw);
    } catch (EngineException e) {
      // One that was started with --rm is gone by now.
      if (e.code() != EngineException.Code.NOT_FOUND) {
        throw e;
      }
    }
  }

  /** Stops one like {@link #stop(String, Duration)}, and starts it. */
  public void restart(String container, Duration grace) {
    act(
        Message.of("action-restart"),
        container,
        grace,
        client -> client.restartContainerCmd(container).withTimeout(seconds(grace)).exec());
  }

  private static int seconds(Duration grace) {
    return Math.toIntExact(Math.min(Math.max(grace.toSeconds(), 0), 3600));
  }

  /** Sends it a signal, such as {@code SIGHUP}. */
  public void kill(String container, String signal) {
    Names.signal(signal);
    act(
        Message.of("action-signal", signal),
        container,
        client -> client.killContainerCmd(container).withSignal(signal).exec());
  }

  /** Freezes one. */
  public void pause(String container) {
    act(
        Message.of("action-pause"),
        container,
        client -> client.pauseContainerCmd(container).exec());
  }

  /** Says when the engine starts it by itself, as Compose does: {@code on-failure:3}, for one. */
  public void restartWhen(String container, String policy) {
    // The library's own "no" has an empty name, which the engine takes for no change.
    String[] parts = policy.split(":", 2);
    var parsed =
        Mappers.STRICT.convertValue(
            Map.of("Name", parts[0], "MaximumRetryCount", parts.length > 1 ? parts[1] : "0"),
            com.github.dockerjava.api.model.RestartPolicy.class);
    act(
        Message.of("action-change"),
        container,
        client -> client.updateContainerCmd(container).withRestartPolicy(parsed).exec());
  }

  /** Lets a frozen one go on. */
  public void unpause(String container) {
    act(
        Message.of("action-unpause"),
        container,
        client -> client.unpauseContainerCmd(container).exec());
  }

  /**
   * Removes one.
   *
   * @param force whether it is killed if it runs
   * @param volumes whether its volumes without a name go, too
   */
  public void remove(String container, boolean force, boolean volumes) {
    act(
        Message.of("action-remove"),
        container,
        client ->
            client
                .removeContainerCmd(container)
                .withForce(force)
                .withRemoveVolumes(volumes)
                .exec());
  }

  /** Gives one another name. */
  public void rename(String container, String name) {
    Names.container(name);
    act(
        Message.of("action-rename"),
        container,
        client -> client.renameContainerCmd(container).withName(name).exec());
  }

  private void act(Message verb, String container, Consumer<DockerClient> command) {
    act(verb, container, Duration.ZERO, command);
  }

  private void act(Message verb, String container, Duration grace, Consumer<DockerClient> command) {
    Names.container(container);
    connection.change(
        Message.of("action-on-container", verb, container),
        grace,
        client -> {
          try {
            command.accept(client);
          } catch (NotModifiedException e) {
            // It was so already.
          }
          return true;
        });
  }

  /** Tells whether one that runs is known not to react to its stop signal. */
  public boolean ignoresStop(String container) {
    Raw found = inspect(container, raw -> raw);
    return StopSignal.isIgnored(
        found.object("Config").text("StopSignal"),
        Long.toString(found.object("State").number("Pid")),
        top(container, StopSignal.PS_ARGUMENTS).rows());
  }

  /** Returns the processes of one that runs. */
  public ProcessTable top(String container) {
    return top(container, "-ef");
  }

  private ProcessTable top(String container, String psArguments) {
    Names.container(container);
    return connection.ask(
        Message.of("action-list-processes", container),
        client -> {
          TopContainerResponse found =
              client.topContainerCmd(container).withPsArgs(psArguments).exec();
          return new ProcessTable(
              List.of(found.getTitles()),
              Arrays.stream(found.getProcesses()).map(List::of).toList());
        });
  }

  /**
   * Reads the log of one. The engine forgets what its log rotation has dropped.
   *
   * @return the stream, open
   */
  public EngineStream logs(
      String container, LogOptions options, EngineStream.Listener<LogLine> listener) {
    Names.container(container);
    ContainerDetail detail = inspect(container);
    LogStream stream = new LogStream(connection, detail.id(), options, listener);
    stream.open();
    return stream;
  }

  /** Reads the log like the other, of a container that may be on another node of a Swarm. */
  public EngineStream logs(
      Container container, LogOptions options, EngineStream.Listener<LogLine> listener) {
    boolean isTask = container.id().equals(container.labels().get(ComposeLabels.TASK));
    return isTask
        ? swarm.logs(container.id(), options, listener)
        : logs(container.id(), options, listener);
  }

  /**
   * Reads about each second what one uses; ends when the container is removed.
   *
   * @return the stream, open
   */
  public EngineStream stats(String container, EngineStream.Listener<Stats> listener) {
    Names.container(container);
    EngineStream.Listener<Statistics> reader =
        new EngineStream.Listener<>() {
          @Override
          public void next(Statistics sample) {
            StatsReader.read(Raw.of(sample)).ifPresent(listener::next);
          }

          @Override
          public void ended() {
            listener.ended();
          }

          @Override
          public void failed(EngineException reason) {
            listener.failed(reason);
          }
        };
    return connection.stream(
        Message.of("action-read-container-usage", container),
        reader,
        (client, feed) -> client.statsCmd(container).exec(feed));
  }

  /**
   * Runs a command in one that runs, to its end.
   *
   * @param argv program and arguments; no shell
   * @param atMost how long to wait for it; it runs on when that is over
   * @param maxOutput bytes kept of each stream
   */
  public ExecResult exec(String container, List<String> argv, Duration atMost, int maxOutput) {
    Names.container(container);
    return new Execution(connection, container, argv).run(atMost, maxOutput);
  }

  /** Runs its health check now, which the engine's own verdict ignores; false if it has none. */
  public boolean passesHealthCheck(String container, Duration atMost) {
    List<String> command = inspect(container, ContainerReader::healthCommand);
    return !command.isEmpty() && exec(container, command, atMost, 0).exitCode() == 0;
  }

  /**
   * Gives {@code each} the paths that were added, changed or deleted in its writable layer, with
   * their folders, and whether they were deleted. The engine walks the whole image for that.
   */
  public void changedPaths(String container, BiConsumer<String, Boolean> each) {
    readLayer(container, reader -> reader.changes(each));
  }

  /**
   * Writes these absolute paths of one as a tar, without what is in the folders among them.
   *
   * @param paths each folder before its contents
   * @throws IOException if {@code out} takes no more, or the engine's answer breaks off
   */
  public void copyOut(String container, Set<String> paths, OutputStream out) throws IOException {
    List<IOException> failed = new ArrayList<>();
    readLayer(
        container,
        reader -> {
          try {
            reader.copy(paths, out);
          } catch (IOException e) {
            failed.add(e);
          }
        });
    if (!failed.isEmpty()) {
      throw failed.get(0);
    }
  }

  private void readLayer(String container, Consumer<LayerReader> read) {
    Names.container(container);
    Message action = Message.of("action-inspect-container", container);
    EngineVersion version = connection.open(action).version();
    connection.askApart(
        action,
        LAYER_PATIENCE,
        http -> {
          read.accept(new LayerReader(http, version, container));
          return true;
        });
  }

  /** Unpacks a tar at its root. */
  public void copyIn(String container, InputStream tar) {
    act(
        Message.of("action-change"),
        container,
        LAYER_PATIENCE,
        client ->
            client
                .copyArchiveToContainerCmd(container)
                .withTarInputStream(tar)
                .withRemotePath("/")
                .exec());
  }

  /** Returns the bytes of a file in one; 0 if it is no regular file, or not there. */
  public long fileSize(String container, String path) {
    Names.container(container);
    return connection.askOn(
        Message.of("action-inspect-container", container),
        opened -> new LayerReader(opened.http(), opened.version(), container).size(path));
  }
}
