package community.cloudy.agent.api.node;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.config.NodeDropIn;
import community.cloudy.agent.invite.InviteCode;
import community.cloudy.agent.invite.Invited;
import community.cloudy.agent.invite.Welcome;
import community.cloudy.agent.peers.NameTracker;
import community.cloudy.agent.setup.BoxName;
import community.cloudy.agent.setup.FirstConfig;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a box without neighbours join a community or take another name. Each is one write of the
 * {@link NodeDropIn} and a restart, so that the box has all of the change or none.
 */
final class LoneBoxEndpoint {
  private static final Logger log = LoggerFactory.getLogger(LoneBoxEndpoint.class);

  private final Node node;
  private final Blocking blocking;

  record JoinByInvitation(
      @Doc(value = "A neighbour's, from cloudy invite or the dashboard.", max = 1024)
          String invitation,
      @Doc(value = "Another name for this box, if the community has its present one.", max = 63)
          Optional<String> name) {}

  record NewName(
      @Doc(value = "Cal Joan becomes the title, and cal-joan the name.", max = 63) String name) {}

  record Restarting(
      @Doc("The node's name after the restart.") String name,
      @Doc("Its community's; may be empty.") String community) {}

  LoneBoxEndpoint(Node node, Blocking blocking) {
    this.node = node;
    this.blocking = blocking;
  }

  CompletableFuture<Reply> join(Call call) {
    JoinByInvitation asked = call.body().as(JoinByInvitation.class);
    return blocking.run(() -> restarting(join(asked)));
  }

  CompletableFuture<Reply> rename(Call call) {
    NewName asked = call.body().as(NewName.class);
    return blocking.run(() -> restarting(rename(name(asked.name()))));
  }

  private NameTracker tracker() {
    return new NameTracker(
        node.config().node().data(), node.community(), node.modules().agreements());
  }

  private Reply restarting(Restarting answer) {
    tracker().forgetFormerNeighbours();
    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(node.again());
    return Reply.json(answer);
  }

  private Restarting join(JoinByInvitation asked) {
    requireAlone(others -> Message.of("join-has-neighbours", others));
    node.running().requireRestartable("node.name");
    Optional<BoxName> other = asked.name().map(LoneBoxEndpoint::name);
    InviteCode code = Invited.code(asked.invitation());
    // Asking would make it good for this machine alone.
    if (node.invitations().has(code)) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("invitation-own"));
    }
    Invited invited = Invited.by(code);
    Welcome welcome = invited.welcome();
    String name = other.map(BoxName::node).orElse(node.community().localMember().name());
    if (welcome.clash(name, node.fingerprint()).isPresent()) {
      throw new ApiException(ProblemCode.EXISTS, Message.of("join-name-taken", name));
    }
    invited.requireMember();
    NodeDropIn file = node.dropIns().node();
    String key = welcome.key().revealText();
    Map<String, Object> keys =
        new TreeMap<>(invited.settings(key.isEmpty() ? "" : file.keep(key).toString()));
    other.map(this::settings).ifPresent(keys::putAll);
    file.set(keys);
    invited.done().ifPresent(why -> log.warn("{}", why));
    return new Restarting(name, welcome.community());
  }

  private Restarting rename(BoxName name) {
    requireAlone(others -> Message.of("rename-has-neighbours", others));
    node.running().requireRestartable("node.name");
    node.dropIns().node().set(settings(name));
    return new Restarting(name.node(), node.config().node().community());
  }

  private static BoxName name(String typed) {
    return BoxName.of(typed)
        .orElseThrow(
            () -> new ApiException(ProblemCode.BAD_REQUEST, Message.of("box-name-unusable")));
  }

  /** The dashboard answers at the old names too, which a router may still resolve. */
  private Map<String, Object> settings(BoxName name) {
    List<String> hosts =
        Stream.concat(
                node.config().api().hosts().stream(),
                Stream.of(name.node(), name.node() + ".local"))
            .distinct()
            .toList();
    return Map.of("node.name", name.node(), BoxName.TITLE_KEY, name.title(), "api.hosts", hosts);
  }

  private void requireAlone(Function<String, Message> refusal) {
    if (new FirstConfig(node.dropIns().node().files().main()).isFirst()) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("setup-comes-first"));
    }
    List<String> others = tracker().neighbours();
    if (!others.isEmpty()) {
      throw new ApiException(
          ProblemCode.CONFLICT, refusal.apply(Printable.of(String.join(", ", others))));
    }
  }
}
