package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Image;
import community.cloudy.containers.engine.ImageApi;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.containers.stacks.deploy.StackImages;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The very image of one service, in a version or a backup.
 *
 * @param name as the stack's files have it, or as Compose calls what it builds
 * @param id its content's; another image store or architecture has another
 * @param digest by which its registry gives it, for every architecture; empty if none is known
 * @param built whether the stack's files say how to build it
 * @param machine the architecture of the engine that had it
 */
public record ImagePin(
    String service, String name, String id, String digest, boolean built, String machine) {
  /** Checks the form. */
  public ImagePin {
    if (!service.matches("[a-zA-Z0-9._-]{1,128}")
        || !id.matches("sha256:[0-9a-f]{64}")
        || !digest.matches("(sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128})?")
        || !machine.matches("[a-z0-9_]{0,40}")) {
      throw new IllegalArgumentException("a pinned image is out of bounds");
    }
    try {
      ImageReference unused = ImageReference.parse(name);
    } catch (EngineException e) {
      throw new IllegalArgumentException("a pinned image's name is out of bounds", e);
    }
  }

  public static ImagePin of(
      ImageApi images, String service, String name, Image image, boolean built) {
    Optional<String> digest =
        Stream.concat(Stream.of(name), image.digests().stream())
            .filter(it -> !built && it.contains("@") && repository(it).equals(repository(name)))
            .map(it -> it.replaceFirst(".*@", ""))
            .findFirst();
    return new ImagePin(service, name, image.id(), digest.orElse(""), built, images.machine());
  }

  private static String repository(String name) {
    return name.replaceFirst("@.*", "")
        .replaceFirst(":[^/]*$", "")
        .replaceFirst("^((index\\.)?docker\\.io/)?(library/)?", "");
  }

  /** Returns {@code repository@digest}, if there is a digest. */
  public Optional<String> source() {
    return digest.isEmpty()
        ? Optional.empty()
        : Optional.of(ImageReference.parse(name).name() + "@" + digest);
  }

  /** Returns the same for an engine that has the image by the id {@code local}. */
  public ImagePin at(ImageApi images, String local) {
    return new ImagePin(service, name, local, digest, built, images.machine());
  }

  /** Tells whether it was made on a machine of another architecture. */
  public boolean isForeign(ImageApi images) {
    return !machine.equals(images.machine());
  }

  /**
   * Gets the image unless it is here. No tag is taken from another image.
   *
   * @param get finds or pulls an image by its name
   * @return the pin for this engine; empty if it has to be built
   * @throws StackException if nobody has it for this machine
   */
  public Optional<ImagePin> obtainBy(ImageApi images, Function<String, Image> get) {
    if (!isForeign(images) && images.isHere(id)) {
      return Optional.of(this);
    } else if (built) {
      return Optional.empty();
    }
    Image got = fetch(get);
    if (isForeign(images)
        ? digest.isEmpty() || !got.architecture().equals(images.machine())
        : digest.isEmpty() && !got.id().equals(id)) {
      throw new StackException(Code.FAILED, Message.of("image-is-another", name));
    }
    if (!name.contains("@") && !images.isHere(name)) {
      images.tag(got.id(), ImageReference.parse(name));
    }
    return Optional.of(at(images, got.id()));
  }

  private Image fetch(Function<String, Image> get) {
    try {
      return get.apply(source().orElse(name));
    } catch (EngineException e) {
      if (StackImages.isRegistrys(e)) {
        throw new StackException(Code.FAILED, Message.from(e), e);
      }
      throw e;
    }
  }
}
