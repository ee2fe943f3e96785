package community.cloudy.containers.stacks;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The versions of a stack, a folder each: {@code files/} as the person wrote them, {@code run.yaml}
 * as it was judged, {@code images.json} with its very images, {@code about.json}. The newest
 * {@value #KEPT} are kept.
 */
final class Versions {
  static final int KEPT = 20;
  private static final ObjectMapper JSON = Mappers.STRICT;
  static final int MAX_RUN = 2 << 20;

  private final Path folder;

  Versions(Path folder) {
    this.folder = folder;
  }

  private record About(String at, String by, String hash, String outcome) {}

  /** Returns the numbers there are, oldest first. */
  List<Integer> numbers() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .map(entry -> entry.getFileName().toString())
          .filter(name -> name.matches("[0-9]{6}"))
          .map(Integer::valueOf)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-read"), folder, e);
    }
  }

  List<Version> list() {
    return numbers().stream().map(this::get).toList();
  }

  Version get(int number) {
    Path file = path(number).resolve("about.json");
    try {
      return StateFile.of(file, About.class, new About("", "", "", ""))
          .readExisting(
              it -> new Version(number, Instant.parse(it.at()), it.by(), it.hash(), it.outcome()));
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-read"), file, e);
    }
  }

  /** Keeps a new version and returns its number; never one of {@code needed} is dropped for it. */
  int add(StackFiles files, String run, String by, Instant at, Set<Integer> needed) {
    List<Integer> before = numbers();
    int number = before.isEmpty() ? 1 : before.get(before.size() - 1) + 1;
    Path beside = folder.resolve("new");
    new StackFolder(beside).delete();
    try {
      SafeFile.createFolder(beside.resolve("files"));
      new StackFolder(beside.resolve("files")).write(files);
      StackFolder.write(
          beside.resolve("run.yaml"), run.getBytes(StandardCharsets.UTF_8), "rw-------");
      about(beside, new About(at.toString(), by, files.hash(), ""));
      Files.move(beside, path(number), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-write"), beside, e);
    }
    int most = before.size() + 1 - KEPT;
    before.stream()
        .filter(old -> !needed.contains(old))
        .limit(Math.max(0, most))
        .forEach(old -> new StackFolder(path(old)).delete());
    return number;
  }

  /** Gives some files of a version the content that its app has written into them. */
  void amend(int number, Map<String, byte[]> written) {
    if (!written.isEmpty()) {
      StackFiles files = files(number).with(written);
      new StackFolder(path(number).resolve("files")).write(files);
      describe(number, files.hash(), get(number).outcome());
    }
  }

  /** Records what became of a version. */
  void outcome(int number, String outcome) {
    describe(number, get(number).hash(), outcome);
  }

  private void describe(int number, String hash, String outcome) {
    Version version = get(number);
    try {
      about(path(number), new About(version.at().toString(), version.by(), hash, outcome));
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-write"), path(number), e);
    }
  }

  private static void about(Path folder, About about) throws IOException {
    StackFolder.write(folder.resolve("about.json"), JSON.writeValueAsBytes(about), "rw-------");
  }

  /** Returns a version's images; none if it has not run, or only under an earlier release. */
  List<ImagePin> images(int number) {
    Path file = path(number).resolve("images.json");
    try {
      return new StateFile<>(
              file,
              StateFormat.json(Mappers.NON_NULL, new TypeReference<List<ImagePin>>() {}),
              List.<ImagePin>of(),
              MAX_RUN)
          .read();
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-read"), file, e);
    }
  }

  void images(int number, List<ImagePin> pins) {
    Path file = path(number).resolve("images.json");
    try {
      if (!pins.equals(images(number))) {
        StackFolder.write(file, JSON.writeValueAsBytes(pins), "rw-------");
      }
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-write"), file, e);
    }
  }

  /**
   * Returns the version that was applied last, if that was after {@code millis} since the epoch.
   */
  Optional<Integer> appliedAfter(long millis) {
    ToLongFunction<Integer> noted = it -> path(it).resolve("about.json").toFile().lastModified();
    return numbers().stream()
        .filter(it -> noted.applyAsLong(it) > millis && get(it).outcome().equals("applied"))
        .max(Comparator.comparingLong(noted));
  }

  /** Returns the file that is executed. */
  Path run(int number) {
    return path(number).resolve("run.yaml");
  }

  String runText(int number) {
    try {
      return new String(SafeFile.read(run(number), MAX_RUN), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-read"), run(number), e);
    }
  }

  /** Returns the files of a version as the person wrote them. */
  StackFiles files(int number) {
    Path files = path(number).resolve("files");
    TreeMap<String, byte[]> content = new TreeMap<>();
    try (Stream<Path> walk = Files.walk(files, 9)) {
      for (Path file : walk.filter(Files::isRegularFile).toList()) {
        content.put(files.relativize(file).toString(), SafeFile.read(file, StackFiles.MAX_FILE));
      }
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-read"), files, e);
    }
    return new StackFiles(content);
  }

  /** Returns the names of the files of a version. */
  Optional<Set<String>> names(int number) {
    return number == 0 || !Files.isDirectory(path(number))
        ? Optional.empty()
        : Optional.of(new java.util.TreeSet<>(files(number).content().keySet()));
  }

  void require(int number) {
    if (!numbers().contains(number)) {
      throw new StackException(
          Code.NOT_FOUND, Message.of("version-not-found", number, new ArrayList<>(numbers())));
    }
  }

  private Path path(int number) {
    return folder.resolve("%06d".formatted(number));
  }
}
