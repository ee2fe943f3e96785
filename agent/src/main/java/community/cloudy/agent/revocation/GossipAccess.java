package community.cloudy.agent.revocation;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.util.List;
import java.util.Map;

/** What revocation needs of Serf and discovery. Not to be called on the gossip loop. */
public interface GossipAccess {
  /** Returns all known members, this node included. */
  List<Member> members();

  /** Returns the key that each name belongs to. */
  Map<String, NodeKey> pins();

  /** Gives a name to a key. */
  void pin(String node, NodeKey key);

  /** Drops what a key has announced, and takes no more. */
  void revoke(NodeKey key);

  /** Announces the attributes of this node's {@code cloudy-keys} record. */
  void announce(Map<String, String> attributes);

  /** Returns those records of all nodes. */
  List<Announcement> announced();

  /** Returns this node's gossip keys, the primary one first. */
  List<Bytes> keys();

  /** Makes a key this node's only gossip key, and saves that. */
  void replaceKeys(Bytes key);

  /** Sends a message without the gossip key, in the background; it may be lost. */
  void send(List<Endpoint> to, Bytes message);

  /** Joins a node, in the background. */
  void join(Endpoint node);
}
