package community.cloudy.gossip.serf.swim;

import community.cloudy.gossip.serf.swim.Counters.Counter;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Alive;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.gossip.serf.wire.Dead;
import community.cloudy.gossip.serf.wire.PushPullNode;
import community.cloudy.gossip.serf.wire.PushPullNode.State;
import community.cloudy.gossip.serf.wire.Slice;
import community.cloudy.gossip.serf.wire.Suspect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to believe of whom: memberlist's rules for alive, suspect, dead and left, row by row
 * (WIRE.md: Membership).
 */
final class Membership {
  /**
   * How far an incarnation may run ahead of what is known. A node raises it once a change or
   * accusation; a leap is an attempt to leave it no number to refute with.
   */
  private static final long MAX_JUMP = 1 << 20;

  /** The alive messages of so many members fit a packet or two. */
  private static final int FEW = 10;

  private final Context context;
  private final Peers peers;
  private final Peer self;
  private final BroadcastQueue queue;
  private final SwimDelegate delegate;
  private final LastWord lastWord;
  private final Succession succession;
  private final Relocation relocation;
  private boolean leaving;

  Membership(
      Context context,
      Peers peers,
      Peer self,
      BroadcastQueue queue,
      SwimDelegate delegate,
      LastWord lastWord,
      Succession succession,
      Relocation relocation) {
    this.context = context;
    this.peers = peers;
    this.self = self;
    this.queue = queue;
    this.delegate = delegate;
    this.lastWord = lastWord;
    this.succession = succession;
    this.relocation = relocation;
  }

  /** Applies an alive message; {@code raw} is what to pass on, or null to encode it. */
  void alive(Alive alive, @Nullable Slice raw) {
    Peer peer = peers.find(alive.node());
    if (peer == self) {
      aliveSelf(alive);
      return;
    }
    if (!self.understands(alive.vsn())) {
      context.counters().add(Counter.REJECTED_VERSION);
      return;
    }
    if (!context.networks().admit(alive.address())) {
      context.counters().add(Counter.REJECTED_NETWORK);
      return;
    }
    if (alive.incarnation() == 0) {
      context.counters().add(Counter.REJECTED_JUMP);
      return;
    }
    boolean moved = false;
    if (peer != null) {
      moved = moved(peer, alive);
      if (moved && peer.isPresent()) {
        conflict(peer, alive);
        return;
      }
      // Who has left may start over; who died knows what was last said of it.
      boolean startsOver = moved && peer.state == State.LEFT;
      if (!startsOver && alive.incarnation() <= peer.incarnation) {
        return;
      }
    }
    if (leaps(peer, alive.incarnation())) {
      return;
    }
    if (peer == null) {
      if (peers.isFull()) {
        context.counters().add(Counter.REJECTED_FULL);
        return;
      }
      Endpoint endpoint = new Endpoint(alive.address(), alive.port());
      peer = new Peer(alive.node(), endpoint, alive.vsn(), context.now());
      peers.add(peer);
    }
    accept(peer, alive, moved);
    queue.replace(peer.name(), raw == null ? alive.encode() : raw.copy(), null);
  }

  private void accept(Peer peer, Alive alive, boolean moved) {
    boolean back = !peer.isPresent();
    boolean changed = moved || !peer.meta.equals(alive.meta());
    cancelSuspicion(peer);
    peer.incarnation = alive.incarnation();
    peer.meta = alive.meta();
    peer.versions = alive.vsn();
    peer.endpoint = new Endpoint(alive.address(), alive.port());
    become(peer, State.ALIVE);
    if (back) {
      delegate.joined(peer);
    } else if (changed) {
      delegate.updated(peer);
    }
  }

  private void aliveSelf(Alive alive) {
    if (leaving) {
      return;
    }
    if (moved(self, alive)) {
      knownElsewhere(alive.incarnation(), new Endpoint(alive.address(), alive.port()));
      return;
    }
    boolean sameForm = !takeForm(alive.address());
    boolean same =
        sameForm
            && alive.incarnation() == self.incarnation
            && alive.meta().equals(self.meta)
            && alive.vsn().equals(self.versions);
    if (!same && (!sameForm || alive.incarnation() >= self.incarnation)) {
      refute(alive.incarnation());
    }
  }

