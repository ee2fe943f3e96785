package community.cloudy.containers.stacks;

import community.cloudy.containers.policy.Yaml;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Saving} that also tells {@code saved} of its backup, and takes a change back if {@code
 * check} throws.
 */
public record CheckedSaving(
    Saving saving, boolean keepsImages, Consumer<Optional<String>> saved, Runnable check)
    implements Saving {
  /** For a change of settings alone: the version before can go on with the data as they are. */
  public static final Saving SAME_DATA =
      new Saving() {
        @Override
        public void before() {}

        @Override
        public boolean putBack() {
          return true;
        }

        @Override
        public boolean builds() {
          return false;
        }

        @Override
        public boolean keepsImages() {
          return true;
        }
      };

  /** Returns {@code saving} for a change that is not to bring another program. */
  public static Saving sameImages(Saving saving) {
    return new CheckedSaving(saving, true, backup -> {}, () -> {});
  }

  @Override
  public void before() {
    saving.before();
    saved.accept(saving.backup());
  }

  @Override
  public boolean putBack() {
    return saving.putBack();
  }

  @Override
  public boolean builds() {
    return saving.builds();
  }

  @Override
  public boolean isUrgent() {
    return saving.isUrgent();
  }

  @Override
  public void judged(Yaml.Fields run) {
    saving.judged(run);
  }

  @Override
  public void verify() {
    saving.verify();
    check.run();
  }

  @Override
  public void done() {
    saving.done();
  }

  @Override
  public Optional<String> backup() {
    return saving.backup();
  }
}
