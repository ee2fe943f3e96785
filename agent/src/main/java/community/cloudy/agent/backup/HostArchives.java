package community.cloudy.agent.backup;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.state.Inventory;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.BackupException;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.containers.backup.PlainBackups;
import community.cloudy.containers.backup.ResticBackups;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.backup.Trials;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.services.spi.Archives;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.restore.RestoreProof;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lends this node's backups to modules. */
public final class HostArchives implements Archives {

  private static final long LEAST_FOR_TEST = 64L << 20;

  private final AgentConfig config;
  private final Path configFile;
  private final String version;
  private final Optional<ContainerHost> containers;
  private final DiskFloor floor;
  private final Path tried;

  /** Lends the backups of a node with this configuration. */
  public HostArchives(
      AgentConfig config, Path configFile, String version, Optional<ContainerHost> containers) {
    this.config = config;
    this.configFile = configFile;
    this.version = version;
    this.containers = containers;
    floor = new DiskFloor(config.containers().apps().keepFree());
    tried = folder(config).toAbsolutePath().resolve("trial");
  }

  private PlainBackups plain() {
    return new PlainBackups(folder(config), floor);
  }

  /** Returns where a node with this configuration has the backups of its stacks. */
  public static Path folder(AgentConfig config) {
    return config.containers().apps().backups().orElse(config.node().data().resolve("backups"));
  }

  @Override
  public List<SavedStack> newest() {
    return containers.map(HostArchives::newest).orElse(List.of());
  }

  /** Of stacks that were removed, and of data that were replaced, nobody wants a new copy. */
  private static List<SavedStack> newest(ContainerHost host) {
    Set<String> seen = new HashSet<>();
    return host.apps().backups().list().stream()
        .filter(saved -> !seen.contains(saved.stack()) && host.stacks().keeps(saved.stack()))
        .filter(saved -> host.apps().backups().manifest(saved.id()).kind().canBeNewest())
        // A new box gets the newest copy, which must not be of an app that has lost all its data.
        .filter(
            saved ->
                host.apps()
                    .schedules()
                    .loss(saved.stack())
                    .filter(it -> it.empty() && saved.made().isAfter(it.made()))
                    .isEmpty())
        .filter(saved -> seen.add(saved.stack()))
        .toList();
  }

  @Override
  public List<String> unsaved() {
    Set<String> saved = newest().stream().map(SavedStack::stack).collect(Collectors.toSet());
    return containers.map(host -> host.stacks().list()).orElse(List.of()).stream()
        .filter(Stack::managed)
        .map(Stack::name)
        .filter(name -> !saved.contains(name))
        .toList();
  }

  @Override
  public Optional<Instant> emptiedAfter(String stack) {
    return containers.flatMap(host -> host.apps().schedules().emptiedAfter(stack));
  }

  @Override
  public Set<String> damaged() {
    return containers
        .map(host -> host.apps().backups().integrity().report().incomplete())
        .orElse(Set.of());
  }

  @Override
  public String sheetEnd(Optional<String> recoveryKey) {
    return new RecoverySheet(config, recoveryKey).text();
  }

