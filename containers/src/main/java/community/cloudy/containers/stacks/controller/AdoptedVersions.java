package community.cloudy.containers.stacks.controller;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.deploy.Deployment;
import community.cloudy.containers.stacks.model.Adoption;
import community.cloudy.containers.stacks.model.ModelComparison;
import community.cloudy.containers.stacks.model.Resolver;
import community.cloudy.containers.stacks.store.Journal;
import community.cloudy.containers.stacks.store.StackStore;
import java.util.List;
import java.util.TreeMap;

/** Records what an adopted project runs, so that its first update can be rolled back. */
public final class AdoptedVersions {

  /** The outcome of a version that others have brought up. */
  private static final String ADOPTED = "adopted";

  private final NewVersions newVersions;
  private final StackControllers controllers;
  private final StackStore store;
  private final AppliedStacks stacks;

  AdoptedVersions(NewVersions newVersions, StackControllers controllers) {
    this.newVersions = newVersions;
    this.controllers = controllers;
    store = newVersions.store();
    stacks = newVersions.stacks();
  }

  /** Returns the journal of a project whose files give what runs now; nothing is changed. */
  public Journal adoptable(String name, Adoption adoption, List<Container> containers) {
    Journal journal = adoption.journal();
    Resolver.Resolved resolved = newVersions.resolve(name, journal, adoption.added());
    List<Message> differences = differences(name, Deployment.model(resolved.text()), containers);
    if (!differences.isEmpty()) {
      throw Adoption.unfaithful(name, Message.join("; ", differences));
    }
    return journal.madeOf(List.copyOf(resolved.files().content().keySet()));
  }

  /** Keeps an adopted stack's files as a version, before its owner edits them. */
  public void keepAdopted(String name, String by) {
    Journal journal = store.journal(name);
    StackFiles none = new StackFiles(new TreeMap<>());
    Resolver.Resolved theirs = newVersions.resolve(name, journal, none);
    if (theirs.refusals().isEmpty()) {
      int version =
          newVersions.keep(
              name,
              journal,
              newVersions.whole(name, journal, none, theirs),
              theirs.text(),
              List.of(),
              by);
      store.versions(name).outcome(version, ADOPTED);
    }
  }

  /**
   * Counts what an adopted stack runs as its applied version, before its first change by us: there
   * must be something to go back to.
   */
  Journal withWhatOthersMade(String name, Journal journal, String by, Progress progress) {
    if (journal.applied() != 0 || journal.adopted().isEmpty() || !journal.up()) {
      return journal;
    }
    if (!runsAsAdopted(name, journal)) {
      // Compose was used by hand since, or an earlier release has adopted it.
      keepAdopted(name, by);
      if (!runsAsAdopted(name, journal)) {
        progress.warn(Message.of("adopted-files-changed", name));
      }
    }
    int version = stacks.newest(name, journal);
    if (!isAdopted(name, version)) {
      return journal;
    }
    controllers.of(name).update(it -> it.withApplied(version));
    return journal.with(journal.state().withApplied(version));
  }

  boolean isAdopted(String name, int version) {
    return version != 0 && store.versions(name).get(version).outcome().equals(ADOPTED);
  }

  private boolean runsAsAdopted(String name, Journal journal) {
    int version = stacks.newest(name, journal);
    return isAdopted(name, version)
        && differences(
                name, controllers.runtime(name).images().model(version), stacks.containers(name))
            .isEmpty();
  }

  private List<Message> differences(String name, Yaml.Fields run, List<Container> containers) {
    ModelComparison model = new ModelComparison(name, run);
    return containers.stream()
        .flatMap(
            it -> model.differences(newVersions.engine().containers().inspect(it.id())).stream())
        .distinct()
        .toList();
  }
}
