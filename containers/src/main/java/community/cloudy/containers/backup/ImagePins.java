package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Image;
import community.cloudy.containers.engine.ImageApi;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.stacks.ImagePin;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Has a backup or a replica run the images that it was made with, although a tag names a newer one
 * by now.
 */
public record ImagePins(Engine engine, Stacks stacks) {

  /** Returns the digests of a stack's images by their names; what no registry has, has none. */
  public Map<String, String> of(String stack) {
    Map<String, String> digests = new TreeMap<>();
    stacks.pinnedImages().of(stack).stream()
        .filter(pin -> !pin.digest().isEmpty() && !pin.name().contains("@"))
        .forEach(pin -> digests.put(pin.name(), pin.digest()));
    return digests;
  }

  /** Returns the ids of a stack's images by their names. */
  public Map<String, String> ids(String stack) {
    Map<String, String> ids = new TreeMap<>();
    stacks.pinnedImages().of(stack).forEach(pin -> ids.put(pin.name(), pin.id()));
    return ids;
  }

  /**
   * Gets the images of a backup, and returns their pins for this engine. One that is gone fails a
   * {@code trial} and a replica. A restore goes on with its tag, since a refusal would leave people
   * no way to their data.
   */
  public List<ImagePin> obtain(
      String stack, Manifest backup, OwnImages.Loaded loaded, boolean trial, Progress progress) {
    ImageApi images = engine.images();
    List<ImagePin> pins = new ArrayList<>();
    for (ImagePin pin : backup.pins()) {
      try {
        Optional.ofNullable(loaded.ids().get(pin.id()))
            .map(id -> pin.at(images, id))
            .or(() -> stacks.pinnedImages().obtain(stack, pin, progress))
            .ifPresent(pins::add);
      } catch (StackException e) {
        // Its owner has to make such an image for each architecture.
        boolean madeAnew = pin.isForeign(images) && pin.digest().isEmpty();
        if (!madeAnew && (trial || backup.kind().isReplica())) {
          throw e;
        }
        progress.note(Message.of("image-replaced-by-tag", e, pin.name()).toString());
      }
    }
    return pins;
  }

  /** Returns the id of the newest backup of data that these images worked with. */
  public static Optional<String> newestWith(Backups backups, String stack, List<ImagePin> images) {
    List<String> ids = images.stream().map(ImagePin::id).toList();
    try {
      return backups.list().stream()
          .filter(it -> it.stack().equals(stack))
          .map(SavedStack::id)
          .filter(
              id -> {
                Manifest saved = backups.manifest(id);
                return saved.kind().canBeNewest()
                    && saved.pins().stream().map(ImagePin::id).toList().equals(ids);
              })
          .findFirst();
    } catch (BackupException e) {
      // It is only advice, and must not hide the failure that it is added to.
      return Optional.empty();
    }
  }

  /** For a replica of an earlier release, has each name mean its image, or throws why it cannot. */
  void get(Parcel.Copy copy, Opened opened, String stack, Progress progress) throws IOException {
    if (!opened.manifest().pins().isEmpty()) {
      return;
    }
    String machine = engine.images().machine();
    Map<String, String> digests = new TreeMap<>(copy.images());
    for (Manifest.Image saved : opened.manifest().savedImages()) {
      if (saved.architecture().equals(machine)) {
        digests.remove(saved.name());
        // The restore itself loads a missing image, and builds one that Compose has built.
        if (saved.services().isEmpty()
            && engine.images().isHere(saved.name())
            && !is(saved.name(), saved.id())) {
          refuseIfUsed(saved.name(), stack);
          try (InputStream tar = opened.image(saved)) {
            engine.images().load(tar, OwnImages.LONG);
          }
        }
      }
    }
    digests.forEach(
        (name, digest) -> {
          if (!has(name, digest) && !is(name, copy.imageIds().getOrDefault(name, ""))) {
            progress.report(Message.of("action-get", name), 0, Progress.UNKNOWN);
            pull(name, digest, stack);
          }
        });
  }

  private void pull(String name, String digest, String stack) {
    ImageReference named = ImageReference.parse(name);
    String pinned = named.name() + "@" + digest;
    Image got =
        engine
            .images()
            .nameOf(pinned)
            .map(engine.images()::inspect)
            .orElseGet(() -> engine.images().pull(ImageReference.parse(pinned), any -> {}));
    if (!is(name, got.id())) {
      refuseIfUsed(name, stack);
      engine.images().tag(got.id(), named);
    }
  }

  /** Another stack would get this image at its next start. A trial gets its own again each time. */
  private void refuseIfUsed(String name, String stack) {
    for (String other : stacks.names()) {
      if (!other.equals(stack)
          && !stacks.queries().isTrial(other)
          && stacks.queries().neededImages(other).stream().anyMatch(it -> it.name().equals(name))) {
        throw new BackupException(
            RefusedException.Code.CONFLICT, Message.of("image-name-in-use", name));
      }
    }
  }

  private boolean is(String name, String id) {
    return engine.images().ids(Set.of(name)).contains(id);
  }

  private boolean has(String name, String digest) {
    return engine.images().isHere(name)
        && engine.images().inspect(name).digests().stream().anyMatch(it -> it.endsWith(digest));
  }
}
