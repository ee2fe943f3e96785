package community.cloudy.containers.stacks;

import community.cloudy.containers.compose.EnvHistory;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Scope;
import community.cloudy.containers.stacks.deploy.StackImages;
import community.cloudy.containers.tenants.TenantPolicy;
import community.cloudy.containers.tenants.TenantSandbox;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Resolves a stack's files under the policy, and stores them as a version. It starts nothing. */
record NewVersions(
    StackStore store, Engine engine, Policy policy, AppliedStacks stacks, InstantSource clock) {

  /** Says what {@code files} come to if {@code allowed} holds; nothing is changed. */
  Plan plan(String name, StackFiles files, Exceptions allowed, boolean swarm) {
    boolean isNew = !store.exists(name);
    Journal journal = isNew ? Journal.ofNew(files).inSwarm(swarm) : store.journal(name);
    Scope scope =
        stacks
            .scope(name, journal)
            .withExceptions(stacks.sandbox(name).isPresent() ? Exceptions.NONE : allowed);
    Resolver.Resolved resolved = resolve(name, journal, files, scope, history(name, journal));
    List<String> notes = new ArrayList<>(resolved.notes());
    if (isNew && !swarm) {
      resolved
          .run()
          .map(Neighbours.now(engine)::moved)
          .ifPresent(moved -> notes.addAll(Neighbours.told(moved)));
    }
    return new Plan(
        resolved.refusals(),
        resolved.variables(),
        notes,
        resolved.run().flatMap(it -> PrivateSites.refusal(it, swarm)),
        resolved.run().filter(it -> !PrivateSites.services(it).isEmpty()).isPresent(),
        List.of());
  }

  /** Resolves the folder with {@code files} laid over it. */
  Resolver.Resolved resolve(String name, Journal journal, StackFiles files) {
    return resolve(name, journal, files, stacks.scope(name, journal), history(name, journal));
  }

  /** Resolves the same for files of a backup or a replica, which keep the values that they had. */
  Resolver.Resolved resolveSaved(String name, Journal journal, StackFiles files) {
    return resolve(
        name, journal, files, stacks.scope(name, journal), EnvHistory.of(files.content()));
  }

  private EnvHistory history(String name, Journal journal) {
    int version = store.exists(name) ? stacks.newest(name, journal) : 0;
    if (store.versions(name).numbers().contains(version)) {
      return EnvHistory.of(store.versions(name).files(version).content());
    }
    return journal.adopted().isPresent()
            && stacks.containers(name).stream().anyMatch(Projects::isOfCompose1)
        ? EnvHistory.ofCompose1()
        : EnvHistory.none();
  }

  private Resolver.Resolved resolve(
      String name, Journal journal, StackFiles files, Scope scope, EnvHistory history) {
    StackFolder folder = store.folder(name, journal);
    Function<String, Optional<byte[]>> written =
        file -> files.read(file).or(() -> folder.read(file));
    String variables = ProjectLayout.project(journal, written).variablesFile();
    Map<String, byte[]> supplied = store.hooks().supplied(name, journal, written);
    Function<String, Optional<byte[]>> reader =
        file -> Optional.ofNullable(supplied.get(file)).or(() -> written.apply(file));
    StackFolder staging = store.staging(name);
    try {
      Resolver.Resolved resolved =
          new Resolver(stacks.compose(), policy)
              .resolve(
                  scope,
                  new Resolver.Written(
                      ProjectLayout.main(journal, written),
                      reader,
                      folder.read(variables),
                      history),
                  staging,
                  model ->
                      new IssuerRoute(engine, name, journal, reader)
                          .addTo(CopiedStack.adapted(model, journal, staging.path(), reader)));
      return stacks
          .sandbox(name)
          .map(it -> forTenant(it, journal, files, resolved))
          .orElse(resolved);
    } finally {
      staging.delete();
    }
  }

  private Resolver.Resolved forTenant(
      TenantSandbox sandbox, Journal journal, StackFiles files, Resolver.Resolved resolved) {
    if (journal.swarm() || journal.adopted().isPresent()) {
      store.tenancy().requireOwn(sandbox.stack());
    }
    Set<String> running = new TreeSet<>(StackImages.of(store.lastRun(sandbox.stack())));
    store.versions(sandbox.stack()).images(journal.applied()).forEach(it -> running.add(it.name()));
    List<Refusal> refusals =
        resolved
            .run()
            .map(run -> sandbox.refusals(run, files.content(), running))
            .orElseGet(
                () -> resolved.refusals().stream().map(TenantPolicy::withoutGrants).toList());
    return new Resolver.Resolved(
        resolved.files(),
        refusals,
        resolved.run().filter(any -> refusals.isEmpty()),
        resolved.variables(),
        resolved.emptyFileNotes(),
        resolved.otherNotes());
  }

  StackFiles whole(String name, Journal journal, StackFiles given, Resolver.Resolved resolved) {
    TreeMap<String, byte[]> all = new TreeMap<>(stacks.current(name, journal).content());
    all.putAll(given.content());
    // Those it was made from may have more than was given: passwords that were made.
    all.putAll(resolved.files().content());
    return new StackFiles(all);
  }

  int keep(
      String name, Journal journal, StackFiles files, String run, List<ImagePin> pins, String by) {
    int version =
        store.versions(name).add(files, run, by, clock.instant(), Set.of(journal.applied()));
    store.versions(name).images(version, pins);
    return version;
  }
}
