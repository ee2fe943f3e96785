package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.CodedProgress;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Image;
import community.cloudy.containers.engine.ImageApi;
import community.cloudy.containers.lifecycle.StackRecord;
import community.cloudy.containers.stacks.deploy.StackImages;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The very images of this node's stacks, and the updates that change only those. Thread-safe;
 * blocks.
 */
public final class PinnedImages {
  private final Stacks stacks;
  private final StackStore store;
  private final Updates updates;
  private final Wishes wishes;

  PinnedImages(Stacks stacks, StackStore store, Updates updates, Wishes wishes) {
    this.stacks = stacks;
    this.store = store;
    this.updates = updates;
    this.wishes = wishes;
  }

  private VersionImages versions(String name) {
    return stacks.controllers().runtime(name).images();
  }

  /** Returns the images that last ran on a stack's data. */
  public List<ImagePin> of(String name) {
    stacks.managed(name);
    return versions(name).current();
  }

  /** Returns the same for a backup of {@code files}, in which somebody may have edited a tag. */
  public List<ImagePin> of(String name, StackFiles files) {
    boolean areApplied =
        stacks.appliedFiles(name).content().entrySet().stream()
            .allMatch(it -> Arrays.equals(it.getValue(), files.content().get(it.getKey())));
    return areApplied ? of(name) : versions(name).currentAsNamed();
  }

  /** Records the images of stacks that an earlier release took down; a start does so for others. */
  public void adoptStopped() {
    for (String name : store.names()) {
      StackStore.ifReadable(() -> store.journal(name))
          .filter(it -> !it.up() && it.applied() != 0)
          .flatMap(it -> StackStore.ifReadable(() -> ids(store, name, it.applied())))
          .filter(Set::isEmpty)
          .ifPresent(any -> stacks.controllers().of(name).ifFree(versions(name)::adopt));
    }
  }

  /** Returns the ids that must stay: of applied versions, of updates, and of the images before. */
  public Set<String> needed() {
    return neededIn(store);
  }

  /** Returns the same for the stacks of {@code store}. */
  public static Set<String> neededIn(StackStore store) {
    Set<String> ids = new HashSet<>();
    store
        .names()
        .forEach(name -> store.unlessGone(name, () -> needed(store, name)).ifPresent(ids::addAll));
    return ids;
  }

  private static Set<String> needed(StackStore store, String name) {
    StackRecord record = store.journal(name).state();
    Set<String> ids = ids(store, name, record.applied());
    store.versions(name).list().stream()
        .filter(it -> it.outcome().equals("applied"))
        .map(it -> ids(store, name, it.number()))
        .filter(it -> !ids.containsAll(it))
        .reduce((older, newer) -> newer)
        .ifPresent(ids::addAll);
    ids.addAll(ids(store, name, record.intended()));
    return ids;
  }

  private static Set<String> ids(StackStore store, String name, int version) {
    return store.versions(name).images(version).stream()
        .map(ImagePin::id)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Gets a pinned image for a stack, which need not exist yet. */
  public Optional<ImagePin> obtain(String name, ImagePin pin, Progress progress) {
    return versions(name).pulls().obtain(pin, progress);
  }

  /** Pulls a stack's tags again; its version keeps its images. */
  void pull(String name, Progress progress) {
    stacks.change(
        name,
        progress,
        stack -> {
          VersionImages versions = versions(name);
          versions.adopt();
          for (String image :
              StackImages.of(versions.model(AppliedStacks.applied(name, store.journal(name))))) {
            Image unused = versions.pulls().pull(image, progress);
            versions.keepDisplaced();
          }
        });
  }

  /** Pulls the missing images of a later update, and throws if the policy would refuse it. */
  public void fetch(String name, Wanted wanted, String by, Progress progress) {
    stacks.change(
        name,
        progress,
        stack -> wishes.allowing(name, wanted, by, files -> updates.fetch(name, files, progress)));
  }

  /** Brings a stack up; by an update, with {@code saving}, if its tags name newer images by now. */
  public void up(String name, String by, Saving saving, Progress progress) {
    stacks.change(
        name,
        progress,
        stack -> {
          Set<String> notes = new TreeSet<>();
          Optional<List<ImagePin>> newer = newer(stack, notes);
          notes.forEach(progress::note);
          if (newer.isPresent()) {
            stacks.controllers().refresh(stack);
            updates.renew(name, newer.get(), by, saving, untilAccepted(progress));
            progress.note(Message.of("images-updated", name, stack.record().applied()).toString());
          } else {
            updates.up(name, notes.isEmpty() ? progress : untilAccepted(progress));
          }
        });
  }

  private Optional<List<ImagePin>> newer(StackController stack, Set<String> notes) {
    String name = stack.name();
    VersionImages versions = versions(name);
    versions.adopt();
    int applied = stack.record().applied();
    List<ImagePin> now = store.versions(name).images(applied);
    List<ImagePin> next = new ArrayList<>();
    for (ImagePin pin : now) {
      Optional<ImagePin> other =
          versions
              .tagged(versions.model(applied), pin.service())
              .filter(it -> !it.id().equals(pin.id()));
      // An update would overwrite edits in the folder, and cannot back up data that are awaited.
      boolean taken =
          other.isPresent()
              && isNews(name, pin, other.get())
              && !stacks.get(name).changed()
              && stack.actions().holds(stack.record()).isEmpty();
      if (other.isPresent() && !taken) {
        notes.add(Message.of("image-not-taken", name, pin.name(), name).toString());
      }
      next.add(taken ? other.orElseThrow() : pin);
    }
    return Optional.of(next).filter(it -> !it.equals(now));
  }

  /** What failed or was rolled back from is not tried at each start, and no start downgrades. */
  private boolean isNews(String name, ImagePin pin, ImagePin other) {
    ImageApi images = versions(name).images();
    Instant created = images.inspect(other.id()).created();
    return store.versions(name).numbers().stream()
            .noneMatch(it -> ids(store, name, it).contains(other.id()))
        && images.find(pin.id()).filter(it -> !it.created().isAfter(created)).isPresent();
  }

  /** Whoever starts a stack stops waiting once it is ready, and would miss notes and a rollback. */
  private static Progress untilAccepted(Progress progress) {
    return new CodedProgress() {
      @Override
      public void report(Message step, long done, long total) {
        progress.report(step, done, total);
      }

      @Override
      public void note(String sentence) {
        progress.note(sentence);
      }
    };
  }
}
