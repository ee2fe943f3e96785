package community.cloudy.services.copies.neighbours;

import community.cloudy.containers.backup.ResticKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** What {@code restic init} makes. That takes it two seconds, so each kind is made once. */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
record EmptyRepository(byte[] config, String masterKey) {
  private static final Map<String, EmptyRepository> KINDS = new HashMap<>();

  /** Returns the one of that kind; the first is made below {@code work}. */
  static synchronized EmptyRepository of(String kind, Path work) throws IOException {
    if (!KINDS.containsKey(kind)) {
      Path first = work.resolve("first-" + kind);
      Path key = Files.writeString(work.resolve("first-key"), "a password");
      String unused = KeptRepository.output(first, key, "init", "--repository-version", "2");
      String masterKey = KeptRepository.output(first, key, "cat", "masterkey", "--no-lock");
      KINDS.put(kind, new EmptyRepository(Files.readAllBytes(first.resolve("config")), masterKey));
    }
    return KINDS.get(kind);
  }

  /** Returns a key by which that password opens it at once. */
  ResticKey key(String password) {
    return ResticKey.of(masterKey, password);
  }
}
