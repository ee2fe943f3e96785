package community.cloudy.containers.stacks;

import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.Image;
import community.cloudy.containers.stacks.deploy.StackImages;
import community.cloudy.containers.tenants.TenantImages;
import java.util.Optional;
import java.util.function.Function;

/** Pulls the images of one stack; a tenant's within their limit. Methods block. */
record ImagePulls(String stack, StackStore store, Engine engine) {
  private Optional<TenantImages> limit() {
    return store.tenancy().owner(stack).map(it -> store.tenancy().images(engine, it));
  }

  Image pull(String name, Progress progress) {
    Function<Progress, Image> pull = watched -> StackImages.pull(engine.images(), name, watched);
    return limit().map(it -> it.pull(name, progress, pull)).orElseGet(() -> pull.apply(progress));
  }

  /** Does what {@link ImagePin#obtainBy} does. */
  Optional<ImagePin> obtain(ImagePin pin, Progress progress) {
    return pin.obtainBy(
        engine.images(), name -> engine.images().find(name).orElseGet(() -> pull(name, progress)));
  }

  /** Pulls for a later upgrade step, unless the steps before it may need the tenant's space. */
  void prefetch(String name, Progress progress) {
    if (engine.images().nameOf(name).isEmpty()
        && limit().filter(TenantImages::isScarce).isEmpty()) {
      Image unused = pull(name, progress);
    }
  }

  /** Frees a tenant's space. Must precede a version's pulls, which nothing is known to need yet. */
  void prune() {
    limit().filter(TenantImages::isScarce).ifPresent(it -> it.prune(PinnedImages.neededIn(store)));
  }
}
