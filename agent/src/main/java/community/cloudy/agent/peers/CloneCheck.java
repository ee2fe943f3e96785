package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.GossipPort;
import community.cloudy.agent.community.Release;
import community.cloudy.agent.timing.Recurring;
import community.cloudy.base.Message;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both sides of asking a neighbour whether a second box runs as this node. Both boxes call out to
 * the same {@link CloneWitness}, so it works behind NAT too. Thread-safe.
 */
final class CloneCheck {
  static final String PATH = "/1/run";
  static final Duration PERIOD = Recurring.paced(Duration.ofMinutes(1));

  /** The id of this start of the agent. It is not stored, so no clone has it. */
  static final String RUN = UUID.randomUUID().toString();

  private static final Logger log = LoggerFactory.getLogger(CloneCheck.class);
  private static final int MOST_TRIED = 6;

  private final Community community;
  private final GossipPort gossip;
  private final NodeCalls calls;
  private final CloneWitness witness = new CloneWitness(System::nanoTime);
  private volatile Optional<Message> found = Optional.empty();
  private long askedAt = System.nanoTime();
  private long answeredAt = askedAt;

  CloneCheck(Community community, GossipPort gossip, NodeCalls calls) {
    this.community = community;
    this.gossip = gossip;
    this.calls = calls;
  }

  /** Returns the evidence of a second box. */
  Optional<Message> found() {
    return found;
  }

  /** Asks the first neighbour that answers; blocks. */
  synchronized void askIfDue() {
    InetAddress own = gossip.local().getAddress();
    if (own.isLoopbackAddress() || System.nanoTime() - askedAt < PERIOD.toNanos()) {
      return;
    }
    askedAt = System.nanoTime();
    JsonNode request = Json.object().put("run", RUN).put("address", own.getHostAddress());
    for (String node : witnesses()) {
      try {
        found =
            calls
                .post(
                    node,
                    PATH,
                    request,
                    json -> Optional.ofNullable(json.get("clone")).map(CloneCheck::address))
                .map(at -> Message.of("node-cloned", at, node));
        answeredAt = askedAt;
        return;
      } catch (IOException e) {
        log.debug("No check for a clone node={} reason={}", node, e.getMessage());
      }
    }
    found = found.filter(any -> askedAt - answeredAt < CloneWitness.MEMORY.toNanos());
  }

  /** In an order that is the same on both boxes, which may disagree on who is alive. */
  private List<String> witnesses() {
    String self = community.localMember().name();
    return community.members().stream()
        .filter(it -> it.status() != MemberStatus.LEFT && it.tags().containsKey(Release.TAG))
        .map(Member::name)
        .filter(it -> !it.equals(self))
        .sorted(
            Comparator.comparing((String it) -> Integer.reverse(it.hashCode() ^ self.hashCode()))
                .thenComparing(Comparator.naturalOrder()))
        .limit(MOST_TRIED)
        .toList();
  }

  void answer(Peer caller, Exchange exchange) throws IOException {
    JsonNode request = NodeCalls.read(exchange.text());
    String run = UUID.fromString(request.path("run").asText()).toString();
    ObjectNode answer = Json.object();
    witness
        .called(caller.key().fingerprint(), run, address(request.path("address")))
        .ifPresent(at -> answer.put("clone", at));
    NodeCalls.answer(exchange, answer);
  }

  private static String address(JsonNode text) {
    return Hosts.address(text.asText()).getHostAddress();
  }
}