  /**
   * Writes this node's address as others do, in four bytes or mapped to IPv6: stock peers take
   * nothing from it in another form than the one they know. Tells whether that changed it.
   */
  private boolean takeForm(Bytes address) {
    boolean other = !address.equals(self.endpoint.address());
    if (other) {
      self.endpoint = new Endpoint(address, self.endpoint.port());
    }
    return other;
  }

  /** Hears that a peer knows this node at another address: a rival, or its own former self. */
  private void knownElsewhere(long incarnation, Endpoint there) {
    if (leaps(self, incarnation)) {
      return;
    }
    relocation.heard(incarnation);
    if (!relocation.isRunning()) {
      context.counters().add(Counter.CONFLICTS);
      delegate.conflict(self, there);
    }
  }

  private static boolean moved(Peer peer, Alive alive) {
    if (alive.port() == peer.endpoint.port() && alive.address().equals(peer.endpoint.address())) {
      return false;
    }
    return !peer.endpoint.equals(new Endpoint(alive.address(), alive.port()));
  }

  private void conflict(Peer peer, Alive alive) {
    context.counters().add(Counter.CONFLICTS);
    Endpoint claimed = new Endpoint(alive.address(), alive.port());
    delegate.conflict(peer, claimed);
    if (alive.incarnation() > peer.incarnation && !leaps(peer, alive.incarnation())) {
      succession.ask(peer, claimed, () -> succeed(peer, alive));
    }
  }

  private void succeed(Peer peer, Alive alive) {
    if (peer.isPresent() && moved(peer, alive)) {
      dead(new Dead(peer.incarnation, peer.name(), peer.name()), null);
      alive(alive, null);
    }
  }

  private boolean leaps(@Nullable Peer peer, long incarnation) {
    boolean leaps = incarnation - (peer == null ? 0 : peer.incarnation) > MAX_JUMP;
    if (leaps) {
      context.counters().add(Counter.REJECTED_JUMP);
    }
    return leaps;
  }

  /**
   * Applies a suspect message; {@code raw} is what to pass on, or null to encode it.
   *
   * @return whether it turned a peer from alive to suspect
   */
  boolean suspect(Suspect suspect, @Nullable Slice raw) {
    Peer peer = peers.find(suspect.node());
    if (peer == null
        || suspect.incarnation() < peer.incarnation
        || leaps(peer, suspect.incarnation())) {
      return false;
    }
    Suspicion running = peer.suspicion;
    if (running != null) {
      if (running.confirm(suspect.from())) {
        queue.replace(peer.name(), raw == null ? suspect.encode() : raw.copy(), null);
      }
      return false;
    }
    if (peer.state != State.ALIVE) {
      return false;
    }
    if (peer == self) {
      refute(suspect.incarnation());
      return false;
    }
    queue.replace(peer.name(), raw == null ? suspect.encode() : raw.copy(), null);
    peer.incarnation = suspect.incarnation();
    become(peer, State.SUSPECT);
    peer.suspicion = suspicionOf(peer, suspect.from());
    return true;
  }

  private Suspicion suspicionOf(Peer peer, Bytes accuser) {
    SwimConfig config = context.config();
    int members = peers.size();
    int wanted = config.suspicionMult() - 2;
    if (members - 2 < wanted) {
      wanted = 0;
    }
    long min = Suspicion.shortest(config.suspicionMult(), members, config.probeInterval());
    return new Suspicion(
        context.scheduler(),
        accuser,
        wanted,
        min,
        min * config.suspicionMaxMult(),
        config.probeTimeout(),
        () -> lastWord.ask(peer, () -> declareDead(peer), () -> suspectAnew(peer)));
  }

  private void declareDead(Peer peer) {
    context.counters().add(Counter.DEATHS);
    dead(new Dead(peer.incarnation, peer.name(), self.name()), null);
  }

  private void suspectAnew(Peer peer) {
    cancelSuspicion(peer);
    peer.suspicion = suspicionOf(peer, self.name());
  }

