package community.cloudy.containers.stacks.deploy;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.Engine;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port that the engine holds for a container that is gone. Where its disk or the power fails
 * while a container stops, the engine may keep the half of its notes that has the port, and takes
 * that again at each start. It lets go only if the network is removed, and it is then started anew.
 */
public record StalePort(int number) {
  private static final Pattern REFUSED =
      Pattern.compile("Bind for \\S*:([0-9]{1,5}) failed: port is already allocated");

  /** Returns the port for which a start failed, if no container has it. */
  public static Optional<StalePort> in(RuntimeException failure, Engine engine) {
    Matcher refused = REFUSED.matcher(String.valueOf(failure.getMessage()));
    if (!refused.find()) {
      return Optional.empty();
    }
    int number = Integer.parseInt(refused.group(1));
    boolean isUsed =
        engine.containers().list(Map.of()).stream()
            .filter(container -> container.state().isUp())
            .flatMap(container -> container.ports().stream())
            .anyMatch(port -> port.port() == number);
    return isUsed ? Optional.empty() : Optional.of(new StalePort(number));
  }

  /** Returns what the owner of a stack that was taken down for it is told. */
  public Message told() {
    return Message.of("app-port-stale", number);
  }
}
