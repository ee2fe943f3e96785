package community.cloudy.services.syncthing;

import com.fasterxml.jackson.databind.node.MissingNode;
import community.cloudy.services.spi.ServiceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Folders that Syncthing stopped because their disk was full, or not there. By itself it looks
 * again at the next scan of all files, which may be an hour later. Only for the thread that hears
 * the events.
 */
final class Stopped {
  private static final Logger log = LoggerFactory.getLogger(Stopped.class);

  /** How often it is asked to look again. */
  static final Duration OFTEN = Duration.ofSeconds(20);

  /** A scan goes on without who asked for it; one that finds the same fault ends at once. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private long asked = System.nanoTime() - OFTEN.toNanos();

  private static boolean isStopped(View.Folder folder) {
    return folder.state().equals("error") && !folder.paused();
  }

  /** Tells whether there is any. */
  static boolean isAny(View view) {
    return view.folders().values().stream().anyMatch(Stopped::isStopped);
  }

  /** Has Syncthing see whether they are well again, unless it has just done so. */
  void look(SyncthingApi api, View view) {
    if (!isAny(view) || System.nanoTime() - asked < OFTEN.toNanos()) {
      return;
    }
    for (Map.Entry<String, View.Folder> one : view.folders().entrySet()) {
      if (isStopped(one.getValue())) {
        scan(api, one.getKey());
      }
    }
    asked = System.nanoTime();
  }

  /**
   * Has Syncthing stop the folders whose marker is gone from this machine; by itself it calls them
   * idle until its next scan. From any thread.
   */
  static void findMissing(SyncthingApi api, View view) {
    view.folders()
        .forEach(
            (id, folder) -> {
              if (!folder.paused()
                  && !isStopped(folder)
                  && lacks(folder, ".stfolder")
                  && lacks(
                      folder,
                      api.get("/rest/config/folders/" + SyncthingApi.part(id))
                          .path("markerName")
                          .asText())) {
                scan(api, id);
              }
            });
  }

  private static boolean lacks(View.Folder folder, String marker) {
    try {
      return folder.path().startsWith("/") && Files.notExists(Path.of(folder.path(), marker));
    } catch (InvalidPathException e) {
      return false; // The agent's locale cannot spell it.
    }
  }

  private static void scan(SyncthingApi api, String id) {
    try {
      api.call(
          "POST",
          "/rest/db/scan?folder=" + SyncthingApi.part(id),
          MissingNode.getInstance(),
          PATIENCE);
    } catch (IOException | ServiceException e) {
      log.debug("folder still stopped folder={} reason={}", id, e.getMessage());
    }
  }
}
