package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.UnnamedVolumes;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a new image that has started on a new volume while its old data lie unused, as when it
 * keeps them at another path. Such an app is healthy, and empty.
 *
 * @param before the model that ran before the update
 * @param after the one that runs now
 */
record AbandonedData(Engine engine, String stack, Yaml.Fields before, Yaml.Fields after) {
  private record Use(String service, String target, Place place, boolean readOnly) {
    boolean isAt(Use other) {
      return service.equals(other.service) && target.equals(other.target) && isOf(other);
    }

    boolean isOf(Use other) {
      return place.source().equals(other.place.source());
    }

    boolean isNestedWith(Use other) {
      return Path.of(target).startsWith(other.target) || Path.of(other.target).startsWith(target);
    }
  }

  /** Throws if one of these services, which have got another image, has done so. */
  void requireNone(Set<String> services) {
    List<Use> old = uses(before);
    List<Use> now = uses(after);
    try {
      for (Use added : now) {
        if (services.contains(added.service())
            && added.place().kind() == Place.Kind.VOLUME
            && !UnnamedVolumes.isNameless(added.place().source())
            && old.stream().noneMatch(added::isOf)) {
          Optional<Use> unused = unused(added, old, now);
          if (unused.isPresent()) {
            String source = unused.get().place().source();
            throw new StackException(
                Code.CONFLICT,
                Message.of("update-abandons-data", added.service(), added.target(), source));
          }
        }
      }
    } catch (IOException e) {
      throw new StackException(
          Code.FAILED, Message.of("app-data-not-inspected", stack, FileTrouble.message(e)), e);
    }
  }

  /** Old data that are mounted at a new path are there to be migrated. */
  private Optional<Use> unused(Use added, List<Use> old, List<Use> now) throws IOException {
    List<Use> staying = new ArrayList<>();
    for (Use it : old) {
      if (it.service().equals(added.service()) && !it.readOnly() && hasFiles(it)) {
        if (now.stream().noneMatch(it::isOf)) {
          return Optional.of(it);
        } else if (now.stream().anyMatch(it::isAt)) {
          staying.add(it);
        }
      }
    }
    // A volume that somebody has added to the file has a purpose of its own.
    boolean isOfImage =
        added.place().key().equals(UnnamedVolumes.key(added.service(), added.target()));
    if (!isOfImage || !hasFiles(added)) {
      return Optional.empty();
    }
    List<Use> nested = staying.stream().filter(added::isNestedWith).toList();
    List<Use> compared = nested.isEmpty() ? staying : nested;
    for (Use it : compared) {
      if (HostWrites.hasChangedSince(engine, it.place(), created(added.service()))) {
        return Optional.empty();
      }
    }
    return compared.stream().findFirst();
  }

  /** Docker notes a start only once the program runs, and may have written. */
  private Instant created(String service) {
    return new Projects(engine)
        .containers(stack).stream()
            .filter(it -> it.service().equals(service))
            .map(Container::created)
            .min(Instant::compareTo)
            .orElse(Instant.EPOCH);
  }

  private boolean hasFiles(Use use) throws IOException {
    Place place = use.place();
    boolean exists =
        place.kind() == Place.Kind.VOLUME
            ? engine.volumes().find(place.source()).isPresent()
            : Files.isDirectory(Path.of(place.source()));
    return exists && HostWrites.hasFiles(engine, place);
  }

  private List<Use> uses(Yaml.Fields run) {
    DeclaredMounts model = new DeclaredMounts(run);
    List<Use> uses = new ArrayList<>();
    for (String service : run.object("services").fields().keySet()) {
      for (var mount : model.of(service)) {
        String source = mount.source();
        if (!source.isEmpty()) {
          Place place =
              source.startsWith("/")
                  ? Place.folder("", source)
                  : Place.volume(source, model.volume(stack, source).name());
          uses.add(new Use(service, mount.target(), place, mount.readOnly()));
        }
      }
    }
    return uses;
  }
}
