package community.cloudy.containers.backup;

import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.tenants.Tenant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits what tenants' backups and exports take of the owner's disk. A backup is never refused for
 * that, because a tenant needs one to leave: older ones go instead. Thread-safe; blocks.
 */
public final class TenantBackups {
  private static final Logger LOG = LoggerFactory.getLogger(TenantBackups.class);
  private static final int MAX_BACKUPS = 200;

  private final Backups backups;
  private final Repository repository;
  private final Stacks stacks;
  private final Map<Integer, Measured> measured = new ConcurrentHashMap<>();
  private final Map<Integer, Semaphore> exporting = new ConcurrentHashMap<>();

  private record Measured(List<SavedStack> backups, long bytes) {}

  TenantBackups(Backups backups, Repository repository, Stacks stacks) {
    this.backups = backups;
    this.repository = repository;
    this.stacks = stacks;
  }

  /** Returns a tenant's backups, the newest first. */
  public List<SavedStack> of(Tenant tenant) {
    return backups.list().stream().filter(it -> tenant.stacks().containsKey(it.stack())).toList();
  }

  /** Refuses while they exceed the limit. */
  public void requireSpace(Tenant tenant) {
    if (limit(tenant).isExceeded(of(tenant))) {
      throw new BackupException(
          Code.FULL, Message.of("tenant-backups", MAX_BACKUPS, tenant.quota().backupLimit() >> 20));
    }
  }

  private BackupLimit limit(Tenant tenant) {
    long most = tenant.quota().backupLimit();
    Map<String, SavedFiles.About> about = backups.files().about(backups.list());
    ToLongFunction<SavedStack> alone =
        it ->
            Math.max(
                it.size(),
                Optional.ofNullable(about.get(it.id())).map(SavedFiles.About::size).orElse(0L));
    return new BackupLimit(
        most,
        MAX_BACKUPS,
        some -> {
          // Asking restic takes seconds, and is needless while they would fit without sharing data.
          long unshared = some.stream().mapToLong(alone).sum();
          return unshared <= most ? unshared : size(tenant, some);
        });
  }

  private long size(Tenant tenant, List<SavedStack> some) {
    Measured last = measured.get(tenant.number());
    try {
      if (last == null || !last.backups().equals(some)) {
        last = new Measured(List.copyOf(some), measure(some));
        measured.put(tenant.number(), last);
      }
      return last.bytes();
    } catch (IOException e) {
      LOG.warn("backups not measured tenant={} reason={}", tenant.login(), e.getMessage());
      return some.stream().mapToLong(SavedStack::size).sum();
    }
  }

  /** A snapshot's own size is only what came in with it, and misses what a deleted one brought. */
  private long measure(List<SavedStack> some) throws IOException {
    long archives = 0;
    List<String> words = new ArrayList<>();
    for (SavedStack backup : some) {
      archives += backup.form() == Form.ARCHIVE ? backup.size() : 0;
      repository.find(backup.id()).ifPresent(it -> words.add(it.name()));
    }
    if (words.isEmpty()) {
      return archives;
    }
    words.addAll(0, List.of("stats", "--mode=raw-data", "--no-lock", "--json"));
    String answer = repository.restic().run(words.toArray(String[]::new));
    return archives + Mappers.LENIENT.readTree(answer).path("total_size").asLong();
  }

  /** Deletes old backups of the tenant who has just got {@code made}, if they exceed the limit. */
  void trim(SavedStack made, Progress progress) {
    try {
      for (SavedStack old :
          stacks.tenancy().owner(made.stack()).map(it -> excess(it, made)).orElse(List.of())) {
        backups.delete(old.id());
        progress.warn(Message.of("tenant-backups-trimmed"));
      }
    } catch (RefusedException e) {
      LOG.warn("backups not trimmed stack={} reason={}", made.stack(), e.getMessage());
    }
  }

  private List<SavedStack> excess(Tenant tenant, SavedStack made) {
    Map<String, SavedFiles.About> about = backups.files().about(backups.list());
    List<SavedStack> own = of(tenant);
    return limit(tenant)
        .excess(
            own,
            it ->
                !it.id().equals(made.id())
                    && Optional.ofNullable(about.get(it.id()))
                        // Others may be the only backups of replaced or removed data.
                        .filter(one -> BackupKind.of(one.reason()).isRoutine())
                        .isPresent(),
            own.stream().filter(this::isPinned).map(SavedStack::id).collect(Collectors.toSet()));
  }

  private boolean isPinned(SavedStack backup) {
    String stack = backup.stack();
    return stacks.keeps(stack)
        && (!backups.mayPrune(stack)
            || backups.baseline(stack).pinned().equals(Optional.of(backup.made())));
  }

  /**
   * Admits one export of a tenant at a time, because it unpacks a volume on the owner's disk.
   * Returns what ends it.
   */
  Runnable beginExport(String id) {
    Semaphore turn =
        SavedStack.stackOf(id)
            .flatMap(stacks.tenancy()::owner)
            .map(it -> exporting.computeIfAbsent(it.number(), any -> new Semaphore(1)))
            .orElseGet(() -> new Semaphore(1));
    try {
      // The dashboard begins a download to see that it works, and that one may still be tidying.
      if (turn.tryAcquire(2, TimeUnit.MINUTES)) {
        return turn::release;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new BackupException(Code.CONFLICT, Message.of("tenant-export-running"));
  }
}
