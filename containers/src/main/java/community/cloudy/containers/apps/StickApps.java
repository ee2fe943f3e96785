package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.Progress;
import community.cloudy.containers.SavedImage;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.ImageReference;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Apps that are carried on a disk to boxes without Internet: in {@code cloudy-apps} on it each has
 * a folder {@code ID}, as in a catalogue, and its images in {@code ID.ARCHITECTURE}. Nobody has
 * signed them. Thread-safe.
 *
 * @param disks returns where those are mounted that are plugged in
 */
public record StickApps(Engine engine, Supplier<List<Path>> disks) implements OtherApps {
  /** The catalogue in which they are. */
  public static final String NAME = "usb";

  private static final Logger log = LoggerFactory.getLogger(StickApps.class);
  private static final String FOLDER = "cloudy-apps";
  private static final int MOST = 200;
  private static final Duration LONG = Duration.ofHours(6);

  private record Found(Path images, AppFolder folder, App app) {}

  private Stream<Found> all() {
    return disks.get().stream()
        .flatMap(disk -> folders(disk.resolve(FOLDER)).stream())
        .flatMap(path -> read(path).stream());
  }

  private static List<Path> folders(Path apps) {
    try (Stream<Path> all = Files.list(apps)) {
      return all.filter(path -> Files.exists(path.resolve(AppFolder.METADATA)))
          .limit(MOST)
          .toList();
    } catch (IOException | UncheckedIOException e) {
      // Most disks have none.
      return List.of();
    }
  }

  private static Optional<Found> read(Path path) {
    try {
      AppFolder folder = AppFolder.read(path);
      return Optional.of(new Found(images(path), folder, folder.app()));
    } catch (AppException e) {
      log.warn("app on a disk unusable folder={} reason={}", path, e.getMessage());
      return Optional.empty();
    }
  }

  private static Path images(Path app) {
    return app.resolveSibling(app.getFileName() + "." + AppInstaller.architecture());
  }

  private Optional<Found> found(String catalogue, AppId id) {
    return catalogue.equals(NAME)
        ? all().filter(it -> it.app().id().equals(id)).findFirst()
        : Optional.empty();
  }

  @Override
  public List<AppCard> cards() {
    return all().map(it -> AppCard.of(NAME, it.folder(), it.app())).toList();
  }

  /** What is as it comes with Cloudy is that, and is updated with it. */
  @Override
  public Optional<AppShelf.Offer> find(String catalogue, AppId id) {
    return found(catalogue, id)
        .map(it -> AppShelf.Offer.of(isShipped(it) ? AppShelf.SHIPPED : NAME, it.folder()));
  }

  private static boolean isShipped(Found found) {
    AppFolder shipped = ShippedApps.all().get(found.app().id());
    return shipped != null
        && shipped.files().keySet().equals(found.folder().files().keySet())
        && shipped.files().entrySet().stream()
            .allMatch(
                file -> Arrays.equals(file.getValue(), found.folder().files().get(file.getKey())));
  }

  private static List<String> images(AppFolder folder) {
    return folder.images().values().stream().distinct().toList();
  }

  private static Path file(Path images, String image) {
    return images.resolve(
        Sha256.of(image.getBytes(StandardCharsets.UTF_8)).substring(0, 16) + ".tar");
  }

  /** Has the engine take the images of an app that it lacks, if the app is of this catalogue. */
  public void load(String catalogue, AppId id, Progress progress) {
    Optional<Found> found = found(catalogue, id);
    for (String image : found.map(it -> images(it.folder())).orElse(List.of())) {
      if (!engine.images().isHere(image)) {
        progress.report(Message.of("step-load-image", image), 0, Progress.UNKNOWN);
        try (InputStream tar = Files.newInputStream(file(found.get().images(), image))) {
          engine.images().load(tar, LONG);
        } catch (IOException e) {
          throw new AppException(
              Code.NOT_FOUND,
              Message.of("disk-lacks-image", image, AppInstaller.architecture()),
              e);
        }
      }
    }
  }

  /** Writes an app with its images on a disk, in place of an earlier version. */
  public void carry(AppShelf.Offer offer, Path disk, Progress progress) {
    String id = offer.app().id().value();
    if (!disks.get().contains(disk)) {
      throw notCopied(id, Message.of("no-usb-disk", disk));
    }
    Path place = disk.resolve(FOLDER).resolve(id);
    Map<String, byte[]> files = new TreeMap<>(offer.folder().files());
    try {
      SafeFile.createFolder(images(place));
      Set<Path> needed = new HashSet<>();
      for (String image : images(offer.folder())) {
        String name = fetched(id, image, progress);
        if (!name.equals(image)) {
          files.put(
              AppFolder.COMPOSE,
              new AppFolder(files)
                  .text(AppFolder.COMPOSE)
                  .replace(image, name)
                  .getBytes(StandardCharsets.UTF_8));
        }
        progress.report(Message.of("step-save-image", name), 0, Progress.UNKNOWN);
        needed.add(save(name, file(images(place), name)));
      }
      write(place, files);
      try (Stream<Path> there = Files.list(images(place))) {
        for (Path old : there.filter(it -> !needed.contains(it)).toList()) {
          Files.delete(old);
        }
      }
    } catch (IOException e) {
      throw notCopied(id, FileTrouble.clauseMessage(e));
    }
  }

  /** Gets an image, and returns a name that it keeps in a file: a digest is lost there. */
  private String fetched(String id, String image, Progress progress) {
    if (image.contains("$")) {
      throw notCopied(id, Message.of("image-depends-on-form", image));
    }
    ImageReference reference = ImageReference.parse(image);
    if (engine.images().nameOf(image).isEmpty()) {
      engine
          .images()
          .pull(
              reference,
              it ->
                  progress.report(
                      Message.of("step-get-image", image, Message.uncoded(it.step())),
                      it.done(),
                      it.totalIfKnown()));
    }
    if (!image.contains("@")) {
      return image;
    }
    String name =
        reference.name() + ":" + image.substring(image.indexOf('@') + 1).replace(':', '-');
    engine.images().tag(engine.images().nameOf(image).orElse(image), ImageReference.parse(name));
    return name;
  }

  private Path save(String image, Path file) throws IOException {
    Path part = file.resolveSibling(file.getFileName() + ".part");
    try (InputStream tar = engine.images().save(image, LONG);
        FileOutputStream out = new FileOutputStream(part.toFile())) {
      tar.transferTo(out);
      out.getFD().sync();
      if (!SavedImage.isComplete(part)) {
        throw new AppException(Code.CONFLICT, Message.of("image-export-incomplete", image));
      }
      return Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** Plainly, for sticks know no permissions; what makes it an app comes last. */
  private static void write(Path place, Map<String, byte[]> files) throws IOException {
    SafeFile.deleteTree(place);
    Files.createDirectory(place);
    List<String> names =
        files.keySet().stream().sorted(Comparator.comparing(AppFolder.METADATA::equals)).toList();
    for (String name : names) {
      Files.write(
          place.resolve(name),
          files.get(name),
          StandardOpenOption.CREATE_NEW,
          StandardOpenOption.SYNC);
    }
    SafeFile.sync(place);
    SafeFile.sync(place.resolveSibling(""));
  }

  private static AppException notCopied(String id, Message reason) {
    return new AppException(Code.CONFLICT, Message.of("app-not-carried", id, reason));
  }
}