  /** Applies a dead message; {@code raw} is what to pass on, or null to encode it. */
  void dead(Dead dead, @Nullable Slice raw) {
    Peer peer = peers.find(dead.node());
    if (peer == null || dead.incarnation() < peer.incarnation || !peer.isPresent()) {
      return;
    }
    if (leaps(peer, dead.incarnation())) {
      return;
    }
    if (peer == self && !leaving) {
      refute(dead.incarnation());
      return;
    }
    cancelSuspicion(peer);
    queue.replace(peer.name(), raw == null ? dead.encode() : raw.copy(), null);
    peer.incarnation = dead.incarnation();
    become(peer, dead.node().equals(dead.from()) ? State.LEFT : State.DEAD);
    delegate.left(peer);
  }

  /** Applies a peer's push/pull. */
  void merge(List<PushPullNode> nodes, int defaultPort) {
    boolean isNewcomer = peers.size() == 1;
    nodes.forEach(node -> merge(node, defaultPort));
    if (isNewcomer && peers.size() > FEW) {
      // Those members know each other; the only news is this node.
      peers.all().stream().filter(it -> it != self).forEach(it -> queue.demote(it.name()));
    }
  }

  /** Applies one entry of a peer's push/pull. */
  void merge(PushPullNode node, int defaultPort) {
    switch (node.state()) {
      case ALIVE ->
          alive(
              new Alive(
                  node.incarnation(),
                  node.name(),
                  node.address(),
                  node.port() == 0 ? defaultPort : node.port(),
                  node.meta(),
                  node.vsn()),
              null);
      case LEFT -> dead(new Dead(node.incarnation(), node.name(), node.name()), null);
      case SUSPECT, DEAD -> accused(node, defaultPort);
    }
  }

  private void accused(PushPullNode node, int defaultPort) {
    Endpoint there = new Endpoint(node.address(), node.port() == 0 ? defaultPort : node.port());
    if (node.name().equals(self.name()) && !leaving) {
      if (!there.equals(self.endpoint)) {
        knownElsewhere(node.incarnation(), there);
        return;
      }
      takeForm(there.address());
    }
    suspect(new Suspect(node.incarnation(), node.name(), self.name()), null);
  }

  private void refute(long accused) {
    if (leaps(self, accused)) {
      return;
    }
    if (relocation.isRunning()) {
      relocation.heard(accused);
      return;
    }
    context.counters().add(Counter.REFUTATIONS);
    context.awareness().add(1);
    self.raise(accused);
    announceSelf(null);
  }

  /** Makes this node known, with {@code meta}. */
  void start(Bytes meta) {
    self.meta = meta;
    self.incarnation = 1;
    peers.add(self);
    become(self, State.ALIVE);
    delegate.joined(self);
    announceSelf(null);
  }

  /** Changes this node's meta; {@code done} runs once that has been gossiped often enough. */
  void update(Bytes meta, Runnable done) {
    self.meta = meta;
    delegate.updated(self);
    if (relocation.isRunning()) {
      // What it says at the end carries the meta.
      context.scheduler().schedule(0, done);
      return;
    }
    self.raise(0);
    announceSelf(done);
  }

  private void announceSelf(@Nullable Runnable done) {
    queue.replace(self.name(), self.aliveAt(self.endpoint).encode(), done);
  }

  /**
   * Tells all that this node leaves; {@code done} runs once that has been gossiped often enough.
   */
  void leave(Runnable done) {
    if (leaving) {
      done.run();
      return;
    }
    leaving = true;
    relocation.stop();
    Dead farewell = new Dead(self.incarnation, self.name(), self.name());
    become(self, State.LEFT);
    delegate.left(self);
    queue.replace(self.name(), farewell.encode(), done);
  }

  private void become(Peer peer, State state) {
    if (peer.state != state) {
      peers.countPresent(peer.state, state);
      peer.state = state;
      peer.since = context.now();
    }
  }

  private static void cancelSuspicion(Peer peer) {
    if (peer.suspicion != null) {
      peer.suspicion.cancel();
      peer.suspicion = null;
    }
  }

  /** Returns this node's whole view, for a push/pull. */
  List<PushPullNode> entries() {
    return peers.all().stream()
        .map(
            peer ->
                new PushPullNode(
                    peer.name(),
                    peer.endpoint.address(),
                    peer.endpoint.port(),
                    peer.meta,
                    peer.incarnation,
                    peer.state,
                    peer.versions))
        .toList();
  }
}
