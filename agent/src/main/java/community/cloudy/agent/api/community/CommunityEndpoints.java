package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.invite.Invited;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Changes the community. */
final class CommunityEndpoints {
  private final Node node;

  CommunityEndpoints(Node node) {
    this.node = node;
  }

  record Join(
      @Doc(value = "[name/]host[:port] each.", min = 1, max = 64) List<String> addresses,
      @Doc("Ignores user events sent before the join.") boolean ignoreOldEvents) {}

  record Joined(@Doc("How many nodes answered.") int joined) {}

  record Left(@Doc("Always true.") boolean left) {}

  record ForceLeave(
      @Doc("The node's name.") String node,
      @Doc("Also removes it from the member list immediately.") boolean prune) {}

  record NodeName(String node) {}

  CompletableFuture<Reply> join(Call call) {
    Join asked = call.body().as(Join.class);
    Invited.refuseAmong(asked.addresses());
    requireOpen(node);
    return node.community()
        .join(asked.addresses(), asked.ignoreOldEvents())
        .thenApply(joined -> Reply.json(new Joined(joined)));
  }

  static void requireOpen(Node node) {
    if (node.config().gossip().isClosed()) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("gossip-closed"));
    }
  }

  /** Leaves; the agent stops once the caller has its answer. */
  CompletableFuture<Reply> leave(Call call) {
    call.body().end();
    return node.community().leave().thenApply(left -> Reply.json(new Left(true)).then(node.stop()));
  }

  CompletableFuture<Reply> forceLeave(Call call) {
    ForceLeave asked = call.body().as(ForceLeave.class);
    return node.community()
        .forceLeave(asked.node(), asked.prune())
        .thenApply(done -> Reply.json(new NodeName(asked.node())));
  }
}
