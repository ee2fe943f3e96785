package community.cloudy.agent.identity;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.gossip.discovery.store.PinFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether the node in a state folder may take another name: only while no neighbour knows
 * it.
 */
public record NodeName(Path state) {
  private static final int MAX_BYTES = 4096;

  /** How many neighbours are kept, as examples for a refusal. */
  public static final int EXAMPLES = 3;

  /** Returns the name of the last start; empty before the first, or if it cannot be read. */
  public Optional<String> stored() {
    try {
      return Optional.of(read("identity/node.name").strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns why the node cannot start under that name. */
  public Optional<Message> refusal(String wanted) {
    return stored()
        .filter(kept -> !kept.equals(wanted) && !knownTo().isEmpty())
        .map(
            kept ->
                Message.of(
                    "config-name-known",
                    wanted,
                    kept,
                    Printable.of(String.join(", ", knownTo())),
                    kept));
  }

  /** Returns some of the neighbours that know the node by its stored name. */
  public List<String> knownTo() {
    try {
      return read("identity/known-to").lines().toList();
    } catch (IOException e) {
      return pinned();
    }
  }

  /** Stores them. An empty list lets the next start take the configured name. */
  public void setKnownTo(List<String> neighbours) {
    StateFile.text(state.resolve("identity/known-to"), MAX_BYTES)
        .tryWrite(String.join("\n", neighbours));
  }

  /** Earlier releases kept no such list, but they pinned the key of each neighbour. */
  private List<String> pinned() {
    String own = Identity.fingerprintIn(state).orElse("");
    try {
      return new PinFile(state.resolve("discovery/pins.txt"))
          .read().entrySet().stream()
              .filter(pin -> !pin.getValue().fingerprint().equals(own))
              .map(Map.Entry::getKey)
              .limit(EXAMPLES)
              .toList();
    } catch (IOException e) {
      // In doubt, the name stays.
      return List.of("?");
    }
  }

  private String read(String file) throws IOException {
    return new String(SafeFile.read(state.resolve(file), MAX_BYTES), StandardCharsets.UTF_8);
  }
}
