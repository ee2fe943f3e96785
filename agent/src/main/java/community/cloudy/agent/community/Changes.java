package community.cloudy.agent.community;

import community.cloudy.agent.timing.Activity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Tells whoever wants to know that the community has changed. */
public final class Changes {
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<Optional<String>>> nodeListeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<Optional<String>>> memberListeners = new CopyOnWriteArrayList<>();

  private final Activity activity = new Activity(System::nanoTime);

  /** Returns what hears of these changes, and of all others on this node. */
  public Activity activity() {
    return activity;
  }

  /** Calls {@code listener} at every change, on the gossip loop: it must return at once. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /**
   * Calls {@code listener} in the same way, with the node that has changed; empty if any may have.
   */
  public void onNodeChange(Consumer<Optional<String>> listener) {
    nodeListeners.add(listener);
  }

  /**
   * Calls {@code listener} as {@link #onNodeChange} does, but not for changes of services alone.
   */
  public void onMemberChange(Consumer<Optional<String>> listener) {
    memberListeners.add(listener);
  }

  /** Says that a member changed. */
  public void signalMember(String node) {
    memberListeners.forEach(listener -> listener.accept(Optional.of(node)));
    signal(node);
  }

  /** Says that a node's services changed. */
  public void signal(String node) {
    signal(Optional.of(node));
  }

  /** Says that something changed. */
  public void signal() {
    memberListeners.forEach(listener -> listener.accept(Optional.empty()));
    signal(Optional.empty());
  }

  private void signal(Optional<String> node) {
    nodeListeners.forEach(listener -> listener.accept(node));
    listeners.forEach(Runnable::run);
    activity.changed();
  }
}
