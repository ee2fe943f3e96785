package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.Plan;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Wanted;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Makes a stack of a user's own Compose files, for an audience. Blocks. */
public record StackCreation(Stacks stacks, Engine engine, FrontDoor door) {
  /**
   * Tells whether a new stack of that name would get the data or the access rule of a removed one.
   * The volumes of a project that only Compose has run do not count: they are meant to come along.
   */
  public boolean inherits(String name) {
    if (stacks.keeps(name)) {
      return false;
    }
    Optional<Path> folder = RemovedApp.newest(stacks.hooks().removed(), name);
    return folder.isPresent()
        && (stacks.access().get(name).filter(StackAccess::isPrivate).isPresent()
            || RemovedApp.holdsData(folder.get())
            || RunningApps.hasVolumes(engine, name));
  }

  /**
   * Makes it; a private one is never open, not even for a moment.
   *
   * @param accounts portable references to the account that is "me"
   */
  public void create(
      String name,
      Wanted wanted,
      Audience audience,
      List<String> accounts,
      String by,
      Progress progress) {
    // A name that is taken is refused below, and must keep its rule.
    if (audience == Audience.EVERYBODY
        || stacks.list().stream().anyMatch(it -> it.name().equals(name))) {
      stacks.create(name, wanted, by, progress);
      return;
    }
    Plan plan = stacks.queries().plan(name, wanted);
    if (plan.notPrivate().isPresent()) {
      throw new StackException(
          Code.CONFLICT, Message.of("not-private", name, plan.notPrivate().get()));
    } else if (plan.hasSite() && !door.isOpen() && !door.servesHome()) {
      throw new StackException(Code.CONFLICT, Message.of("private-needs-proxy", name));
    }
    AccessRule rule = door.rule(audience, accounts).orElse(AccessRule.CLOSED);
    AppClaim.createRestricted(stacks, name, rule, () -> stacks.create(name, wanted, by, progress));
  }
}
