package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.stacks.CheckedSaving;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the node's values again when they have changed. One thread looks; any may read. */
public final class AppWatch {
  private static final Logger log = LoggerFactory.getLogger(AppWatch.class);

  // All in looks.

  private static final int CONFIRMED = 2;
  private static final int PROXY_GONE = 30;
  private static final int RETRY_EVERY = 360;

  private final Stacks stacks;
  private final RunningApps running;
  private final Set<String> refreshing = ConcurrentHashMap.newKeySet();
  private final Map<String, Watched> watched = new HashMap<>();
  private final Map<String, Message> outdated = new ConcurrentHashMap<>();

  /** The hash of the values that a stack last failed with, by name. */
  private final Map<String, String> failed = new ConcurrentHashMap<>();

  private static final class Watched {
    String plain = "";
    String pending = "";
    boolean isChanging;
    int pendingLooks;
  }

  /** Does nothing before {@link #look}. */
  public AppWatch(Stacks stacks, RunningApps running) {
    this.stacks = stacks;
    this.running = running;
  }

  /** Returns why stacks still run with the node's old values, by name. */
  public Map<String, Message> outdated() {
    return new TreeMap<>(outdated);
  }

  /** Tells whether a stack is about to get new values, without which its site may not work. */
  public boolean isRefreshing(String stack) {
    return refreshing.contains(stack);
  }

  /**
   * Looks at all stacks; to be called about every ten seconds. Blocks.
   *
   * @return whether no change is being confirmed, so that the next look can wait longer
   */
  public boolean look(List<Stack> all) {
    stacks.hooks().refreshBy(this::beforeStart);
    List<Stack> active = all.stream().filter(this::isActive).toList();
    for (String name : Set.copyOf(watched.keySet())) {
      if (active.stream().noneMatch(it -> it.name().equals(name))) {
        watched.remove(name);
        outdated.remove(name);
        refreshing.remove(name);
      }
    }
    for (Stack stack : active) {
      try {
        look(stack, watched.computeIfAbsent(stack.name(), name -> new Watched()));
      } catch (RefusedException e) {
        log.debug("Stack not checked name={} reason={}", stack.name(), e.getMessage());
      }
    }
    return watched.values().stream().noneMatch(it -> it.isChanging);
  }

  private void look(Stack stack, Watched state) {
    String version = stack.applied() + " " + stack.hash();
    if (state.plain.equals(version) || stacks.forBackups().isBackedUp(stack.name())) {
      return;
    }
    refreshing.remove(stack.name());
    StackFiles files = stacks.appliedFiles(stack.name());
    Optional<App> app = App.among(files.content());
    String env = Installation.env(files.content());
    if (app.isEmpty()
        && !env.contains(Need.PREFIX)
        && !files.content().containsKey(NodeValues.CA)) {
      state.plain = version;
    } else if (refresh(stack, files, state)) {
      refreshing.add(stack.name());
    }
  }

  /** A stack that was stopped, by a person or for failover, is not started from here. */
  private boolean isActive(Stack stack) {
    return stack.managed()
        && stack.up()
        && stack.applied() != 0
        && (stacks.forBackups().isBackedUp(stack.name())
            || stack.services().orElse(List.of()).stream()
                .flatMap(it -> it.containers().stream())
                .anyMatch(it -> it.state().isUp() || it.state() == ContainerState.RESTARTING));
  }

  /** Returns whether a change is under way. What passes within a look restarts nothing. */
  private boolean refresh(Stack stack, StackFiles files, Watched state) {
    Map<String, byte[]> supplied = stacks.hooks().supplied(stack.name(), files);
    String pending = hash(supplied) + stack.changed();
    state.pendingLooks = pending.equals(state.pending) ? state.pendingLooks + 1 : 1;
    state.pending = pending;
    state.isChanging = !supplied.isEmpty();
    if (supplied.isEmpty()) {
      outdated.remove(stack.name());
      return false;
    }
    int overdue = state.pendingLooks - (losesProxy(files) ? PROXY_GONE : CONFIRMED);
    if (overdue >= 0 && overdue % RETRY_EVERY == 0) {
      apply(stack.name(), files, state);
    }
    return overdue <= 0;
  }

  private boolean losesProxy(StackFiles files) {
    return running.door().get().equals(FrontDoor.NONE)
        && Installation.env(files.content()).contains("CLOUDY_URL='https:");
  }

  private static String hash(Map<String, byte[]> supplied) {
    return new StackFiles(new TreeMap<>(supplied)).hash();
  }

  /** Runs in the stack's turn, on any thread. A retried start must not make a version each time. */
  private void beforeStart(String name) {
    StackFiles files = stacks.appliedFiles(name);
    Map<String, byte[]> supplied = stacks.hooks().supplied(name, files);
    if (!supplied.isEmpty()
        && !hash(supplied).equals(failed.get(name))
        && !losesProxy(files)
        && !stacks.get(name).changed()) {
      update(name, files);
    }
  }

  private void update(String name, StackFiles files) {
    failed.put(name, hash(stacks.hooks().supplied(name, files)));
    String unused =
        stacks.asJob(
            "stack.apply",
            name,
            Progress.NONE,
            job -> {
              stacks.update(
                  name, files, Optional.of(files.hash()), "node", CheckedSaving.SAME_DATA, job);
              return name;
            });
    failed.remove(name);
  }

  private void apply(String name, StackFiles files, Watched state) {
    try {
      boolean applied =
          stacks.alone(
              name,
              () -> {
                Stack now = stacks.get(name);
                if (!now.changed() && isActive(now)) {
                  update(name, files);
                }
                return !now.changed();
              });

      if (!applied) {
        outdated.put(name, Message.of("app-values-edited", name));
      }
    } catch (RefusedException e) {
      if (e.reason() == RefusedException.Code.STACK_BUSY) {
        state.pendingLooks--;
      } else {
        outdated.put(name, Message.of("app-values-failed", e));
      }
    }
  }
}
