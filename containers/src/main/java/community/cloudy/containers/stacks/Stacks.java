package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.data.DataPlan;
import community.cloudy.containers.data.StackData;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.lifecycle.Hold;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.stacks.AdoptedVersions.Adoptable;
import community.cloudy.containers.stacks.StackQueue.Turn;
import community.cloudy.containers.tenants.Tenancy;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Compose projects of this node: their commands and plain lookups. Other questions are in
 * {@link #queries}, and the steps of backups in {@link #forBackups}. Methods may be called from any
 * thread; those that change a stack block, for minutes if they pull, and a second one on the same
 * stack is refused meanwhile.
 */
public final class Stacks {
  private static final Logger log = LoggerFactory.getLogger(Stacks.class);

  private final StackStore store;
  private final Projects projects;
  private final AppliedStacks applied;
  private final Updates updates;
  private final Wishes wishes;
  private final Overview overview;
  private final Engine engine;
  private final StackControllers controllers;
  private final Relief relief;
  private final Allowances allowances;
  private final StackStorage storage;
  private final StackQueries queries;
  private final BackupSteps forBackups;
  private final StackPorts ports;

  /**
   * Keeps stacks in {@code root}.
   *
   * @param compose finds what executes
   * @throws StackException if the folder cannot be written
   */
  public Stacks(
      Path root,
      Engine engine,
      Policy policy,
      Supplier<Optional<Compose>> compose,
      InstantSource clock,
      Times times) {

    this.engine = engine;
    store = new StackStore(root);
    projects = new Projects(engine);
    Settling settling = new Settling(clock, time -> Thread.sleep(time.toMillis()));
    Supplier<SwarmProgram> swarm = () -> AppliedStacks.needed(compose).swarm();
    applied =
        new AppliedStacks(
            store,
            engine,
            new Swarm(engine, swarm, settling.pause()),
            compose,
            c -> new Deployment(engine, policy, c, settling, times.steady()),
            times::patience);
    controllers = new StackControllers(store, applied, engine, clock);
    updates = new Updates(store, engine, policy, applied, controllers, clock);
    wishes = new Wishes(store, updates, clock);
    overview = new Overview(store, projects, applied, controllers);
    relief = new Relief(this, applied, updates, controllers);
    allowances = new Allowances(store, controllers, clock);
    storage = new StackStorage(store, applied, controllers.holds(), engine);
    forBackups = new BackupSteps(this, store, engine, controllers, updates, wishes);
    queries = new StackQueries(this, store, applied, controllers, wishes, overview, compose);
    ports = new StackPorts(this, store, applied);
    store.access().onChange(ports::accessChanged);
    store.hooks().listen(applied.volumes());
    store.hooks().listen(applied.layers());
  }

  /** Returns what backups and restores need. */
  public BackupSteps forBackups() {
    return forBackups;
  }

  /** Returns the questions that can be asked about stacks. */
  public StackQueries queries() {
    return queries;
  }

  /** Returns who may open the stacks' web sites. */
  public AccessStore access() {
    return store.access();
  }

  /** Returns which ports of the stacks the network reaches. */
  public StackPorts ports() {
    return ports;
  }

  /** Returns the tenants, and which stacks are theirs. */
  public Tenancy tenancy() {
    return store.tenancy();
  }

  /**
   * Has a stack follow a hold that has just come or gone. Returns once it is stopped, if it must
   * be.
   */
  public void followHolds(String name, Progress progress) {
    controllers.followHolds(name, progress);
  }

  /** Returns where the node adds what it knows about stacks. */
  public StackHooks hooks() {
    return store.hooks();
  }

  /** Returns all stacks, those that others made too; without services while no engine answers. */
  public List<Stack> list() {
    return overview.list();
  }

  /**
   * Returns one stack.
   *
   * @throws StackException NOT_FOUND if there is none
   */
  public Stack get(String name) {
    return overview.get(name).orElseThrow(() -> unknown(name));
  }

  /**
   * Makes a stack and brings it up; with no success it is kept, down, with its problem.
   *
   * @param by who does
   */
  public void create(String name, StackFiles files, String by, Progress progress) {
    create(name, Wanted.of(files), by, progress);
  }

  /** Makes a stack like the other, of all that is wanted. */
  public void create(String name, Wanted wanted, String by, Progress progress) {
    StackNames.checkNew(name);
    controllers.inTurn(
        name,
        Turn.CHANGE,
        stack -> {
          refuseExisting(name);
          tenancy().requireCreator(name, by);
          access().created(name);
          try {
            wishes.creating(
                name,
                wanted,
                by,
                files -> updates.create(name, files, wanted.swarm(), by, progress));
          } finally {
            overview.lookAgain();
          }
          log.info("stack created name={} by={}", name, by);
        });
  }

  void refuseExisting(String name) {
    if (overview.get(name).isPresent()) {
      throw new StackException(Code.EXISTS, Message.of("stack-exists", name));
    }
    StackNames.checkApart(name, store.names());
  }

  /** Returns what is done to stacks that another node may run in this one's place. */
  public Relief relief() {
    return relief;
  }

  /**
   * Changes a stack's files and applies them; the version before comes back if it does not become
   * well.
   *
   * @param hash of the files the caller thinks it changes; empty if any
   */
  public void update(
      String name, StackFiles files, Optional<String> hash, String by, Progress progress) {
    update(name, files, hash, by, Saving.NONE, progress);
  }

  /**
   * Changes a stack's files and applies them. If it does not become well the version before comes
   * back, with its data as they were: those that {@code saving} puts back. Where it cannot, and the
   * new version ran and has data, it is stopped, and what can be done is said.
   */
  public void update(
      String name,
      StackFiles files,
      Optional<String> hash,
      String by,
      Saving saving,
      Progress progress) {
    update(name, Wanted.of(files), hash, by, saving, progress);
  }

  /** Changes a stack like the others, with all that is wanted. */
  public void update(
      String name,
      Wanted wanted,
      Optional<String> hash,
      String by,
      Saving saving,
      Progress progress) {
    change(
        name,
        progress,
        stack -> {
          String now = applied.current(name, store.journal(name)).hash();
          if (hash.isPresent() && !hash.get().equals(now)) {
            throw new StackException(Code.CONFLICT, Message.of("stack-changed-meanwhile", name));
          }
          wishes.allowing(
              name,
              wanted,
              by,
              files -> updates.update(name, files, wanted.force(), by, saving, progress));
          log.info("stack updated name={} by={}", name, by);
        });
  }

  /** Applies what a person changed in the folder. */
  public void apply(String name, String by, Progress progress) {
    apply(name, by, Saving.NONE, progress);
  }

  /** Applies what a person changed, with the same care for data as an update. */
  public void apply(String name, String by, Saving saving, Progress progress) {
    change(
        name,
        progress,
        stack -> {
          updates.apply(name, by, saving, progress);
          log.info("stack applied name={} by={}", name, by);
        });
  }

  /** Brings an earlier version back, with the same care for data as an update. */
  public void rollback(String name, int version, String by, Saving saving, Progress progress) {
    change(
        name,
        progress,
        stack -> {
          store.versions(name).require(version);
          updates.rollback(name, version, saving, progress);
          log.info("stack rolled back name={} version={} by={}", name, version, by);
        });
  }

  /** Brings the applied version up, and keeps it so. */
  public void up(String name, Progress progress) {
    up(name, false, progress);
  }

  /**
   * Brings the applied version up, and keeps it so.
   *
   * @param withoutDisk whether its folders are right as they are, though a disk is missing that it
   *     had there
   */
  public void up(String name, boolean withoutDisk, Progress progress) {
    if (withoutDisk) {
      managed(name);
      controllers.inTurn(
          name,
          Turn.CHANGE,
          stack -> {
            applied.disks().forget(name);
            applied.volumes().forgetFolders(name);
          });
    }
    change(
        name,
        progress,
        stack -> {
          updates.up(name, progress);
          log.info("stack up name={}", name);
        });
  }

  /** Brings it up although its data are gone or not restored; Docker creates empty volumes. */
  public void startEmpty(String name, Progress progress) {
    change(
        name,
        progress,
        stack -> {
          KnownVolumes.forget(store.state(name));
          stack.update(it -> it.withHold(Hold.Kind.AWAITS_DATA, Optional.empty()));
          updates.up(name, progress);
          log.info("stack started without its data name={}", name);
        });
  }

  /**
   * Takes it down, and keeps it so; its data stay. Ends what is being done to bring it up or to
   * change it, if that goes on.
   */
  public void down(String name, Progress progress) {
    managed(name);
    down(name, LayerPolicy.PROTECT, progress);
  }

  void down(String name, LayerPolicy layers, Progress progress) {
    controllers.of(name).down(layers, progress);
    log.info("stack down name={}", name);
  }

  /**
   * Moves its volumes into a folder on another disk, which it is allowed to have; it stands still
   * while they are copied.
   *
   * @param disk any folder there
   */
  public void move(String name, Path disk, String by, Progress progress) {
    change(
        name,
        progress,
        stack ->
            updates.move(
                name,
                Disks.real(disk),
                folder -> grant(name, new Grant(Grant.Kind.BIND, folder.toString()), by),
                progress));
  }

  /** Stops and starts all its containers. */
  public void restart(String name, Progress progress) {
    change(
        name,
        progress,
        stack -> {
          stack.requireStartable();
          controllers.runtime(name).restart(stack.queue().yielding(progress));
        });
  }

  /**
   * Does something to one container, through its stack's controller if this node keeps the stack.
   *
   * @throws StackException if a hold or an operation forbids it
   */
  public void execute(Container container, ContainerCommand command) {
    execute(
        container, command.starts(), () -> StackRuntime.execute(engine, container.id(), command));
  }

  /** Does the same for a {@code change} that starts nothing: a signal, a new name, a removal. */
  public void execute(Container container, Runnable change) {
    execute(container, false, change);
  }

  private void execute(Container container, boolean starts, Runnable command) {
    String name = container.labels().getOrDefault(ComposeLabels.PROJECT, "");
    if (keeps(name)) {
      controllers.execute(name, starts, command);
    } else {
      command.run();
    }
  }

  /** Sets what shows scheduled and automatic operations as jobs. */
  public void showJobsBy(JobRunner runner) {
    controllers.jobs(runner);
  }

  /** Does {@code work} as a job, unless the caller follows it by a {@code progress} of its own. */
  public <T> T asJob(String action, String name, Progress progress, Function<Progress, T> work) {
    return progress.equals(Progress.NONE)
        ? controllers.jobs().run(action, name, work)
        : work.apply(progress);
  }

  StackControllers controllers() {
    return controllers;
  }

  /** Gets its images anew; it runs on those of its version until it is updated. */
  public void pull(String name, Progress progress) {
    pinnedImages().pull(name, progress);
  }

  /** Returns the very images of stacks. */
  public PinnedImages pinnedImages() {
    return new PinnedImages(this, store, updates, wishes);
  }

  /**
   * Takes it down and forgets it, as {@link #down} does. Without its data its volumes and its
   * folder are deleted; with it, the volumes stay and the folder moves to {@code .removed/}. An
   * adopted folder is left alone.
   */
  public void remove(String name, boolean keepData, Progress progress) {
    remove(name, keepData, () -> {}, progress);
  }

  /** Removes it in the same way after {@code first}; if that fails, the stack runs on. */
  public void remove(String name, boolean keepData, Runnable first, Progress progress) {
    managed(name);
    controllers.inTurn(
        name,
        Turn.TAKE_DOWN,
        stack -> {
          managed(name);
          updates.remove(name, keepData, first, progress);
          hooks().tellRemoved(name);
          log.info("stack removed name={} data={}", name, keepData ? "kept" : "removed");
        });
  }

  /**
   * Does {@code work}, which may call this, while nobody else may change the stack {@code name},
   * which need not exist.
   *
   * @throws StackException CONFLICT if somebody is at it
   */
  public <T> T alone(String name, Supplier<T> work) {
    return controllers.of(name).turn(Turn.EXCLUSIVE, work);
  }

  void change(String name, Progress progress, Consumer<StackController> work) {
    controllers.inTurn(
        name,
        Turn.CHANGE,
        stack -> {
          managed(name);
          stack.admit(progress);
          work.accept(stack);
        });
  }

  /** Tells whether a stack is this node's. */
  public boolean keeps(String name) {
    return StackNames.isOne(name) && store.exists(name);
  }

  /**
   * Returns where the data of a stack live.
   *
   * @throws StackException CONFLICT if they are on a disk that is missing: in their place is an
   *     empty folder, which nobody must take for them
   */
  public DataPlan dataPlan(String name) {
    managed(name);
    controllers.holds().requireDisks(name);
    return applied.plans().of(name);
  }

  /** Returns the same as two lists of places. */
  public StackData data(String name) {
    return StackData.of(dataPlan(name));
  }

  /** Returns the names of this node's stacks, but for those that only prove a backup. */
  public List<String> names() {
    return store.names().stream().filter(name -> !isGoneOrTrial(name)).toList();
  }

  private boolean isGoneOrTrial(String name) {
    try {
      return store.journal(name).trial();
    } catch (StackException e) {
      // It is there all the same, or it is just being removed.
      return !store.exists(name);
    }
  }

  /** Returns what backups need to know and do about the folders and disks of stacks. */
  public StackStorage storage() {
    return storage;
  }

  /** Returns a folder of the agent's own for what is on the way to or from stacks. */
  public Path work() {
    return store.work();
  }

  /** Returns the files of a stack, as they are in its folder. */
  public StackFiles files(String name) {
    return applied.current(name, managed(name));
  }

  /** Returns the same, and those of {@code more} that lie in its folder for another reason. */
  public StackFiles files(String name, Set<String> more) {
    return applied.current(name, managed(name), more);
  }

  /** Returns the files of a stack that its containers were made of. */
  public StackFiles appliedFiles(String name) {
    int version = managed(name).applied();
    return store
        .unlessGone(name, () -> version == 0 ? files(name) : store.versions(name).files(version))
        .orElseThrow(() -> unknown(name));
  }

  /** Returns the names that what is built for a service may have: it is found by either. */
  public static List<String> builtImages(String name, String service) {
    return Deployment.built(name, service);
  }

  /** Returns what an admin allowed it. */
  public Exceptions exceptions(String name) {
    return allowances.of(name);
  }

  /** Returns what an admin allowed a stack or a container that need not exist. */
  public Exceptions granted(String name) {
    return StackNames.isOne(name) ? store.allowed(name) : Exceptions.NONE;
  }

  /**
   * Allows a stack, which need not exist yet, what the policy refuses. {@code _all} stands for
   * every stack: those can be allowed folders, and nothing else.
   */
  public void grant(String name, Grant grant, String by) {
    allowances.grant(name, grant, by);
  }

  /** Takes an exception back; what runs is not touched until it is brought up again. */
  public void revoke(String name, Grant grant, String by) {
    allowances.revoke(name, grant, by);
  }

  /**
   * Takes over a stack that others made, and returns what applying its files will change. Its
   * folder stays where it is, and what runs is not touched until its files are applied.
   *
   * @param anyway whether its files may give something else than what runs now
   * @throws community.cloudy.containers.policy.PolicyException if the policy refuses its files
   */
  public List<Message> adopt(String name, boolean anyway, String by) {
    StackNames.check(name);
    return alone(
        name,
        () -> {
          if (store.exists(name)) {
            throw new StackException(Code.EXISTS, Message.of("stack-kept-already", name));
          }
          List<Container> containers = projects.containers(name);
          if (containers.isEmpty()) {
            throw unknown(name);
          }
          StackNames.checkApart(name, store.names());
          Projects.folder(containers)
              .ifPresent(it -> new ProjectFolder(name, it).requireReadable());
          Adoption adoption = Adoption.of(name, containers, store.root());
          Adoptable adoptable = updates.adopted().adoptable(name, adoption, anyway);
          storage.add(name, adoption.folder(), adoptable.added());
          store.write(name, adoptable.journal());
          updates.adopted().keepAdopted(name, by);
          log.info("stack adopted name={} by={}", name, by);
          return adoptable.notes();
        });
  }

  /**
   * Makes true again what should be: ends what a crash left half done, and brings up what should be
   * up, from images that are here. Some at once, so that one that takes its time keeps no other
   * waiting. To be called when the engine can be reached.
   */
  public void restore() {
    controllers.reconcileAll();
  }

  Journal managed(String name) {
    StackNames.check(name);
    return store.unlessGone(name, () -> store.journal(name)).orElseThrow(() -> unknown(name));
  }

  private static StackException unknown(String name) {
    return new StackException(Code.NOT_FOUND, Message.of("stack-not-found", name));
  }
}
