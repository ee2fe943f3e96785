package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.compose.EnvHistory;
import community.cloudy.containers.engine.ContainerDetail;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.stacks.model.ModelComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Records what an adopted project runs, so that its first update can be rolled back. */
final class AdoptedVersions {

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

  /**
   * A project that can be adopted.
   *
   * @param added the files that its folder gets
   * @param notes what applying its files will change
   */
  record Adoptable(Journal journal, StackFiles added, List<Message> notes) {}

  /**
   * Checks a project against the policy and its containers; nothing is changed.
   *
   * @param anyway whether its files may give something else than what runs now
   */
  Adoptable adoptable(String name, Adoption adoption, boolean anyway) {
    Journal journal = adoption.journal();
    Resolver.Resolved resolved = newVersions.resolve(name, journal, adoption.added());
    ModelComparison model = comparison(name, Deployment.model(resolved.text()));
    List<ContainerDetail> containers = containers(name);
    List<Message> differences = model.allDifferences(containers);
    if (!differences.isEmpty() && !anyway) {
      throw adoption.unfaithful(name, Message.join("; ", differences));
    }
    List<Message> notes = new ArrayList<>(adoption.notes());
    differences.forEach(it -> notes.add(Message.of("adopt-will-change", it)));
    notes.addAll(model.notes(containers));
    resolved.notes().forEach(it -> notes.add(Message.uncoded(it)));
    StackFiles added =
        resolved
            .files()
            .read(EnvHistory.FILE)
            .map(it -> adoption.added().with(EnvHistory.FILE, it))
            .orElse(adoption.added());
    return new Adoptable(
        journal.madeOf(List.copyOf(resolved.files().content().keySet())), added, notes);
  }

  /** Keeps an adopted stack's files as a version, before its owner edits them. */
  void keepAdopted(String name, String by) {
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
      // An earlier release has adopted it, or Compose was used by hand since. Otherwise the folder
      // has the very edit that may fail.
      if (!isAdopted(name, stacks.newest(name, journal)) || runsAsInFolder(name, journal)) {
        keepAdopted(name, by);
      }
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

  /**
   * Returns the files that a stack's containers were made of, if its folder has edits that they
   * lack.
   */
  Optional<StackFiles> beforeUnappliedEdits(String name) {
    Journal journal = store.journal(name);
    int version = stacks.newest(name, journal);
    if (journal.swarm() || !store.versions(name).numbers().contains(version)) {
      return Optional.empty();
    }
    StackFiles running =
        store
            .versions(name)
            .files(version)
            .only(new WritableFiles(name, store).appFiles(version).negate());
    StackFiles now = stacks.current(name, journal);
    return Optional.of(now.with(running.content()))
        .filter(
            it ->
                !it.hash().equals(now.hash())
                    && runsAs(name, version)
                    && !runsAsEdited(name, journal));
  }

  private boolean runsAsEdited(String name, Journal journal) {
    try {
      return runsAsInFolder(name, journal);
    } catch (StackException | PolicyException e) {
      // A file that is half edited restores nothing.
      return false;
    }
  }

  boolean isAdopted(String name, int version) {
    return version != 0 && store.versions(name).get(version).outcome().equals(ADOPTED);
  }

  private boolean runsAsAdopted(String name, Journal journal) {
    int version = stacks.newest(name, journal);
    return isAdopted(name, version) && runsAs(name, version);
  }

  private boolean runsAs(String name, int version) {
    return comparison(name, controllers.runtime(name).images().model(version))
        .differences(containers(name))
        .isEmpty();
  }

  private boolean runsAsInFolder(String name, Journal journal) {
    return newVersions
        .resolve(name, journal, StackFiles.NONE)
        .run()
        .filter(run -> comparison(name, run).differences(containers(name)).isEmpty())
        .isPresent();
  }

  private ModelComparison comparison(String name, Yaml.Fields run) {
    return new ModelComparison(
        name, run, newVersions.engine(), newVersions.policy().settings().address());
  }

  private List<ContainerDetail> containers(String name) {
    return stacks.containers(name).stream()
        .map(it -> newVersions.engine().containers().inspect(it.id()))
        .toList();
  }
}
