package community.cloudy.containers.backup;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.repository.LostBlobs;
import community.cloudy.containers.backup.repository.Restic;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Script;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Restores what is sound of one place of a snapshot. Instead of a damaged file, the one that the
 * place has now is kept.
 */
record PartialRestore(Repository repository, Snapshot snapshot) {
  private static final String ERROR = "ignoring error for ";
  private static final Pattern DAMAGED =
      Pattern.compile(
          ERROR
              + "(.+?): (ciphertext verification failed|decrypting blob |StreamPack: |id \\S+ not found in repository|ReadFull\\().*");
  private static final int PATHS_AT_ONCE = 200;

  /**
   * Runs {@code restore}, which writes {@code path} of the snapshot into {@code folder}.
   *
   * @return the damaged paths within the place
   * @throws IOException for any other error, such as a full disk
   */
  List<String> run(Carrier carrier, List<String> restore, String folder, String path)
      throws IOException {
    List<String> damaged;
    if (repository.scrub().damage().incomplete().containsKey(snapshot.saved().orElseThrow().id())) {
      Path view = repository.room("view");
      try {
        LostBlobs.find(repository.restic()).view(view);
        damaged =
            damaged(
                carrier,
                Stream.concat(
                        restore.stream(),
                        Stream.of("--repo", Repository.WORK + "/" + view.getFileName()))
                    .toList(),
                path);
      } finally {
        SafeFile.deleteTree(view);
      }
    } else {
      damaged = damaged(carrier, restore, path);
    }
    for (int i = 0; i < damaged.size(); i += PATHS_AT_ONCE) {
      List<String> argv = new ArrayList<>(List.of(Script.KEEP_DAMAGED.argv(folder + path, folder)));
      argv.addAll(damaged.subList(i, Math.min(damaged.size(), i + PATHS_AT_ONCE)));
      String unused = carrier.run(argv.toArray(String[]::new));
    }
    return damaged;
  }

  private List<String> damaged(Carrier carrier, List<String> restore, String path)
      throws IOException {
    List<String> argv = new ArrayList<>(List.of(Script.WITH_STATUS.argv()));
    argv.addAll(restore);
    Set<String> damaged = new TreeSet<>();
    StringBuilder said = new StringBuilder();
    boolean finished = false;
    String last = "";
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                carrier.output(argv, UnaryOperator.identity()), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher error = DAMAGED.matcher(line);
        if (error.matches()
            && (error.group(1).startsWith(path + "/")
                || error.group(1).startsWith(Night.beside(snapshot.stack())))) {
          damaged.add(error.group(1));
        } else if (line.startsWith(ERROR) && !isAbout(line, damaged)) {
          throw new IOException(line.substring(ERROR.length()));
        } else if (line.contains(" ") && said.length() < 4096) {
          said.append(line).append('\n');
        }
        finished |= line.startsWith("Fatal: There were ");
        last = line;
      }
    }
    if (!last.equals("0") && (!finished || damaged.isEmpty())) {
      throw new IOException(Restic.reason(said.toString()));
    }
    return damaged.stream()
        .filter(it -> it.startsWith(path + "/"))
        .map(it -> it.substring(path.length()))
        .toList();
  }

  /** Restic also fails to set the owner and time of a file that it could not write. */
  private static boolean isAbout(String line, Set<String> damaged) {
    for (int end = line.indexOf(": "); end >= 0; end = line.indexOf(": ", end + 1)) {
      if (damaged.contains(line.substring(ERROR.length(), end))) {
        return true;
      }
    }
    return false;
  }
}
