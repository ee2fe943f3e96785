package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.ScratchPlaces;
import community.cloudy.containers.data.SharedKey;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.stacks.StackFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores a backup's host folders and external volumes into the folder of a restore test. */
record ScratchData(Engine engine, Opened backup, Path home) {
  private List<Manifest.Data> shared() {
    return backup.manifest().data().stream().filter(it -> !it.shared().isEmpty()).toList();
  }

  /** Returns the files of a restore test that mounts the copies. */
  StackFiles addTo(StackFiles files) {
    ScratchPlaces places = places();
    return places.sources().isEmpty() ? files : files.with(ScratchPlaces.FILE, places.text());
  }

  private ScratchPlaces places() {
    return new ScratchPlaces(shared().stream().map(it -> Place.sourceIn(it.shared())).toList());
  }

  List<RestoreTargets.Target> targets() {
    List<RestoreTargets.Target> targets = new ArrayList<>();
    for (Manifest.Data data : shared()) {
      Path folder = home.resolve(ScratchPlaces.FOLDER + "/" + targets.size());
      targets.add(
          new RestoreTargets.Target(
              data, Place.folder(data.volume(), folder.toString()), Optional.of(folder), false));
    }
    return targets;
  }

  /** Comes after the stack's own folder was restored, which would replace them. */
  void fill(Path pipes, Progress progress) throws IOException {
    // Whatever the backup had by that name may be a link.
    remove(engine, home);
    for (RestoreTargets.Target target : targets()) {
      progress.report(Message.of("step-restore", target.data().volume()), 0, Progress.UNKNOWN);
      SafeFile.createFolder(target.folder().orElseThrow());
      try (Carrier carrier = Carrier.at(engine, List.of(target.place()), pipes, backup.tools())) {
        Opened.Data data = backup.data(target.data());
        carrier.lay(0, data.filling(), data.root());
      }
      if (SharedKey.isFile(target.data().volume())) {
        HostWrites.replaceByItsFile(engine, target.folder().orElseThrow());
      }
    }
  }

  static void remove(Engine engine, Path home) throws IOException {
    if (Files.exists(home.resolve(ScratchPlaces.FOLDER), LinkOption.NOFOLLOW_LINKS)) {
      HostWrites.delete(engine, home, ScratchPlaces.FOLDER);
    }
  }
}
