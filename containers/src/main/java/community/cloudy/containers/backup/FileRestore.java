package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.Links;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.archive.RawName;
import community.cloudy.containers.data.DataEntry;
import community.cloudy.containers.data.Exchanges;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.SharedKey;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Puts one file or folder of a backup back among a stack's present data. It is unpacked beside them
 * as in a whole restore, and then moved to its place. The stack is stopped meanwhile, because it
 * could otherwise turn the folders that root writes to into links.
 *
 * @param spot where it is in the backup
 */
record FileRestore(Engine engine, Stacks stacks, Opened backup, Spot spot, Progress progress) {

  /**
   * Does it, and returns the whole path that it has now.
   *
   * @param bytes of all its files
   */
  String run(DiskFloor floor, long bytes) {
    if (spot.path().isEmpty()) {
      throw refused(Message.of("put-back-whole-volume"));
    }
    if (!spot.place().shared().isEmpty() && SharedKey.isFile(spot.place().volume())) {
      throw refused(Message.of("put-back-single-file"));
    }
    // A replica's name is another node's.
    if (!stacks.keeps(stack()) || backup.manifest().kind().isReplica()) {
      throw refused(Message.of("put-back-no-app", stack()));
    }
    new Ownership(stacks).check(backup.manifest(), stack(), false);
    long unpacked = backup instanceof Archive ? spot.place().part().size() : bytes;
    return stacks
        .forBackups()
        .addTo(stack(), () -> place(floor, unpacked), backup.tools(), progress, this::add);
  }

  private String stack() {
    return backup.manifest().stack();
  }

  /** Returns where those data are now, once all is checked that needs no downtime. */
  private Place place(DiskFloor floor, long bytes) {
    RestoreTargets targets =
        new RestoreTargets(
            engine,
            stacks,
            stack(),
            stacks.storage().lastRun(stack()),
            LinkedFolders.NONE,
            false,
            true);
    try {
      targets.find(List.of(spot.place()));
    } catch (IOException e) {
      throw failed(e);
    }
    RestoreTargets.Target target =
        targets.written().stream()
            .filter(this::isInUse)
            .findFirst()
            .orElseThrow(() -> refused(Message.of("put-back-no-place", stack())));
    if (target.folder().filter(this::leadsElsewhere).isPresent()) {
      throw refused(Message.of("put-back-link"));
    }
    targets.requireWritable();
    targets.checkSpace(backup.manifest(), floor, target, bytes);
    backup.verify(progress);
    return target.place();
  }

  private boolean isInUse(RestoreTargets.Target target) {
    Place place = target.place();
    return place.kind() == Place.Kind.FOLDER
        || stacks.dataPlan(stack()).entry(place).filter(DataEntry::exists).isPresent();
  }

  /** The folder may have become a link since the policy allowed it. */
  private boolean leadsElsewhere(Path folder) {
    Path real = Links.followIfSeen(folder);
    return !real.equals(folder)
        && !real.startsWith(Links.followIfSeen(stacks.queries().home(stack())))
        && !stacks.granted(stack()).reach(real);
  }

  private String add(Exchanges exchanges) {
    progress.report(Message.of("step-restore", shown()), 0, Progress.UNKNOWN);
    Opened.Data data = backup.part(spot.place(), spot.path());
    try {
      exchanges.prepare(0, data.filling());
      byte[] name =
          exchanges
              .add(0, data.root(), RawName.bytes(spot.path()))
              .orElseThrow(() -> refused(Message.of("put-back-link")));
      return spot.whole().substring(0, spot.whole().lastIndexOf('/') + 1) + RawName.read(name);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private String shown() {
    return Printable.of(RawName.known(spot.whole()));
  }

  private BackupException failed(IOException e) {
    return new BackupException(
        RefusedException.Code.FAILED,
        Message.of("not-brought-back", shown(), FileTrouble.message(e)),
        e);
  }

  private BackupException refused(Message reason) {
    return new BackupException(
        RefusedException.Code.CONFLICT, Message.of("not-brought-back", shown(), reason));
  }
}
