package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.containers.RootGrantGuard;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.containers.stacks.Stacks;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Long work on stacks. What is asked of one that is being backed up is done after that, in order.
 */
record StackJobs(Jobs jobs) {
  /** Those that wait for a backup keep no others waiting. */
  private static final String LANE = "after-backup";

  /** What leaves a stack's programs and data as they are. */
  private static final Set<String> UNCHANGING =
      Set.of("stack.up", "stack.down", "stack.restart", "backup.create");

  /** Begins a job as {@link Jobs#start} does. */
  CompletableFuture<Reply> start(
      Stacks stacks, Caller caller, String action, String stack, Jobs.Work work) {
    return start(stacks, caller, action, stack, stack, work);
  }

  /** Begins one that is done to something else, for the sake of the stack. */
  CompletableFuture<Reply> start(
      Stacks stacks, Caller caller, String action, String object, String stack, Jobs.Work work) {
    check(stacks, caller, action, stack);
    Jobs.Work afterBackup =
        progress -> {
          stacks.forBackups().afterBackup(stack, progress);
          // A grant may have come while the job waited.
          check(stacks, caller, action, stack);
          return work.run(progress);
        };
    return stacks.forBackups().isBackedUp(stack)
        ? jobs.startIn(LANE, caller, action, object, afterBackup)
        : jobs.start(caller, action, object, afterBackup);
  }

  private static void check(Stacks stacks, Caller caller, String action, String stack) {
    if (!UNCHANGING.contains(action)) {
      RootGrantGuard.check(stacks, caller, stack);
    }
  }
}
