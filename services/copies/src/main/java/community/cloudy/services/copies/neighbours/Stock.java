package community.cloudy.services.copies.neighbours;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import community.cloudy.base.BoundedInput;
import community.cloudy.base.Mappers;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.copies.http.Caller.Answer;
import community.cloudy.services.copies.http.Caller.Sent;
import community.cloudy.services.copies.http.Wire;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The files that a neighbour has for this node, one by one. Each is named by the hash of its
 * content, so what a disk has changed shows without restic.
 */
final class Stock {
  /** With the default heap, some 170,000 files. */
  private static final long MOST_LIST = Runtime.getRuntime().maxMemory() / 8;

  private static final int NAME_LENGTH = 64;
  private static final int BUFFER = 64 * 1024;

  private final Remote remote;

  Stock(Remote remote) {
    this.remote = remote;
  }

  /** Returns the names of all files of a kind, such as {@code data}. */
  Set<String> names(String kind) throws IOException {
    try (Answer answer = call("GET", kind, "")) {
      Set<String> names = new TreeSet<>();
      try (JsonParser list =
          Mappers.STRICT.createParser(
              new BoundedInput(answer.content(), MOST_LIST, "its list of files is too long"))) {
        while (list.nextToken() != null) {
          if (list.currentToken() == JsonToken.VALUE_STRING
              && "name".equals(list.currentName())
              && list.getTextLength() == NAME_LENGTH) {
            names.add(list.getText());
          }
        }
      }
      return names;
    }
  }

  /**
   * Fetches a file and tells whether it is what its name says.
   *
   * @throws IOException if it did not come whole: then nothing is known of it
   */
  boolean isAsNamed(String kind, String name) throws IOException {
    MessageDigest digest = Sha256.begin();
    try (Answer answer = call("GET", kind, name)) {
      InputStream in = answer.content();
      byte[] buffer = new byte[BUFFER];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        digest.update(buffer, 0, read);
        remote.came(Wire.COPIES + "/" + kind + "/" + name, read);
      }
    }
    return Sha256.end(digest).equals(name);
  }

  /** Returns what names and opens all of it. */
  byte[] config() throws IOException {
    String target = Wire.COPIES + "/config";
    try (Answer answer = remote.call("GET", target, Map.of(), Optional.empty())) {
      if (answer.status() != 200) {
        throw new IOException(answer.text());
      }
      return answer.content().readNBytes(BUFFER);
    }
  }

  /** Returns a small file, as it is there. */
  byte[] read(String kind, String name) throws IOException {
    try (Answer answer = call("GET", kind, name)) {
      return answer.content().readNBytes(BUFFER);
    }
  }

  /** Puts a small file there. */
  void write(String kind, String name, byte[] content) throws IOException {
    Sent sent = new Sent(new ByteArrayInputStream(content), content.length);
    call("POST", kind, name, Optional.of(sent)).close();
  }

  /** Removes a file; the neighbour keeps it for a while, unless it is a lock. */
  void remove(String kind, String name) throws IOException {
    call("DELETE", kind, name).close();
  }

  private Answer call(String method, String kind, String name) throws IOException {
    return call(method, kind, name, Optional.empty());
  }

  private Answer call(String method, String kind, String name, Optional<Sent> sent)
      throws IOException {
    String target = Wire.COPIES + "/" + kind + "/" + name;
    Answer answer = remote.call(method, target, Map.of(), sent);
    if (answer.status() != 200) {
      try (answer) {
        throw new IOException(answer.text());
      }
    }
    return answer;
  }
}
