package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.backup.RecoverySheet;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.base.Message;
import community.cloudy.containers.backup.BackupException;
import community.cloudy.containers.backup.Backups;
import community.cloudy.containers.backup.Form;
import community.cloudy.containers.backup.ImageEvidence;
import community.cloudy.containers.backup.Integrity;
import community.cloudy.containers.backup.Manifest;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.backup.Schedules;
import community.cloudy.services.spi.restore.OffSite;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects what each app's {@link Verdict} rests on. Reads small files, and asks no engine. */
public record BackupEvidence(Node node) {
  public RecoverySheet sheet() {
    return new RecoverySheet(node.config(), node.modules().offSite().flatMap(OffSite::recoveryKey));
  }

  /** Returns one for each stack that has data. */
  public List<Verdict> verdicts() {
    return node.containers().map(this::verdicts).orElse(List.of());
  }

  private List<Verdict> verdicts(ContainerHost host) {
    Backups backups = host.apps().backups();
    Schedules schedules = host.apps().schedules();
    List<Schedules.Entry> entries = schedules.list();
    List<Schedules.Unsaved> unsaved = schedules.unsaved();
    Map<String, Message> unreadable = schedules.unreadable();
    List<SavedStack> saved = backups.list();
    Integrity.Report integrity = backups.integrity().report();
    Optional<OffSite> offSite = node.modules().offSite();
    Optional<Instant> sheetSaved = sheet().saved();
    ImageEvidence images = new ImageEvidence(host.stacks());
    // Without their disk, the list of backups is empty, which does not mean that none was made.
    Optional<Message> missingDisk =
        backups.disk().missing().map(it -> Message.of("doctor-backup-disk", it));
    List<Verdict> all = new ArrayList<>();
    for (String stack : host.stacks().names()) {
      Optional<OffSite.Held> copy = offSite.flatMap(it -> it.newest(stack));
      all.add(
          new Verdict(
              stack,
              entries.stream().filter(it -> it.schedule().stack().equals(stack)).findFirst(),
              unsaved.stream().filter(it -> it.stack().equals(stack)).findFirst(),
              backups.coverage().of(stack),
              Optional.ofNullable(unreadable.get(stack))
                  .or(() -> host.stacks().storage().layers().problem(stack))
                  .or(() -> missingDisk.filter(any -> schedules.of(stack).isPresent())),
              schedules.loss(stack),
              saved.stream()
                  .filter(it -> it.stack().equals(stack))
                  .flatMap(it -> local(backups, it, integrity, copy).stream())
                  .findFirst(),
              copy,
              copy.filter(it -> offSite.orElseThrow().lacksNode(it.place())).isPresent(),
              copy.flatMap(it -> copied(backups, stack, it, saved))
                  .map(images::lacking)
                  .orElse(List.of()),
              offSite.flatMap(it -> it.tested(stack)),
              sheetSaved,
              node.clock().instant()));
    }
    return all.stream().filter(BackupEvidence::hasData).toList();
  }

  /** Where retention has deleted the original of a copy, the newest backup stands for it. */
  private static Optional<Manifest> copied(
      Backups backups, String stack, OffSite.Held copy, List<SavedStack> saved) {
    return Stream.concat(
            Stream.of(copy.backup()),
            saved.stream().filter(it -> it.stack().equals(stack)).map(SavedStack::id))
        .flatMap(id -> manifest(backups, id).stream())
        .filter(it -> it.kind().canBeNewest())
        .findFirst();
  }

  private static boolean hasData(Verdict it) {
    return it.schedule().isPresent()
        || it.unsaved().isPresent()
        || it.obstacle().isPresent()
        || !it.places().missing().isEmpty()
        || !it.places().declined().isEmpty();
  }

  /** Returns nothing of a backup that holds what somebody replaced or removed. */
  private static Optional<Verdict.Local> local(
      Backups backups, SavedStack saved, Integrity.Report integrity, Optional<OffSite.Held> copy) {
    Optional<Manifest> manifest = manifest(backups, saved.id());
    if (manifest.isEmpty()) {
      return Optional.of(new Verdict.Local(saved.made(), true, Optional.empty(), List.of(), false));
    }
    boolean isArchive = saved.form() == Form.ARCHIVE;
    return manifest
        .filter(it -> it.kind().canBeNewest())
        .map(
            it ->
                new Verdict.Local(
                    saved.made(),
                    integrity.incomplete().contains(saved.id())
                        || (!isArchive && integrity.unrepaired()),
                    // An archive is read whole when it is written.
                    isArchive ? Optional.of(saved.made()) : integrity.readSince(),
                    it.leftOut().stream().map(Manifest.LeftOut::place).toList(),
                    copy.flatMap(held -> manifest(backups, held.backup()))
                        .filter(held -> !places(held).containsAll(places(it)))
                        .isPresent()));
  }

  private static List<String> places(Manifest manifest) {
    return manifest.data().stream().map(Manifest.Data::volume).toList();
  }

  private static Optional<Manifest> manifest(Backups backups, String id) {
    try {
      return Optional.of(backups.manifest(id));
    } catch (BackupException e) {
      return Optional.empty();
    }
  }
}
