package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.backup.archive.Archive;
import community.cloudy.containers.backup.restore.Restoring;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Uploads;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.settings.Identifiers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Makes a new stack of a backup that was exported on another node, and is uploaded in pieces.
 * Methods block.
 */
public record ArchiveImport(Engine engine, Stacks stacks, DiskFloor floor) {
  private static final long MAX_FILES_BYTES = 4 << 20;

  /** Once an upload is renamed, no piece may change what was verified. */
  private static final Object WRITING = new Object();

  /** A tenant has one upload at a time, so that their quota bounds it. */
  private Path upload(String stack) {
    String key =
        stacks
            .tenancy()
            .owner(stack)
            .map(it -> "tenant." + it.number())
            .orElseGet(() -> Identifiers.of(stack, 40));
    return stacks.work().resolve(key + ".import.upload");
  }

  /** Takes a piece in place of all from {@code offset} on, and returns how many bytes have come. */
  public long add(String stack, long offset, byte[] piece) {
    stacks.tenancy().owner(stack).ifPresent(it -> requireFit(it, offset + piece.length));
    floor.check(Message.of("action-create-stack", stack), stacks.work(), piece.length);
    synchronized (WRITING) {
      return new Uploads(stacks.work()).append(upload(stack), offset, piece);
    }
  }

  private static void requireFit(Tenant tenant, long bytes) {
    if (bytes > tenant.quota().disk() || bytes < 0) {
      throw new BackupException(
          Code.FULL, Message.of("tenant-import-size", tenant.quota().disk() >> 20));
    }
  }

  /**
   * Restores the upload as a new stack, and uses it up.
   *
   * @param takeOver whether an admin makes a tenant's export a stack of the node's own
   */
  public void restore(String stack, boolean takeOver, String by, Progress progress) {
    stacks.tenancy().requireCreator(stack, by);
    Path file = stacks.work().resolve(UUID.randomUUID() + ".upload");
    try {
      synchronized (WRITING) {
        Files.move(upload(stack), file, StandardCopyOption.ATOMIC_MOVE);
      }
      try (Archive uploaded = Archive.open(file)) {
        // What a tenant imports is confined, whoever had it before.
        if (stacks.tenancy().owner(stack).isEmpty()) {
          new Ownership(stacks).check(uploaded.manifest(), stack, takeOver);
        }
        restore(uploaded.describedBy(adapted(uploaded.manifest(), stack)), stack, by, progress);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (NoSuchFileException e) {
      throw new BackupException(Code.INVALID, Message.of("upload-incomplete"), e);
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-create-stack", stack), e);
    }
  }

  private void restore(Archive archive, String stack, String by, Progress progress)
      throws IOException {
    Optional<Tenant> tenant = stacks.tenancy().owner(stack);
    if (tenant.isPresent()) {
      check(tenant.get(), archive);
    }
    boolean unused =
        stacks.alone(
            stack,
            () -> {
              if (stacks.list().stream().anyMatch(it -> it.name().equals(stack))) {
                throw new BackupException(Code.EXISTS, Message.of("stack-exists", stack));
              }
              archive.verify(progress);
              new Restoring(engine, stacks, floor, archive, stack, true, progress)
                  .create(false, by, left -> Optional.empty());
              return true;
            });
  }

  private void check(Tenant tenant, Archive archive) throws IOException {
    Manifest manifest = archive.manifest();
    manifest.parts().forEach(it -> requireFit(tenant, it.size()));
    requireFit(tenant, manifest.size());
    if (manifest.files().stream().mapToLong(Manifest.Part::size).sum() > MAX_FILES_BYTES
        || manifest.data().stream()
            .anyMatch(it -> !it.shared().isEmpty() || it.volume().equals(Place.STACK_FOLDER))) {
      throw new BackupException(Code.UNFIT, Message.of("tenant-import-folders"));
    }
    if (!stacks.tenancy().offer().compose()) {
      Map<String, byte[]> files = archive.files().content();
      Map<String, byte[]> original = stacks.tenancy().host().catalogue().apply(files);
      if (!manifest.composeFile().equals(StackFiles.COMPOSE)
          || original.isEmpty()
          || !original.entrySet().stream()
              .allMatch(it -> Arrays.equals(it.getValue(), files.get(it.getKey())))) {
        throw new BackupException(Code.FORBIDDEN, Message.of("tenant-import-catalogue"));
      }
    }
  }

  /**
   * Nothing in a stranger's manifest may refer to a stack, a volume or a disk here, nor in a
   * tenant's name an image.
   */
  private Manifest adapted(Manifest from, String stack) {
    StackAccess access = from.access().orElseGet(() -> StackAccess.of(AccessRule.CLOSED));
    return new Manifest(
        stack,
        from.made(),
        "imported",
        from.files(),
        from.data().stream()
            .map(it -> new Manifest.Data(it.part(), it.volume(), "", it.root(), it.shared(), ""))
            .toList(),
        from.images(),
        from.composeFile(),
        from.leftOut(),
        false,
        stacks.tenancy().owner(stack).isPresent() ? List.of() : from.savedImages(),
        Optional.of(new StackAccess(UUID.randomUUID().toString(), 0, access.sites(), "", false)),
        Optional.of(new Ownership(stacks).tenant(stack)),
        stacks.tenancy().owner(stack).isPresent() ? List.of() : from.pins());
  }
}
