package community.cloudy.services.spi.carry;

import community.cloudy.containers.Progress;
import community.cloudy.services.spi.ServiceException;

/** What a module at work is that moves stacks between nodes: {@code cloudy stack move} asks it. */
public interface Mover {
  /**
   * Moves a stack, and returns once it is well there; an interrupt calls off what can still be.
   *
   * @param anyway also where it would not be quite the same there
   * @throws ServiceException with the reason why it stays
   */
  void move(String stack, String node, boolean anyway, Progress progress)
      throws InterruptedException;
}
