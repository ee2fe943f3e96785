package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.Parcel.Piece;
import community.cloudy.containers.backup.repository.Packs;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes a restic repository like another by its files, each of which is named by its hash. */
record Mirror(Path repository, Path work, DiskFloor floor) {
  private static final String CONFIG = "config";
  private static final String COMING = "partial";

  /** In this order a repository is sound whenever the power fails. */
  private static final List<String> PARTS = List.of("data", "index", "snapshots", "keys", CONFIG);

  /** Returns all but other snapshots. The index is read first: what it names is there by then. */
  List<Piece> pieces(String snapshot) throws IOException {
    List<Piece> pieces = new ArrayList<>();
    for (String part : List.of("index", "data", "keys")) {
      for (String path : paths(part)) {
        pieces.add(piece(path, path.substring(path.lastIndexOf('/') + 1)));
      }
    }
    pieces.add(piece("snapshots/" + snapshot, snapshot));
    pieces.add(piece(CONFIG, Sha256.of(repository.resolve(CONFIG))));
    return pieces;
  }

  private Piece piece(String path, String sha256) throws IOException {
    return new Piece(path, Files.size(repository.resolve(path)), sha256);
  }

  private List<String> paths(String part) throws IOException {
    return Packs.files(repository, part).stream()
        .map(file -> repository.relativize(file).toString())
        .toList();
  }

  /** Fetches what is missing. All that is here goes first if it is of another repository. */
  void fetch(List<Piece> pieces, Parcel.Source source) throws IOException {
    String mine = Sha256.of(repository.resolve(CONFIG));
    if (pieces.stream().anyMatch(it -> it.path().equals(CONFIG) && !it.sha256().equals(mine))) {
      remove(List.of("snapshots", "index", "data"), List.of());
      bring(of(pieces, "keys"), source);
      remove(List.of("keys"), pieces);
      bring(of(pieces, CONFIG), source);
    }
    List<Piece> missing =
        pieces.stream().filter(it -> !Files.exists(repository.resolve(it.path()))).toList();
    long bytes = missing.stream().mapToLong(it -> it.size() - partial(it).toFile().length()).sum();
    floor.check(Message.of("action-import-copy"), repository, bytes);
    source.expect(bytes);
    for (String part : PARTS) {
      bring(of(missing, part), source);
    }
  }

  /** What has come of a piece stays, because a link may drop more often than a piece takes. */
  private Path partial(Piece piece) {
    return work.resolve(COMING).resolve(piece.sha256());
  }

  private static List<Piece> of(List<Piece> pieces, String part) {
    return pieces.stream().filter(it -> it.path().startsWith(part)).toList();
  }

  private void bring(List<Piece> pieces, Parcel.Source source) throws IOException {

    Set<Path> folders = new HashSet<>();
    for (Piece piece : pieces) {
      Path coming = partial(piece);
      long here = coming.toFile().length();
      if (here == 0 || here >= piece.size()) {
        here = 0;
        SafeFile.deleteTree(work.resolve(COMING));
        SafeFile.createFolder(work.resolve(COMING));
      }
      try (InputStream in = source.open(piece, here);
          FileOutputStream out = new FileOutputStream(coming.toFile(), true)) {
        in.transferTo(out);
        out.getFD().sync();
      }
      if (!Sha256.of(coming).equals(piece.sha256())) {
        Files.delete(coming);
        throw new IOException("a piece did not come as it was sent");
      }
      // Restic gives new files the mode of these.
      Files.setPosixFilePermissions(coming, PosixFilePermissions.fromString("r--r-----"));
      Path file = repository.resolve(piece.path());
      Files.move(coming, file, StandardCopyOption.ATOMIC_MOVE);
      folders.add(file.resolveSibling("."));
    }
    for (Path folder : folders) {
      SafeFile.sync(folder);
    }
  }

  /** Makes {@code other} a repository of these pieces, by hard links where the disk allows them. */
  void linkInto(Path other, List<Piece> pieces) throws IOException {
    Path next = other.resolveSibling("linking");
    SafeFile.deleteTree(next);
    SafeFile.createFolder(next);
    Files.createDirectory(next.resolve("locks"));
    for (Piece piece : pieces) {
      Path link = next.resolve(piece.path());
      Files.createDirectories(link.resolveSibling(""));
      try {
        Files.createLink(link, repository.resolve(piece.path()));
      } catch (FileSystemException e) {
        // The kernel also refuses links to files that restic wrote as root.
        floor.check(Message.of("action-keep-copy"), next, piece.size());
        Files.copy(repository.resolve(piece.path()), link);
      }
    }
    SafeFile.deleteTree(other);
    Files.move(next, other);
  }

  /** Removes what is not among these; snapshots are gone by then. */
  void keepOnly(List<Piece> pieces) throws IOException {
    remove(List.of("index", "data"), pieces);
  }

  private void remove(List<String> parts, List<Piece> but) throws IOException {
    Set<String> kept = but.stream().map(Piece::path).collect(Collectors.toSet());
    for (String part : parts) {
      for (String path : paths(part)) {
        if (!kept.contains(path)) {
          Files.delete(repository.resolve(path));
        }
      }
    }
  }
}
