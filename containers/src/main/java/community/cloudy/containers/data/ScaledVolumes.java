package community.cloudy.containers.data;

import community.cloudy.base.Message;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The anonymous volumes of a service with several containers. Compose cannot give a container a
 * volume of its own by name, so each new container gets a copy of the one with its key.
 */
public final class ScaledVolumes {
  private ScaledVolumes() {}

  private static boolean hasScaled(Yaml.Fields run) {
    Yaml.Fields services = run.object("services");
    return services.fields().keySet().stream()
        .map(services::object)
        .anyMatch(UnnamedVolumes::isScaled);
  }

  /** Moves the data into the containers that have never run. A crash leaves the source whole. */
  public static void fill(Engine engine, String stack, Yaml.Fields run) {
    if (!hasScaled(run)) {
      return;
    }
    for (Container container : engine.containers().list(Map.of(ComposeLabels.PROJECT, stack))) {
      for (Mount mount : StackData.mounts(engine, container)) {
        String key = UnnamedVolumes.key(container.instance(), mount.target());
        String source = new DeclaredMounts(run).volume(stack, key).name();
        if (container.state() == ContainerState.CREATED
            && UnnamedVolumes.isNameless(mount)
            && !source.equals(mount.source())
            && engine.volumes().find(source).isPresent()) {
          move(engine, Place.volume(key, source), Place.volume(key, mount.source()));
        }
      }
    }
  }

  /** Returns an exchange's note with the volumes to which its data have been moved since. */
  public static Exchanges.Note follow(Engine engine, Yaml.Fields run, Exchanges.Note note) {
    if (!hasScaled(run)) {
      return note;
    }
    Map<String, String> used = UnnamedVolumes.used(engine, note.stack(), run);
    return note.moved(
        it ->
            used.containsKey(it.key()) && engine.volumes().find(it.source()).isEmpty()
                ? Place.volume(it.key(), used.get(it.key()))
                : it);
  }

  private static void move(Engine engine, Place from, Place to) {
    try (Carrier carrier = Carrier.at(engine, List.of(from, to))) {
      carrier.empty(1);
      carrier.run("cp", "--archive", carrier.within(0, "."), carrier.within(1, ""));
      carrier.run("sync", "--file-system", carrier.within(1, ""));
    } catch (IOException e) {
      throw new EngineException(
          EngineException.Code.FAILED,
          Message.of("deed-failed", Message.of("action-copy", from.key()), FileTrouble.message(e)),
          e);
    }
    new StackData(List.of(from), List.of()).remove(engine, false);
  }
}
