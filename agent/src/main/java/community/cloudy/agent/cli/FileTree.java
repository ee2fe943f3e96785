package community.cloudy.agent.cli;

import community.cloudy.containers.BoundedTar;
import community.cloudy.services.spi.cli.CliException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** The files of a folder or an archive of one, but for git's own: counted first, read on demand. */
final class FileTree {
  // The command holds all their names, in a small heap.
  private static final int MAX_FILES = 100_000;

  private final Path source;
  private final SortedMap<String, Long> sizes = new TreeMap<>();
  private final Set<String> links = new HashSet<>();
  private String top = "";

  /** Gets a file's content, and leaves it open. */
  interface Reader<T> {
    void read(T file, InputStream content) throws IOException;
  }

  FileTree(Path source) throws IOException {
    this.source = source;
    if (Files.isDirectory(source)) {
      countFolder();
    } else if (Files.readAttributes(source, BasicFileAttributes.class).isOther()) {
      // An archive is read several times.
      throw new CliException(
          Cloudy.FAILED,
          "Could not read %s: it is a pipe or a device. Save the archive as a file, and name that."
              .formatted(source));
    } else {
      countArchive();
    }
  }

  /** Returns the bytes of each file, by its path within. */
  SortedMap<String, Long> sizes() {
    return Collections.unmodifiableSortedMap(sizes);
  }

  /** Tells whether an archive has a link by that name, which does not read as its target. */
  boolean isLink(String name) {
    return links.contains(top + name);
  }

  /** Reads the files of those names, in any order. */
  void read(Set<String> names, Reader<String> reader) throws IOException {
    if (names.isEmpty()) {
      // An archive would be unpacked to its end for nothing.
      return;
    }
    if (Files.isDirectory(source)) {
      for (String name : names) {
        try (InputStream in = Files.newInputStream(source.resolve(name))) {
          reader.read(name, in);
        }
      }
      return;
    }
    eachEntry(
        (entry, in) -> {
          String name = name(entry).substring(top.length());
          if (names.contains(name)) {
            reader.read(name, in);
          }
        });
  }

  private void countFolder() throws IOException {
    Path folder = source.toRealPath();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : (Iterable<Path>) all.filter(Files::isRegularFile)::iterator) {
        String name = folder.relativize(file).toString();
        if (!isGits(name)) {
          count(name, Files.size(file));
        }
      }
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void countArchive() throws IOException {
    eachEntry(
        (entry, in) -> {
          count(name(entry), in.transferTo(OutputStream.nullOutputStream()));
          if (entry instanceof TarArchiveEntry tar && (tar.isSymbolicLink() || tar.isLink())) {
            links.add(name(entry));
          }
        });
    findZipLinks();
    // An archive from a site has all in one folder.
    String first = sizes.isEmpty() ? "" : sizes.firstKey();
    String folder = first.substring(0, first.indexOf('/') + 1);
    if (!folder.isEmpty() && sizes.lastKey().startsWith(folder)) {
      top = folder;
      SortedMap<String, Long> within = new TreeMap<>();
      while (!sizes.isEmpty()) {
        String name = sizes.firstKey();
        within.put(name.substring(top.length()), sizes.remove(name));
      }
      sizes.putAll(within);
    }
  }

  /** Only a zip's central directory, at its end, tells which entries are links. */
  private void findZipLinks() throws IOException {
    try (InputStream in = Files.newInputStream(source)) {
      if (in.read() != 'P' || in.read() != 'K') {
        return;
      }
    }
    try (ZipFile zip = ZipFile.builder().setPath(source).setIgnoreLocalFileHeader(true).get()) {
      Collections.list(zip.getEntries()).stream()
          .filter(ZipArchiveEntry::isUnixSymlink)
          .forEach(entry -> links.add(name(entry)));
    }
  }

  private void count(String name, long size) throws IOException {
    sizes.put(name, size);
    if (sizes.size() > MAX_FILES) {
      throw new IOException("it has more than " + MAX_FILES + " files");
    }
  }

  private void eachEntry(Reader<ArchiveEntry> reader) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(source));
        ArchiveInputStream<?> archive = opened(in)) {
      for (ArchiveEntry entry = archive.getNextEntry();
          entry != null;
          entry = archive.getNextEntry()) {
        if (!entry.isDirectory() && !isGits(name(entry))) {
          reader.read(entry, archive);
        }
      }
    }
  }

  private static ArchiveInputStream<?> opened(InputStream in) throws IOException {
    in.mark(2);
    int first = in.read();
    int second = in.read();
    in.reset();
    if (first == 'P' && second == 'K') {
      return new ZipArchiveInputStream(in);
    }
    return new BoundedTar(first == 0x1f && second == 0x8b ? new GZIPInputStream(in) : in);
  }

  private static String name(ArchiveEntry entry) {
    return entry.getName().replaceFirst("^\\./", "");
  }

  private static boolean isGits(String name) {
    return (name + "/").startsWith(".git/") || name.contains("/.git/");
  }
}
