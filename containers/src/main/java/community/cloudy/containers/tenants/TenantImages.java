package community.cloudy.containers.tenants;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.CodedProgress;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Image;
import community.cloudy.containers.engine.Pruned;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Limits what one tenant's pulls add to Docker's disk. An image that was already here costs them
 * nothing. Methods block.
 *
 * @param file notes for whom each image was pulled
 * @param limit bytes
 */
public record TenantImages(Engine engine, Path file, int tenant, long limit) {
  private static final Object WRITING = new Object();
  private static final long KEEP_FREE = 256L << 20;

  /** Tenants' numbers by image id. */
  record Pulled(Map<String, Integer> images) {
    Pulled {
      images = Map.copyOf(images);
    }
  }

  private StateFile<Pulled> state() {
    return StateFile.of(file, Pulled.class, new Pulled(Map.of()));
  }

  private Predicate<Image> isTheirs() {
    Map<String, Integer> pulled = state().get().images();
    return image -> pulled.getOrDefault(image.id(), -1) == tenant;
  }

  /** Returns the bytes of their images; a shared layer counts for each. */
  public long used() {
    return engine.images().list().stream().filter(isTheirs()).mapToLong(Image::size).sum();
  }

  /** Tells whether they have used more than half, so that a new version may not fit. */
  public boolean isScarce() {
    return used() > limit / 2;
  }

  /** Removes their images that no container uses, except for the ids in {@code needed}. */
  public void prune(Set<String> needed) {
    Pruned unused = engine.images().removeUnused(isTheirs().and(it -> !needed.contains(it.id())));
  }

  /** Runs {@code pull}, and refuses as soon as the image proves too large; it does not stay. */
  public Image pull(String name, Progress progress, Function<Progress, Image> pull) {
    long left = limit - used();
    Set<String> before = ids();
    Image image = watch(name, left, progress, pull);
    if (!before.contains(image.id())) {
      note(image);
      if (image.size() > left) {
        Pruned unused = engine.images().removeUnused(it -> it.id().equals(image.id()));
        throw tooLarge(name, left);
      }
    }
    return image;
  }

  /** A registry tells only compressed sizes, so the disk is watched too. */
  private Image watch(String name, long left, Progress progress, Function<Progress, Image> pull) {
    File disk = engine.imageFolder().toFile();
    long free = disk.getUsableSpace();
    AtomicReference<TenantException> refusal = new AtomicReference<>();
    CodedProgress watched =
        (step, done, total) -> {
          long now = disk.getUsableSpace();
          if (total > left || free - now > 2 * limit + KEEP_FREE) {
            refusal.set(tooLarge(name, left));
          } else if (free > 0 && now < KEEP_FREE) {
            refusal.set(new TenantException(Code.FULL, Message.of("tenant-image-disk-full", name)));
          }
          throwIfSet(refusal);
          progress.report(step, done, total);
        };
    try {
      return pull.apply(watched);
    } catch (EngineException e) {
      throwIfSet(refusal);
      throw e;
    }
  }

  private static void throwIfSet(AtomicReference<TenantException> refusal) {
    TenantException found = refusal.get();
    if (found != null) {
      throw found;
    }
  }

  private Set<String> ids() {
    return engine.images().list().stream().map(Image::id).collect(Collectors.toSet());
  }

  private void note(Image image) {
    synchronized (WRITING) {
      Map<String, Integer> pulled = new TreeMap<>(state().get().images());
      pulled.keySet().retainAll(ids());
      pulled.put(image.id(), tenant);
      state().change(old -> new Pulled(pulled));
    }
  }

  private TenantException tooLarge(String name, long left) {
    return new TenantException(
        Code.FULL, Message.of("tenant-images", name, Math.max(0, left) >> 20, limit >> 20));
  }
}