  @Override
  public void write(String id, OutputStream out) throws IOException {
    try {
      if (containers.isPresent()) {
        containers.get().apps().backups().writePlain(id, out);
      } else {
        plain().write(id, out);
      }
    } catch (BackupException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public List<Path> writeNode(OutputStream out) throws IOException {
    Saved saved = NodeBackup.of(config, configFile, version, Clock.systemUTC());
    return NodeBackup.writePlain(config, saved, out);
  }

  @Override
  public void testNode(InputStream in) throws IOException {
    Inventory inventory = Inventory.of(config);
    // It has the node's keys, so it stays off the backup disk.
    Path folder = inventory.root().resolve(Inventory.WORK).resolve("node.test");
    if (inventory.root().toFile().getUsableSpace() < LEAST_FOR_TEST) {
      throw new ServiceException(
          Code.UNAVAILABLE, Message.of("node-test-no-space", inventory.root()));
    }
    NodeRestore.test(in, folder, inventory.entries());
  }

  @Override
  public Optional<Instant> nodeChanged() {
    return containers.flatMap(host -> host.stacks().tenancy().changed());
  }

  @Override
  public SavedStack read(InputStream in) throws IOException {
    try {
      containers.ifPresent(
          host -> host.apps().backups().disk().checkWritable(Message.of("action-import-backup")));
      return plain().read(in);
    } catch (BackupException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private ContainerHost host() {
    return containers.orElseThrow(
        () -> new ServiceException(Code.UNAVAILABLE, Message.of("no-containers-here")));
  }

  @Override
  public <T> Optional<T> lend(String id, ResticBackups.Use<T> use) throws IOException {
    return containers.isPresent()
        ? host().apps().backups().restic().lend(id, use)
        : Optional.empty();
  }

  @Override
  public SavedStack take(String id, ResticBackups.Coming coming) throws IOException {
    try {
      return host().apps().backups().restic().take(id, coming);
    } catch (BackupException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public Duration tryOut(InputStream in) throws IOException {
    return test(in).took();
  }

  @Override
  public Duration tryOut(String id, ResticBackups.Coming coming) throws IOException {
    return testFetched(id, coming).took();
  }

  @Override
  public RestoreProof test(InputStream in) throws IOException {
    return run(
        trials -> {
          SavedStack copy = new PlainBackups(tried, floor).read(in);
          return proof(trials.test(tried.resolve(copy.id() + ".zip"), Progress.NONE), false);
        });
  }

  @Override
  public RestoreProof test(String id, ResticBackups.Coming coming, Reading reading)
      throws IOException {
    // It is fetched and then unpacked, often on one disk.
    long room = floor.room(folder(config)) / 2;
    if (!lend(id, local -> local.bytes() > room).orElse(false)) {
      return testFetched(id, coming);
    }
    // The start comes first: retention may delete the local backup during days of reading.
    RestoreProof proof =
        run(
            trials ->
                proof(trials.test(host().apps().backups().restic(), id, Progress.NONE), true));
    reading.readAll();
    return proof;
  }

  private RestoreProof testFetched(String id, ResticBackups.Coming coming) throws IOException {
    return run(
        trials -> {
          ResticBackups copies = host().apps().backups().restic().in(tried);
          return proof(trials.test(copies, copies.take(id, coming).id(), Progress.NONE), false);
        });
  }

  private static RestoreProof proof(Trials.Passed passed, boolean local) {
    Optional<Message> limits =
        switch (passed.proof()) {
          case READ -> Optional.of(Message.of("test-only-read"));
          case STARTED_WITHOUT_MEDIA ->
              Optional.of(
                  local
                      ? Message.of("test-from-local-without-media")
                      : Message.of("test-without-media"));
          case STARTED -> local ? Optional.of(Message.of("test-from-local")) : Optional.empty();
        };
    return new RestoreProof(passed.took(), passed.proof() != Trials.Proof.READ, limits);
  }

  private interface Trial {
    RestoreProof run(Trials trials) throws IOException;
  }

  private RestoreProof run(Trial trial) throws IOException {
    ContainerHost host = host();
    SafeFile.deleteTree(tried);
    try {
      host.apps().backups().disk().check(Message.of("action-test-copy"));
      return trial.run(new Trials(host.engine(), host.stacks(), floor));
    } catch (PolicyException e) {
      throw new ServiceException(Code.INVALID, Message.from(e), e);
    } catch (BackupException e) {
      if (e.reason() == RefusedException.Code.FULL
          || e.reason() == RefusedException.Code.UNAVAILABLE) {
        throw new ServiceException(Code.UNAVAILABLE, Message.from(e), e);
      }
      throw new IOException(String.valueOf(e.getMessage()), e);
    } catch (RuntimeException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    } finally {
      SafeFile.deleteTree(tried);
    }
  }
}
