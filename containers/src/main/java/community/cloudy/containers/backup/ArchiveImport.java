package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.Progress;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.apps.ImportedApp;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.stacks.Uploads;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.settings.Identifiers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Makes a new stack of a backup that was exported on another node, and is uploaded in pieces.
 * Methods block.
 */
public record ArchiveImport(Engine engine, Stacks stacks, DiskFloor floor) {
  private static final long MAX_FILES_BYTES = 4 << 20;

  /** Once an upload is renamed, no piece may change what was verified. */
  private static final Object WRITING = new Object();

  /**
   * How an export is fitted to this node.
   *
   * @param template gives the files that replace the export's own, if any do
   * @param rule gives a site's rule here for the one that it had
   */
  public record Adaptation(
      Function<StackFiles, Optional<StackFiles>> template, UnaryOperator<AccessRule> rule) {}

  /** Refuses a name that is taken, or more bytes than its tenant's disk has. */
  public void check(String stack, long bytes) {
    if (stacks.list().stream().anyMatch(it -> it.name().equals(stack))) {
      throw new BackupException(Code.EXISTS, Message.of("stack-exists", stack));
    }
    stacks.tenancy().owner(stack).ifPresent(it -> requireFit(it, bytes));
  }

  /**
   * Returns the stack's files, unverified, if an export begins with all of them in {@code head}.
   */
  public static Optional<Map<String, byte[]>> filesIn(byte[] head) {
    Map<String, byte[]> files = new TreeMap<>();
    int left = StackFiles.MAX_FILE;
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(head))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (!entry.getName().startsWith(Manifest.FILES)) {
          return Optional.of(files).filter(it -> !it.isEmpty());
        }
        byte[] content = zip.readNBytes(left);
        left -= content.length + 1024;
        if (left <= 0) {
          break;
        }
        files.put(entry.getName().substring(Manifest.FILES.length()), content);
      }
      return Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      // The whole upload is checked later.
      return Optional.empty();
    }
  }

  /** A tenant has one upload at a time, so that their quota bounds it. */
  private Path upload(String stack) {
    return stacks
        .tenancy()
        .owner(stack)
        .map(this::upload)
        .orElseGet(() -> stacks.work().resolve(Identifiers.of(stack, 40) + ".import.upload"));
  }

  private Path upload(Tenant tenant) {
    return stacks.work().resolve("tenant." + tenant.number() + ".import.upload");
  }

  /** Deletes an upload that a tenant has not finished. */
  public void discard(Tenant tenant) {
    try {
      Files.deleteIfExists(upload(tenant));
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-remove-partial-backups"), e);
    }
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
  public void restore(
      String stack, boolean takeOver, Adaptation adaptation, String by, Progress progress) {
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
        restore(uploaded, stack, adaptation, by, progress);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (NoSuchFileException e) {
      throw new BackupException(Code.INVALID, Message.of("upload-incomplete"), e);
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-create-stack", stack), e);
    }
  }

  private void restore(
      Archive uploaded, String stack, Adaptation adaptation, String by, Progress progress)
      throws IOException {
    Archive archive = uploaded.describedBy(adapted(uploaded.manifest(), stack, adaptation.rule()));
    check(stack, 0);
    Optional<Tenant> tenant = stacks.tenancy().owner(stack);
    tenant.ifPresent(it -> checkContent(it, archive.manifest()));
    archive.verify(progress);
    Restoring restoring =
        new Restoring(engine, stacks, floor, archive, stack, true, /* takeOver= */ false, progress);
    if (tenant.isPresent()) {
      Optional<StackFiles> template = adaptation.template().apply(archive.files());
      if (template.isPresent() && !archive.manifest().composeFile().equals(StackFiles.COMPOSE)) {
        throw ImportedApp.notInCatalogue();
      }
      template.ifPresent(restoring::runWith);
    }
    boolean unused =
        stacks.alone(
            stack,
            () -> {
              check(stack, 0);
              restoring.create(false, by, left -> Optional.empty());
              return true;
            });
  }

  private static void checkContent(Tenant tenant, Manifest manifest) {
    manifest.parts().forEach(it -> requireFit(tenant, it.size()));
    requireFit(tenant, manifest.size());
    if (manifest.files().stream().mapToLong(Manifest.Part::size).sum() > MAX_FILES_BYTES
        || manifest.data().stream()
            .anyMatch(it -> !it.shared().isEmpty() || it.volume().equals(Place.STACK_FOLDER))) {
      throw new BackupException(Code.UNFIT, Message.of("tenant-import-folders"));
    }
  }

  /**
   * Nothing in a stranger's manifest may refer to a stack, a volume or a disk here, nor in a
   * tenant's name an image.
   */
  private Manifest adapted(Manifest from, String stack, UnaryOperator<AccessRule> rule) {
    StackAccess access =
        from.access()
            .orElseGet(() -> StackAccess.of(AccessRule.CLOSED))
            .map((service, site) -> site.with(rule.apply(site.rule())));
    return new Manifest(
        stack,
        from.made(),
        "imported",
        from.files(),
        from.data().stream()
            .map(
                it ->
                    new Manifest.Data(
                        it.part(), it.volume(), "", it.root(), it.shared(), "", it.excluded()))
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
