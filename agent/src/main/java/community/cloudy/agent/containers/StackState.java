package community.cloudy.agent.containers;

import community.cloudy.containers.stacks.ServiceState;
import community.cloudy.containers.stacks.Stack;
import java.util.Set;
import java.util.stream.Collectors;

/** How a stack is, in one word. */
public enum StackState {
  OK,
  STARTING,
  SAVING,
  FAILING,
  STOPPED,
  DOWN,
  UNKNOWN;

  /** Nothing is well without evidence: while no engine answers it is unknown. */
  public static StackState of(Stack stack) {
    if (stack.services().isEmpty()) {
      return UNKNOWN;
    }
    Set<ServiceState.State> states =
        stack.services().get().stream().map(ServiceState::state).collect(Collectors.toSet());
    if (!stack.up()) {
      return Set.of(ServiceState.State.ABSENT).containsAll(states) ? DOWN : STOPPED;
    }
    if (states.isEmpty() && stack.creating() && stack.problem().isEmpty()) {
      return STARTING;
    }
    boolean failing =
        states.isEmpty()
            || !stack.siteProblem().isEmpty()
            || states.contains(ServiceState.State.FAILING)
            || states.contains(ServiceState.State.ABSENT);
    boolean starting = states.contains(ServiceState.State.STARTING);
    return failing ? stack.saving() ? SAVING : FAILING : starting ? STARTING : OK;
  }
}
