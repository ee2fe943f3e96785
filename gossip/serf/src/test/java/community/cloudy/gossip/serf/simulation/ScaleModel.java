package community.cloudy.gossip.serf.simulation;

import community.cloudy.gossip.serf.Profile;
import community.cloudy.gossip.serf.swim.BroadcastQueue;
import community.cloudy.gossip.serf.swim.SwimConfig;
import java.util.BitSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/**
 * What gossip costs in a community too large to simulate, derived from the protocol's rules with
 * the {@code lan} timers. {@link ZoneSimulation} checks it against the real protocol.
 */
record ScaleModel(int nodes) {
  private static final SwimConfig LAN = SwimConfig.of(Profile.LAN);
  private static final double GOSSIP_SECONDS = LAN.gossipInterval() / 1e9;

  private int copies() {
    return BroadcastQueue.transmitLimit(LAN.retransmitMult(), nodes);
  }

  /** Returns what a node sends each second: a probe, and its state as caller and as called. */
  double idleBytes(double probeBytes, double memberBytes) {
    double scale = 1 + Math.ceil(Math.log(nodes / 32.0) / Math.log(2));
    return probeBytes + 2 * nodes * memberBytes / (scale * LAN.pushPullInterval() / 1e9);
  }

  /** Returns what each node sends for one piece of news. */
  double newsBytes(double messageBytes) {
    return copies() * messageBytes;
  }

  /** Plays one piece of news through: who hears it first starts rounds to random nodes. */
  double newsSeconds(RandomGenerator random, double hopSeconds) {
    BitSet knows = new BitSet(nodes);
    PriorityQueue<Double> arrivals = new PriorityQueue<>(List.of(0.0));
    double last = 0;
    while (!arrivals.isEmpty()) {
      double now = arrivals.remove();
      int node = random.nextInt(nodes);
      if (!knows.get(node)) {
        knows.set(node);
        last = now;
        for (int copy = 0; copy < copies(); copy++) {
          int round = copy / LAN.gossipNodes();
          double intervals = round == 0 ? 0 : 0.25 + (round - 1);
          arrivals.add(now + GOSSIP_SECONDS * (0.05 + intervals) + hopSeconds);
        }
      }
    }
    return last;
  }

  /** Returns at most how many outsiders a cut zone takes for failed: all that any has probed. */
  double givenUp(int zone, double cutSeconds) {
    double suspicion = LAN.suspicionMaxMult() * LAN.suspicionMult() * Math.log10(nodes);
    double probes = zone * (cutSeconds - suspicion) / LAN.awarenessMax();
    return Math.min(nodes - zone, probes);
  }

  /** Returns at most what a node sends after that cut: a suspicion and a refutation for each. */
  double healingBytes(int zone, double cutSeconds, double messageBytes) {
    return 2
        * Math.min(nodes, zone + zone * cutSeconds / LAN.awarenessMax())
        * newsBytes(messageBytes);
  }

  /** Returns how long that takes at the fastest rate of gossip. */
  double sendingSeconds(double bytes) {
    return bytes / (LAN.gossipNodes() * LAN.packetSize() / (GOSSIP_SECONDS / 4));
  }
}
