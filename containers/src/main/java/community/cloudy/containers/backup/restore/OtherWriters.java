package community.cloudy.containers.backup.restore;

import community.cloudy.containers.Links;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.HostData;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.StackData;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Mount;
import community.cloudy.containers.stacks.Stacks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether something other than one stack writes to a host folder or volume. */
record OtherWriters(Engine engine, Stacks stacks, String stack) {
  /** Syncthing's marker: a rollback there would be sent to every other device. */
  private static final String SYNCED = ".stfolder";

  /** Tells whether another stack, any other container or Syncthing may write {@code place}. */
  boolean write(Place place) {
    Optional<Path> folder =
        (place.kind() == Place.Kind.FOLDER ? Optional.of(place.source()) : boundTo(place.source()))
            .map(Path::of);
    return folder.filter(OtherWriters::isSynced).isPresent()
        || Stream.concat(ofStacks(), ofContainers())
            .anyMatch(
                source ->
                    source.equals(place.source())
                        || (source.startsWith("/")
                            && folder.filter(it -> overlap(it, Path.of(source))).isPresent()));
  }

  private static boolean overlap(Path one, Path other) {
    Path first = Links.followIfSeen(one);
    Path second = Links.followIfSeen(other);
    return first.startsWith(second) || second.startsWith(first);
  }

  private static boolean isSynced(Path folder) {
    for (Path at = folder; at != null; at = at.getParent()) {
      if (Files.exists(at.resolve(SYNCED))) {
        return true;
      }
    }
    return false;
  }

  /** Stacks that are down have no containers. */
  private Stream<String> ofStacks() {
    return stacks.names().stream()
        .filter(name -> !name.equals(stack))
        .flatMap(
            name ->
                StackData.declared(
                    stacks.storage().lastRun(name), name, home(name), LinkedFolders.NONE)
                    .stream())
        .map(Place::source);
  }

  /** Without its record, all of a stack's folders count as shared. */
  private Path home(String name) {
    return stacks.queries().isReadable(name) ? stacks.queries().home(name) : stacks.work();
  }

  private Stream<String> ofContainers() {
    return engine.containers().list(Map.of()).stream()
        .filter(
            it ->
                !stack.equals(it.labels().get(ComposeLabels.PROJECT))
                    && !it.labels().containsKey(Carrier.LABEL))
        .flatMap(it -> StackData.mounts(engine, it).stream())
        .filter(mount -> !mount.readOnly())
        .flatMap(
            mount ->
                mount.kind() == Mount.Kind.VOLUME
                    ? Stream.concat(Stream.of(mount.source()), boundTo(mount.source()).stream())
                    : Stream.of(mount.source()));
  }

  private Optional<String> boundTo(String volume) {
    return engine
        .volumes()
        .find(volume)
        .flatMap(it -> HostData.device(it.options()))
        .map(Path::toString);
  }
}
