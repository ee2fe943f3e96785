package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.containers.EngineCalls;
import community.cloudy.agent.api.stream.Download;
import community.cloudy.base.Printable;
import community.cloudy.containers.backup.Backups;
import community.cloudy.containers.backup.SavedEntry;
import community.cloudy.containers.backup.SavedFiles;
import community.cloudy.services.spi.json.Doc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Tells which files backups have, and sends them. */
final class BackupFilesEndpoint {
  static final Set<String> PARAMETERS = Set.of("path", "name", "after", "limit");

  private final EngineCalls calls;

  record BackupFolderAsked(
      @Doc(
              "Of a folder within a volume, such as /2026; if several volumes have it, with the"
                  + " volume's name before it. Without it, the folder that has all.")
          Optional<String> path,
      @Doc(
              "A part of a name, with or without accents and capitals: what is called so in that"
                  + " folder and all folders below it, rather than what is in the folder.")
          Optional<String> name,
      @Doc("What the page before told as `next`.") Optional<String> after,
      @Doc(value = "At most so many.", min = 1, max = 1000, fallback = "200") int limit) {}

  record BackupFolder(
      @Doc("Where it is, with the volume's name.") String path,
      @Doc("The folder that has all: `/`, or the only volume.") String top,
      @Doc("Folders first, by their names.") List<BackupEntry> files,
      @Doc("By what to ask for the next page, if there is one.") Optional<String> next) {
    static BackupFolder of(SavedFiles.Found found) {
      List<SavedEntry> entries = found.entries();
      return new BackupFolder(
          found.path(),
          found.top(),
          entries.stream().map(BackupEntry::of).toList(),
          found.more() ? Optional.of(entries.get(entries.size() - 1).mark()) : Optional.empty());
    }
  }

  record BackupEntry(
      @Doc("To be shown.") String name,
      @Doc(
              "To be asked by. A byte of a name that is no UTF-8 is a character from U+EF80 to"
                  + " U+EFFF.")
          String path,
      SavedEntry.Kind kind,
      @Doc("Bytes of a file; -1 where that is not known.") long size,
      Instant modified) {
    static BackupEntry of(SavedEntry entry) {
      return new BackupEntry(
          Printable.of(entry.shown()), entry.path(), entry.kind(), entry.size(), entry.modified());
    }
  }

  record BackupPathAsked(@Doc("As the list of files tells it.") String path) {}

  record BackupVersions(List<BackupVersion> versions) {}

  record BackupVersion(
      @Doc("The newest backup that has the file so.") String id,
      Instant made,
      long size,
      Instant modified) {
    static BackupVersion of(SavedFiles.Version version) {
      return new BackupVersion(version.id(), version.made(), version.size(), version.modified());
    }
  }

  BackupFilesEndpoint(EngineCalls calls) {
    this.calls = calls;
  }

  CompletableFuture<Reply> list(Call call) {
    String id = call.at("id");
    BackupFolderAsked asked = call.query().as(BackupFolderAsked.class);
    SavedFiles.Asked files =
        new SavedFiles.Asked(
            asked.path().orElse(""),
            asked.name().orElse("").strip(),
            asked.after().orElse(""),
            asked.limit());
    return calls.answer(host -> BackupFolder.of(host.apps().backups().files().list(id, files)));
  }

  CompletableFuture<Reply> versions(Call call) {
    String id = call.at("id");
    String path = call.query().as(BackupPathAsked.class).path();
    return calls.answer(
        host ->
            new BackupVersions(
                host.apps().backups().files().versions(id, path).stream()
                    .map(BackupVersion::of)
                    .toList()));
  }

  CompletableFuture<Download> folder(Call call) {
    String id = call.at("id");
    String path = call.query().as(BackupPathAsked.class).path();
    Backups backups = calls.host().apps().backups();
    return Download.begin(
        call, id + " folder " + path, out -> backups.files().writeFolder(id, path, out));
  }
}
