package community.cloudy.agent.peers;

import community.cloudy.agent.community.Changes;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.identity.NodeName;
import community.cloudy.base.TaskQueue;
import community.cloudy.base.Workers;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Tells {@link NodeName} when neighbours know this node's name, and when they no longer do. */
public final class NameTracker implements AutoCloseable {
  private final NodeName name;
  private final Community community;
  private final Agreements agreements;
  private final TaskQueue queue = TaskQueue.serial("node-name").discarding();
  private final AtomicBoolean isDue = new AtomicBoolean();

  /** Makes one for the node whose state is in that folder. */
  public NameTracker(Path state, Community community, Agreements agreements) {
    name = new NodeName(state);
    this.community = community;
    this.agreements = agreements;
  }

  /** Follows the members. Before its setup a node has only a provisional name, whoever joins it. */
  public void start(Changes changes, boolean isSetUp) {
    name.setKnownTo(isSetUp ? name.knownTo() : List.of());
    if (isSetUp) {
      changes.onMemberChange(any -> updateSoon());
      updateSoon();
    }
  }

  private void updateSoon() {
    if (!isDue.getAndSet(true)) {
      queue.execute(this::update);
    }
  }

  private void update() {
    isDue.set(false);
    MemberStatus own = community.localMember().status();
    boolean isKnown = !name.knownTo().isEmpty();
    if (isKnown && own == MemberStatus.FAILED) {
      // It has lost the name to another node.
      name.setKnownTo(List.of());
    } else if (!isKnown && own == MemberStatus.ALIVE) {
      Optional.of(others(members())).filter(it -> !it.isEmpty()).ifPresent(name::setKnownTo);
    }
  }

  /** Returns some of the present members and partners. */
  public List<String> neighbours() {
    return others(Stream.concat(members(), partners()));
  }

  /** Forgets all others, because the owner has chosen another name or community. */
  public void forgetFormerNeighbours() {
    name.setKnownTo(neighbours());
  }

  /** Notes that the node has left its community for good. */
  public void left() {
    try {
      name.setKnownTo(others(partners()));
    } catch (ServiceException e) {
      // The agreements are unreadable, so the name stays.
    }
  }

  private Stream<String> members() {
    return community.members().stream().map(Member::name);
  }

  /** Members are forgotten after days of silence; agreements outlast that. */
  private Stream<String> partners() {
    return agreements.all().stream().filter(Agreement::granted).map(Agreement::node);
  }

  private List<String> others(Stream<String> names) {
    String self = community.localMember().name();
    return names.filter(it -> !it.equals(self)).distinct().limit(NodeName.EXAMPLES).toList();
  }

  @Override
  public void close() {
    Workers.drain(queue);
  }
}
