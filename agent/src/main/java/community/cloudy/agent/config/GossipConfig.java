package community.cloudy.agent.config;

import community.cloudy.auth.Secret;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.gossip.serf.Profile;
import community.cloudy.settings.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How the node gossips.
 *
 * @param bind where to listen, UDP and TCP
 * @param advertise what others are told, where it differs from {@code bind}
 * @param join {@code [name/]host[:port]} of nodes to join, tried until one answers
 * @param profile timing for the kind of network
 * @param keys AES keys, the first of which encrypts; none means no encryption
 * @param keyringFile where the keys were read from, if from a keyring: changes go back there
 * @param secretFiles where keys and passwords were read from
 * @param label keeps communities apart on one network; empty for none
 * @param compression whether large messages are compressed
 * @param rpc where Serf's own RPC listens; empty means off
 * @param rpcAuth what callers of the RPC must present; empty means nothing
 * @param tags told to every node, at most 512 bytes once encoded
 * @param leaveOnStop whether a stop tells the others, so that they see a node leave, not fail
 * @param verifyIncoming whether what is not encrypted is refused
 * @param verifyOutgoing whether what is sent is encrypted
 * @param cidrs networks whose nodes are heard; none means all
 * @param reconnectTimeout how long a failed member is listed and looked for
 */
public record GossipConfig(
    HostPort bind,
    Optional<HostPort> advertise,
    List<String> join,
    Profile profile,
    List<Secret> keys,
    Optional<Path> keyringFile,
    Set<Path> secretFiles,
    String label,
    boolean compression,
    Optional<HostPort> rpc,
    Optional<Secret> rpcAuth,
    Map<String, String> tags,
    boolean leaveOnStop,
    boolean verifyIncoming,
    boolean verifyOutgoing,
    List<String> cidrs,
    Duration reconnectTimeout) {
  /**
   * Whom a node without a key hears, unless its owner has said where it listens or whom it joins.
   */
  public static final List<String> LOOPBACK = List.of("127.0.0.0/8", "::1/128");

  /** Copies the collections. */
  public GossipConfig {
    join = List.copyOf(join);
    keys = List.copyOf(keys);
    secretFiles = Set.copyOf(secretFiles);
    tags = Map.copyOf(tags);
    cidrs = List.copyOf(cidrs);
  }

  /** Tells whether it hears no other machine. */
  public boolean isClosed() {
    return cidrs.equals(LOOPBACK);
  }

  /**
   * Returns this with a keyring in {@code folder}, unless one is configured or there is no key, so
   * that a change of keys survives a restart. The keyring is named after the configured key: when
   * the owner configures another key, that one counts.
   *
   * @throws IllegalArgumentException if the keyring is there and cannot be read
   */
  public GossipConfig withKeyringIn(Path folder) {
    if (keys.isEmpty() || keyringFile.isPresent()) {
      return this;
    }
    Path file =
        folder.resolve("keyring-" + Sha256.of(keys.get(0).reveal()).substring(0, 16) + ".json");
    return new GossipConfig(
        bind,
        advertise,
        join,
        profile,
        Files.exists(file) ? KeyFile.keyring(file) : keys,
        Optional.of(file),
        secretFiles,
        label,
        compression,
        rpc,
        rpcAuth,
        tags,
        leaveOnStop,
        verifyIncoming,
        verifyOutgoing,
        cidrs,
        reconnectTimeout);
  }
}
