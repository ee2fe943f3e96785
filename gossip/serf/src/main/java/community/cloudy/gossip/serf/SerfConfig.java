package community.cloudy.gossip.serf;

import community.cloudy.gossip.serf.wire.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * How a node takes part. Build one with {@link #named}.
 *
 * @param nodeName 1 to 128 bytes of UTF-8 without control characters; unique in the community
 * @param bind {@code host:port} to listen on, UDP and TCP; an IPv6 host stands in brackets
 * @param advertise {@code host:port} told to others, where it differs from {@code bind}
 * @param profile timing for the kind of network
 * @param tags at most 512 bytes once encoded
 * @param keys AES keys of 16, 24 or 32 bytes; the first encrypts; none means no encryption
 * @param label memberlist's label, to keep communities apart; empty for none
 * @param compression whether large messages are compressed
 * @param join {@code [name/]host[:port]} of nodes to join, tried for ever until one answers
 * @param snapshot file that remembers the members for the next start
 * @param keyringFile where keys changed by the community are kept; none means nowhere
 * @param verifyIncoming whether what is not encrypted is refused, if there are keys
 * @param verifyOutgoing whether what is sent is encrypted, if there are keys
 * @param networks whose nodes are heard, as {@code 10.0.0.0/8}; none means all
 * @param reconnectTimeout how long a failed member is listed and looked for
 */
public record SerfConfig(
    String nodeName,
    String bind,
    Optional<String> advertise,
    Profile profile,
    Map<String, String> tags,
    List<Bytes> keys,
    String label,
    boolean compression,
    List<String> join,
    Optional<Path> snapshot,
    Optional<Path> keyringFile,
    boolean verifyIncoming,
    boolean verifyOutgoing,
    List<String> networks,
    Duration reconnectTimeout) {
  /** The default gossip port. */
  public static final int DEFAULT_PORT = 7946;

  private static final Duration DAY = Duration.ofDays(1);

  /** Copies the collections. */
  public SerfConfig {
    tags = Map.copyOf(tags);
    keys = List.copyOf(keys);
    join = List.copyOf(join);
    networks = List.copyOf(networks);
  }

  /** Returns a configuration with every default. */
  public static SerfConfig named(String nodeName, String bind) {
    return new SerfConfig(
        nodeName,
        bind,
        Optional.empty(),
        Profile.LAN,
        Map.of(),
        List.of(),
        "",
        true,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        true,
        true,
        List.of(),
        DAY);
  }

  /** Returns a copy that advertises {@code address}. */
  public SerfConfig withAdvertise(String address) {
    return changed(copy -> copy.advertise = Optional.of(address));
  }

  /** Returns a copy with another timing profile. */
  public SerfConfig withProfile(Profile other) {
    return changed(copy -> copy.profile = other);
  }

  /** Returns a copy with other tags. */
  public SerfConfig withTags(Map<String, String> other) {
    return changed(copy -> copy.tags = other);
  }

  /** Returns a copy with other keys. */
  public SerfConfig withKeys(List<Bytes> other) {
    return changed(copy -> copy.keys = other);
  }

  /** Returns a copy with another label. */
  public SerfConfig withLabel(String other) {
    return changed(copy -> copy.label = other);
  }

  /** Returns a copy with compression on or off. */
  public SerfConfig withCompression(boolean on) {
    return changed(copy -> copy.compression = on);
  }

  /** Returns a copy that joins {@code addresses}. */
  public SerfConfig withJoin(List<String> addresses) {
    return changed(copy -> copy.join = addresses);
  }

  /** Returns a copy that keeps its snapshot in {@code file}. */
  public SerfConfig withSnapshot(Path file) {
    return changed(copy -> copy.snapshot = Optional.of(file));
  }

  /** Returns a copy that keeps changed keys in {@code file}. */
  public SerfConfig withKeyringFile(Path file) {
    return changed(copy -> copy.keyringFile = Optional.of(file));
  }

  /** Returns a copy for a community that takes its keys into use, or gives them up, in stages. */
  public SerfConfig withVerification(boolean incoming, boolean outgoing) {
    return changed(
        copy -> {
          copy.verifyIncoming = incoming;
          copy.verifyOutgoing = outgoing;
        });
  }

  /** Returns a copy that hears only nodes of {@code cidrs}. */
  public SerfConfig withNetworks(List<String> cidrs) {
    return changed(copy -> copy.networks = cidrs);
  }

  /** Returns a copy that forgets failed members after {@code time}. */
  public SerfConfig withReconnectTimeout(Duration time) {
    return changed(copy -> copy.reconnectTimeout = time);
  }

  /** What a copy may have otherwise. */
  private final class Copy {
    Optional<String> advertise = advertise();
    Profile profile = profile();
    Map<String, String> tags = tags();
    List<Bytes> keys = keys();
    String label = label();
    boolean compression = compression();
    List<String> join = join();
    Optional<Path> snapshot = snapshot();
    Optional<Path> keyringFile = keyringFile();
    boolean verifyIncoming = verifyIncoming();
    boolean verifyOutgoing = verifyOutgoing();
    List<String> networks = networks();
    Duration reconnectTimeout = reconnectTimeout();
  }

  private SerfConfig changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new SerfConfig(
        nodeName,
        bind,
        copy.advertise,
        copy.profile,
        copy.tags,
        copy.keys,
        copy.label,
        copy.compression,
        copy.join,
        copy.snapshot,
        copy.keyringFile,
        copy.verifyIncoming,
        copy.verifyOutgoing,
        copy.networks,
        copy.reconnectTimeout);
  }
}
