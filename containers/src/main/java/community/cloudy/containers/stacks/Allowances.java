package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.StackQueue.Turn;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What admins allow stacks beyond the policy; {@link StackNames#ALL} stands for every stack. */
final class Allowances {
  private static final Logger log = LoggerFactory.getLogger(Allowances.class);

  private final StackStore store;
  private final StackControllers controllers;
  private final InstantSource clock;

  Allowances(StackStore store, StackControllers controllers, InstantSource clock) {
    this.store = store;
    this.controllers = controllers;
    this.clock = clock;
  }

  Exceptions of(String name) {
    check(name);
    return store.exceptions(name);
  }

  void grant(String name, Grant grant, String by) {
    check(name);
    if (name.equals(StackNames.ALL) && !grant.isFolder()) {
      throw new StackException(Code.INVALID, Message.of("all-stacks-get-folders-only"));
    }
    controllers.inTurn(
        name,
        Turn.EXCLUSIVE,
        stack -> {
          store.write(name, store.exceptions(name).with(grant, by, clock.instant()));
          log.info("exception granted stack={} exception={} by={}", name, grant, by);
        });
  }

  void revoke(String name, Grant grant, String by) {
    check(name);
    controllers.inTurn(
        name,
        Turn.EXCLUSIVE,
        stack -> {
          store.write(name, store.exceptions(name).without(grant));
          log.info("exception revoked stack={} exception={} by={}", name, grant, by);
        });
  }

  private static void check(String name) {
    if (!name.equals(StackNames.ALL)) {
      StackNames.check(name);
    }
  }
}
