package community.cloudy.containers.backup.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What snapshots need and the repository has not. Restic restores nothing of such a snapshot, and
 * prunes nothing at all. So both are shown an index that lists the lost blobs in a placeholder
 * pack: then only their own files fail. No backup may see that index, or it would not store them
 * again.
 *
 * @param data IDs of lost pieces of files
 * @param any whether anything is lost, packs and lists of files included
 */
public record LostBlobs(Restic restic, Set<String> data, boolean any) {
  /** The name of the placeholder pack, which is no hash of anything. Restic panics at all zeros. */
  public static final String PLACEHOLDER = "0".repeat(63) + "1";

  private static final Pattern BLOB = Pattern.compile("blob ([0-9a-f]{64}) not found in index$");
  private static final Pattern LOST =
      Pattern.compile(
          "not found in (index|repository)|^pack [0-9a-f]+: (does not exist|unexpected file size)");
  private static final int BLOB_BYTES = ResticCipher.OVERHEAD + 1;
  private static final int HEADER_ENTRY_BYTES = 37;

  /** Has restic check the repository's structure, which reads no data of files. */
  public static LostBlobs find(Restic restic) throws IOException {
    Set<String> data = new TreeSet<>();
    boolean any = false;
    String last = "";
    try (BufferedReader lines = restic.messages("check", "--no-lock")) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher blob = BLOB.matcher(line);
        if (blob.find()) {
          data.add(blob.group(1));
        }
        any |= LOST.matcher(line).find();
        last = line.isBlank() ? last : line;
      }
    } catch (IOException e) {
      if (!any) {
        throw new IOException(last.isEmpty() ? e.getMessage() : Restic.reason(last), e);
      }
    }
    return new LostBlobs(restic, data, any);
  }

  /** Writes the placeholder pack, and an index of it into {@code indexFolder}. */
  public void declare(Path indexFolder) throws IOException {
    if (data.isEmpty()) {
      return;
    }
    ObjectNode index = JsonNodeFactory.instance.objectNode();
    ArrayNode blobs = index.putArray("packs").addObject().put("id", PLACEHOLDER).putArray("blobs");
    for (String id : data) {
      int offset = blobs.size() * BLOB_BYTES;
      blobs
          .addObject()
          .put("id", id)
          .put("type", "data")
          .put("offset", offset)
          .put("length", BLOB_BYTES);
    }
    // Prune compares the size with the one that follows from the index.
    byte[] pack =
        new byte
            [data.size() * (BLOB_BYTES + HEADER_ENTRY_BYTES)
                + ResticCipher.OVERHEAD
                + Integer.BYTES];
    Arrays.fill(pack, (byte) 1);
    SafeFile.write(Packs.pack(restic.repository(), PLACEHOLDER), pack, Origin.SHARED);
    byte[] sealed = ResticCipher.of(restic).seal(index.toString().getBytes(StandardCharsets.UTF_8));
    SafeFile.write(indexFolder.resolve(Sha256.of(sealed)), sealed, Origin.SHARED);
  }

  /** Makes an empty folder a view of the repository for reading, in which they are declared. */
  public void view(Path folder) throws IOException {
    for (String part : List.of("config", "keys", "data", "snapshots")) {
      Files.createSymbolicLink(
          folder.resolve(part), folder.relativize(restic.repository().resolve(part)));
    }
    Path index = Files.createDirectory(folder.resolve("index"));
    for (Path file : Packs.files(restic.repository(), "index")) {
      Files.copy(file, index.resolve(file.getFileName()));
    }
    declare(index);
  }
}
