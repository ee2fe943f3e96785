package community.cloudy.containers.data;

import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Who had a stack's folder before a restore. Owners come back as saved, but the agent must be able
 * to use the stack's own files, also if they come from another box or from an adopted folder.
 *
 * @param writable whether the agent could write there
 */
public record FolderOwner(Path folder, int user, int group, boolean writable) {
  /** Debian gives lower numbers to services, and others on each box. */
  private static final int FIRST_PERSON = 1000;

  public static FolderOwner of(Path folder) throws IOException {
    return new FolderOwner(
        folder,
        (int) Files.getAttribute(folder, "unix:uid"),
        (int) Files.getAttribute(folder, "unix:gid"),
        Files.isWritable(folder));
  }

  /**
   * Gives the files of the saved folder's owner to this one, except those that an app needs to
   * write as that user.
   */
  public void takeBack(Engine engine, Collection<String> files, Set<Path> mounted)
      throws IOException {
    int saved = of(folder).user;
    List<String> paths =
        withFolders(files)
            .filter(
                it ->
                    saved < FIRST_PERSON
                        || mounted.stream().noneMatch(folder.resolve(it)::startsWith))
            .toList();
    if (saved != user) {
      run(engine, paths, "hand-over", "" + saved, user + ":" + group);
    }
  }

  /** Lets the user {@code agent} read these files, and write the folder if it could before. */
  public void allow(Engine engine, int agent, Collection<String> files) throws IOException {
    if (writable && !Files.isWritable(folder)) {
      run(engine, List.of(""), "allow", "" + agent, "rwx");
    }
    List<String> closed =
        withFolders(files)
            .filter(
                it -> !Files.isReadable(folder.resolve(it)) && !Files.notExists(folder.resolve(it)))
            .toList();
    run(engine, closed, "allow", "" + agent, "rX");
  }

  /** Adds the folders on their way; the stack's own is the empty path. */
  private static Stream<String> withFolders(Collection<String> files) {
    Set<String> paths = new TreeSet<>(files);
    paths.add("");
    for (String file : files) {
      for (int at = file.indexOf('/'); at >= 0; at = file.indexOf('/', at + 1)) {
        paths.add(file.substring(0, at));
      }
    }
    return paths.stream();
  }

  private void run(Engine engine, List<String> paths, String step, String who, String what)
      throws IOException {
    if (!paths.isEmpty()) {
      try (Carrier carrier = Carrier.at(engine, List.of(Place.folder("", folder.toString())))) {
        carrier.runOn(paths, Script.FOLDER_OWNER.argv(step, carrier.within(0, ""), who, what));
      }
    }
  }
}
