package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of an app that was removed with its data kept. Its secrets belong to those data.
 *
 * @param files those that the app was made of
 */
record RemovedApp(Path folder, InstalledApp installed, Map<String, byte[]> files) {
  /** Returns the stack of that name that was removed last, if it was this app. */
  static Optional<RemovedApp> find(Path removed, String stack, AppShelf.Offer offer) {
    return newest(removed, stack)
        .flatMap(RemovedApp::read)
        .filter(
            it ->
                it.installed.app().id().equals(offer.app().id())
                    && it.installed.catalogue().equals(offer.catalogue()));
  }

  /** Returns the folder of the stack of that name that was removed last, be it an app or not. */
  static Optional<Path> newest(Path removed, String stack) {
    return names(removed)
        .filter(name -> name.matches(Pattern.quote(stack) + "-[0-9]{1,18}"))
        .max(Comparator.comparing(name -> Long.parseLong(name.substring(stack.length() + 1))))
        .map(removed::resolve);
  }

  private static Optional<RemovedApp> read(Path folder) {
    Map<String, byte[]> files = new TreeMap<>();
    Consumer<String> add = name -> read(folder, name).ifPresent(bytes -> files.put(name, bytes));
    List.of(
            AppFolder.METADATA,
            AppFolder.COMPOSE,
            InstalledApp.FILE,
            Installation.ENV,
            AppClaim.FILE,
            NodeValues.CA)
        .forEach(add);
    names(folder.resolve(Installation.SECRETS))
        .map(name -> Installation.SECRETS + "/" + name)
        .forEach(add);
    Optional<InstalledApp> installed = InstalledApp.among(files);
    installed.ifPresent(
        it -> Stream.concat(it.hashes().keySet().stream(), it.app().icon().stream()).forEach(add));
    return installed.map(it -> new RemovedApp(folder, it, files));
  }

  /** A container may have left links in the folder: none is followed. */
  private static Optional<byte[]> read(Path folder, String name) {
    try {
      Path file = folder.toRealPath().resolve(name);
      return !name.startsWith("/") && Files.isRegularFile(file) && file.toRealPath().equals(file)
          ? Optional.of(SafeFile.read(file, AppFolder.MAX_FILE))
          : Optional.empty();
    } catch (IOException e) {
      throw failed(folder, e);
    }
  }

  private static Stream<String> names(Path folder) {
    return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of);
  }

  /** Tells whether the folder itself holds data. */
  static boolean holdsData(Path folder) {
    return names(folder)
        .anyMatch(
            name -> !name.equals(Installation.SECRETS) && Files.isDirectory(folder.resolve(name)));
  }

  /** Moves the folder back for {@code create}, and away again if that leaves no stack. */
  void bringBack(Stacks stacks, String stack, Runnable create) {
    Path home = stacks.queries().home(stack);
    move(folder, home);
    try {
      create.run();
    } finally {
      if (!stacks.keeps(stack)) {
        move(home, folder);
      }
    }
  }

  private static void move(Path from, Path to) {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw failed(from, e);
    }
  }

  private static StackException failed(Path folder, IOException e) {
    return new StackException(Code.STORAGE, Message.of("app-kept-unusable", folder, e), e);
  }
}
