package community.cloudy.containers.backup;

import community.cloudy.containers.Progress;
import community.cloudy.containers.data.Changes;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/**
 * The copies of one stack that go to another node and come from it, under a key of their own. Two
 * parcels with the same password are kept alike piece by piece. Used by one thread at a time;
 * blocks, and throws the reason as a {@code RefusedException}.
 */
public interface Parcel {
  /**
   * A copy.
   *
   * @param id as of a backup; empty for none
   * @param changes how the data were
   * @param files stands for the stack's own files
   * @param images the digests of those that came from a registry, by the names that the stack uses
   * @param imageIds the ids of all its images, by the same names; none from older releases
   */
  record Copy(
      String id,
      Changes changes,
      String files,
      Map<String, String> images,
      Map<String, String> imageIds) {
    /** No copy. */
    public static final Copy NONE = new Copy("", Changes.NONE, "", Map.of());

    /** Checks the ID. */
    public Copy {
      images = Map.copyOf(images);
      imageIds = Map.copyOf(imageIds);
      if (!id.isEmpty() && !SavedStack.isId(id)) {
        throw new IllegalArgumentException("a copy must have the ID of a backup");
      }
    }

    /** Makes one whose images' ids are unknown. */
    public Copy(String id, Changes changes, String files, Map<String, String> images) {
      this(id, changes, files, images, Map.of());
    }

    /** Tells whether both have the same stack files and images, whatever their data. */
    public boolean sameVersion(Copy other) {
      return files.equals(other.files)
          && images.equals(other.images)
          && imageIds.equals(other.imageIds);
    }
  }

  /** A file of it, which is encrypted and never changes. */
  record Piece(String path, long size, String sha256) {
    private static final long MOST = 256 << 20;

    /** Checks that it is one of restic's, and named by its hash. */
    public Piece {
      boolean isNamed =
          sha256.matches("[0-9a-f]{64}")
              && (path.equals("config")
                  || path.equals("data/" + sha256.substring(0, 2) + "/" + sha256)
                  || path.matches("(keys|index|snapshots)/" + sha256));
      if (!isNamed || size < 0 || size > MOST) {
        throw new IllegalArgumentException("a piece is out of bounds");
      }
    }
  }

  /** Where pieces come from. */
  @FunctionalInterface
  interface Source {
    /** Returns the content of one. To be closed. */
    InputStream open(Piece piece) throws IOException;

    /** Returns the same from a byte on. */
    default InputStream open(Piece piece, long offset) throws IOException {
      InputStream content = open(piece);
      try {
        content.skipNBytes(offset);
        return content;
      } catch (IOException e) {
        content.close();
        throw e;
      }
    }

    /** Hears how many bytes are about to be asked for. */
    default void expect(long bytes) {}
  }

  /**
   * Makes a copy of a stack with all its data. One that runs is not stopped: it does what its app
   * says, or is frozen for what changed in the last moments.
   */
  Copy pack(String stack, Progress progress);

  /** Tells whether a copy is here. */
  boolean has(Copy copy);

  /** Gives up all other copies, and once a day their room. */
  void keepOnly(Copy copy);

  /** Returns all that another parcel needs to have a copy; may be called from any thread. */
  List<Piece> pieces(String id) throws IOException;

  /** Returns the content of one of them; may be called from any thread. To be closed. */
  InputStream open(Piece piece) throws IOException;

  /**
   * Fetches what is missing of another parcel's pieces.
   *
   * @param arrived is called once the copy is whole; what the other does not have goes after that
   * @throws IOException if it does not come whole; what came need not come again
   */
  void fetch(Copy copy, List<Piece> pieces, Source source, Runnable arrived) throws IOException;

  /**
   * Brings a copy up until it is well, in the place of one that was shown before. It reaches
   * nobody, and only the node reaches it; lists leave it out. The policy judges it as if it were to
   * run like any other.
   */
  void show(Copy copy, String stack, Progress progress);

  /** Brings a copy up as a stack like any other; the data of one of that name are saved first. */
  void start(Copy copy, String stack, Progress progress);

  /** Puts a copy among the node's backups, where it stays until somebody deletes it: its ID. */
  String keep(Copy copy);

  /**
   * Unpacks a large copy ahead of {@link #show} or {@link #start}, which use it up, if the disk has
   * room; later copies then update it. Cheap once that is done, and to be repeated: it gives the
   * room back when the disk fills.
   */
  default void keepUnpacked(Copy copy) {}

  /** Tells whether a stack has other files or images by now than a copy of it. */
  default boolean isOutdated(Copy copy, String stack) {
    return false;
  }

  /**
   * Keeps a copy for {@link #show} and {@link #start} while later ones come, until the next call.
   */
  default void retain(Copy copy) {}

  /**
   * Tells whether a stopped stack's database has the same content as in a copy, by test-starting
   * both. False if the app declares no database, and in any doubt.
   */
  default boolean hasSameDatabase(Copy copy, String stack) {
    return false;
  }

  /** Deletes all of it. */
  void delete();
}
