package community.cloudy.containers.backup;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.Stacks;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes backups as files that can be carried elsewhere. */
final class BackupExports {

  private final Path folder;
  private final Repository repository;
  private final Shelf shelf;
  private final TenantBackups tenants;
  private final BackupWriter writer;
  private final Engine engine;
  private final Stacks stacks;
  private final DiskFloor floor;

  BackupExports(
      Path folder,
      Repository repository,
      Shelf shelf,
      TenantBackups tenants,
      BackupWriter writer,
      Engine engine,
      Stacks stacks,
      DiskFloor floor) {
    this.folder = folder;
    this.repository = repository;
    this.shelf = shelf;
    this.tenants = tenants;
    this.writer = writer;
    this.engine = engine;
    this.stacks = stacks;
    this.floor = floor;
  }

  void export(String id, OutputStream out, Progress progress) throws IOException {
    Runnable end = tenants.beginExport(id);
    try (Opened backup = shelf.open(id)) {
      if (backup instanceof Night night) {
        ZipParts zip = new ZipParts(out);
        zip.end(laid(night).write(zip, progress));
      } else {
        Files.copy(shelf.path(id), out);
      }
    } finally {
      end.run();
    }
  }

  void writePlain(String id, OutputStream out) throws IOException {
    try (Opened backup = shelf.open(id)) {
      if (backup instanceof Night night) {
        Laid laid = laid(night);
        PlainBackups.write(id, laid.measured(), laid::read, out);
      } else {
        new PlainBackups(folder, floor).write(id, out);
      }
    }
  }

  void takeIn(String id, Laid laid) throws IOException {
    Path file = shelf.path(id);
    Path coming = file.resolveSibling(id + ".zip.new");
    SafeFile.write(coming, new byte[0], "rw-------");
    try (FileOutputStream out = new FileOutputStream(coming.toFile())) {
      BufferedOutputStream buffered = new BufferedOutputStream(out);
      ZipParts zip = new ZipParts(buffered);
      zip.end(laid.write(zip, writer.watched(Progress.NONE)));
      buffered.flush();
      out.getFD().sync();
      Files.move(coming, file, StandardCopyOption.ATOMIC_MOVE);
      SafeFile.sync(folder);
    } finally {
      Files.deleteIfExists(coming);
    }
  }

  void writeFile(String id, String path, OutputStream out) throws IOException {
    try (Opened backup = shelf.open(id)) {
      new SavedFile(backup, path).write(out);
    }
  }

  private Laid laid(Night night) {
    return new Laid(night, repository, floor, engine, stacks.work());
  }
}
