package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.PolicyException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What is wanted of a stack beside its files, done in the same step as they are. */
final class Wishes {
  private final StackStore store;
  private final Updates updates;
  private final InstantSource clock;

  Wishes(StackStore store, Updates updates, InstantSource clock) {
    this.store = store;
    this.updates = updates;
    this.clock = clock;
  }

  /** Says what would become of it; nothing is changed. */
  Plan plan(String name, Wanted wanted) {
    Exceptions all = allowed(name, wanted.allow(), "nobody").and(store.exceptions(StackNames.ALL));
    UploadedFiles uploaded = new UploadedFiles(name, store);
    UploadedFiles.Merge merge = uploaded.merge(files(name, wanted));
    Plan plan = updates.newVersions().plan(name, merge.written(), all, wanted.swarm());
    return store.exists(name) ? plan.ofUpdate(uploaded.preview(merge), merge.conflicts()) : plan;
  }

  /**
   * Does {@code work} with the files, and with what an admin allows for it: that stays only if the
   * policy agrees with the whole.
   */
  void allowing(String name, Wanted wanted, String by, Consumer<StackFiles> work) {
    StackFiles files = files(name, wanted);
    if (wanted.allow().isEmpty()) {
      work.accept(files);
      return;
    }
    Exceptions before = store.exceptions(name);
    store.write(name, allowed(name, wanted.allow(), by));
    try {
      work.accept(files);
    } catch (PolicyException e) {
      store.write(name, before);
      throw e;
    }
  }

  /** Does the same for a new stack, with its upload in its folder: that stays only with a stack. */
  void creating(String name, Wanted wanted, String by, Consumer<StackFiles> work) {
    StackFolder home = store.folder(name);
    wanted.upload().ifPresent(hash -> new Uploads(store.work()).unpack(name, hash, home.path()));
    try {
      allowing(name, wanted, by, work);
    } finally {
      if (wanted.upload().isPresent() && !store.exists(name)) {
        home.delete();
      }
    }
  }

  private Exceptions allowed(String name, List<Grant> more, String by) {
    Exceptions all = store.exceptions(name);
    for (Grant grant : more) {
      all = all.with(grant, by, clock.instant());
    }
    return all;
  }

  private StackFiles files(String name, Wanted wanted) {
    if (!store.exists(name)) {
      // COMPOSE_FILE may be among the variables.
      StackFiles given = withVariables(wanted.files(), StackFiles.ENV, Optional::empty, wanted);
      return ProjectLayout.ofNew(given, wanted.composeFiles());
    }
    Journal journal = store.journal(name);
    StackFolder folder = store.folder(name, journal);
    StackFiles given =
        ProjectLayout.ofUpdate(wanted.files(), wanted.composeFiles(), journal, folder::read);
    String env =
        ProjectLayout.project(journal, file -> given.read(file).or(() -> folder.read(file)))
            .variablesFile();
    if (given.read(env).isEmpty() && given.read(StackFiles.ENV).isPresent()) {
      throw new StackException(Code.INVALID, Message.of("stack-reads-other-env", name, env, env));
    }
    return withVariables(given, env, () -> folder.read(env), wanted);
  }

  private static StackFiles withVariables(
      StackFiles files, String env, Supplier<Optional<byte[]>> present, Wanted wanted) {
    return wanted.variables().isEmpty()
        ? files
        : files.with(env, Resolver.completed(files.read(env).or(present), wanted.variables()));
  }
}
