package community.cloudy.services.standin;

import static community.cloudy.base.state.StateEntry.Form.JSON;
import static community.cloudy.base.state.StateEntry.decision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.base.http.NativeCipher;
import community.cloudy.base.state.StateEntry;
import community.cloudy.containers.stacks.Obstacle;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.Access;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.Resource.Answer;
import community.cloudy.services.spi.Resource.Call;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.carry.Apps;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.Sentence;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.PeerRoute;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Fails apps over to a neighbour's standby node, is a standby for neighbours, and moves apps. */
public final class StandInModule implements ServiceModule<StandInSettings, StandIn> {
  private static final String ONE = "/apps/{node}/{app}";

  @Doc(name = "SharedApps")
  record All(
      List<SharedAppStatus> apps,
      @Doc("Nodes that can be asked, backup neighbours first.") List<String> neighbours) {}

  @Doc(name = "StandInPassword")
  record Password(
      @Doc(
              value = "The owner's or a deputy's password; not needed on the app's own node.",
              fallback = "")
          String password) {}

  @Doc(name = "StandInObstacles")
  record Obstacles(@Sentence List<String> obstacles) {}

  @Doc(name = "StandInChoice")
  record Choice(@Doc("The node whose data to keep.") String node) {}

  @Override
  public Descriptor descriptor() {
    return new Descriptor(
        Delegation.MODULE,
        Map.of("en", "Failover", "ca", "Relleu", "es", "Relevo"),
        Map.of(
            "en", "A neighbour runs your apps if this node goes down, and vice versa.",
            "ca",
                "Si aquest equip s’espatlla, el d’un veí en manté les aplicacions, i a l’inrevés.",
            "es",
                "Si este equipo se avería, el de un vecino mantiene sus aplicaciones, y al revés."),
        Set.of(RunMode.PROCESS),
        Set.of(FailoverProtocol.TYPE, Delegation.ANSWERS, Delegation.AWAY));
  }

  @Override
  public String name() {
    return "failover";
  }

  @Override
  public Class<StandInSettings> settings() {
    return StandInSettings.class;
  }

  @Override
  public Set<String> retiredKeys() {
    return Set.of("port");
  }

  @Override
  public StandIn start(StandInSettings settings, ModuleContext context) {
    Apps unused = context.apps();
    if (!Files.isExecutable(Path.of("/usr/bin/restic"))) {
      throw new ServiceException(ServiceException.Code.MISSING, Message.of("standin-no-restic"));
    }
    boolean unusedCipher = NativeCipher.use();
    return new StandIn(settings, context).begin();
  }

  @Override
  public List<Resource<StandIn>> resources() {
    return List.of(
        Resource.<StandIn>get(
                Access.OPERATOR,
                "/apps",
                "Lists apps with failover to or from this node, and their status.",
                (it, call) -> Answer.json(all(it)))
            .answering(All.class),
        Resource.<StandIn>get(
                Access.OPERATOR,
                "/obstacles/{stack}",
                "Lists why a stack would behave differently on another node.",
                (it, call) ->
                    Answer.json(
                        new Obstacles(
                            new FailoverTermsBuilder(it.context())
                                .obstacles(call.at("stack")).stream()
                                    .map(Obstacle::reason)
                                    .toList())))
            .answering(Obstacles.class),
        post(
                "/apps",
                "ask",
                "Asks a neighbour to be an app's standby node; repeating it generates new"
                    + " passwords.",
                (it, call) -> Answer.json(it.commands().ask(standbyRequest(call))))
            .taking(FailoverCommands.StandbyRequest.class)
            .answering(FailoverCommands.StandbyRequestResult.class),
        post(
                ONE + "/allow",
                "allow",
                "Approves a neighbour's failover or move request.",
                (it, call) -> statusAnswer(it.commands().allow(controller(it, call))))
            .taking()
            .answering(SharedAppStatus.class),
        post(
                ONE + "/open",
                "open",
                "Enables writes to an app on this node, regardless of the other node.",
                StandInModule::open)
            .taking(Password.class)
            .beginning(SharedAppStatus.class),
        post(
                ONE + "/keep",
                "keep",
                "Takes permanent ownership of a neighbour's app; its data are not sent back.",
                StandInModule::keep)
            .taking()
            .beginning(SharedAppStatus.class),
        post(
                ONE + "/choose",
                "choose",
                "Chooses which node's data to use after they diverged (split brain).",
                (it, call) ->
                    statusAnswer(
                        it.commands().choose(controller(it, call), call.as(Choice.class).node())))
            .taking(Choice.class)
            .answering(SharedAppStatus.class),
        Resource.<StandIn>change(
                "DELETE",
                Access.ADMIN,
                ONE,
                "end",
                "Ends failover for an app, or rejects a request.",
                (it, call) -> statusAnswer(it.commands().end(controller(it, call))))
            .answering(SharedAppStatus.class));
  }

  private static Resource<StandIn> post(
      String path, String action, String summary, Resource.Endpoint<StandIn> endpoint) {
    return Resource.change("POST", Access.ADMIN, path, action, summary, endpoint);
  }

  private static All all(StandIn it) {
    List<String> agreed =
        Agreements.of(it.context()).list(Agreement.BACKUP, Agreement.Direction.OUTGOING).stream()
            .filter(Agreement::granted)
            .map(Agreement::node)
            .toList();
    return new All(
        it.controllers().all().stream().map(SharedAppStatus::of).toList(),
        it.context().catalogue().ofTypes(FailoverProtocol.TYPE).stream()
            .filter(
                one -> one.offer().type().equals(FailoverProtocol.TYPE) && one.key().isPresent())
            .map(Service::node)
            .filter(node -> !node.equals(it.context().node()))
            .distinct()
            .sorted(Comparator.comparing(node -> !agreed.contains(node)))
            .toList());
  }

  private static FailoverCommands.StandbyRequest standbyRequest(Call call) {
    JsonNode body = call.body();
    List<String> deputies = new ArrayList<>();
    body.path("deputies").forEach(name -> deputies.add(name.asText()));
    return new FailoverCommands.StandbyRequest(
        call.text("app"),
        call.text("neighbour"),
        body.path("silence").asText("30m"),
        body.path("max_age").asText("1d"),
        body.path("throw_away").asBoolean(),
        Optional.of(deputies),
        body.path("anyway").asBoolean(),
        body.path("writable").asBoolean());
  }

  private static FailoverController controller(StandIn it, Call call) {
    return it.controllers().get(call.at("node"), call.at("app"));
  }

  private static Answer statusAnswer(FailoverController controller) {
    return Answer.json(SharedAppStatus.of(controller));
  }

  private static Answer open(StandIn it, Call call) {
    FailoverController controller = controller(it, call);
    String by = it.commands().authenticate(controller, call.as(Password.class).password());
    return Answer.begin(
        controller.state().terms().id(),
        progress -> {
          it.commands()
              .awaitPromotion(controller, new FailoverController.Promote(by, false), progress);
          return SharedAppStatus.of(controller);
        });
  }

  private static Answer keep(StandIn it, Call call) {
    FailoverController controller = controller(it, call);
    return Answer.begin(
        controller.state().terms().id(),
        progress -> {
          it.commands().keep(controller, it.context().node(), progress);
          return SharedAppStatus.of(controller);
        });
  }

  @Override
  public List<Object> commands(Terminal cloudy) {
    return List.of(new StandInCommand(cloudy));
  }

  @Override
  public List<String> renewedAfterTheft() {
    return List.of("seal.json");
  }

  @Override
  public List<PeerRoute<StandIn>> peerRoutes() {
    return List.of(
        PeerRoute.forMembers(
            "/1/",
            (it, caller, exchange) ->
                new FailoverServer(it.context(), it.controllers()).answer(caller, exchange)));
  }

  @Override
  public Optional<ObjectNode> backupSettings(Agreement backup, JsonNode current) {
    return Optional.of(Json.object());
  }

  @Override
  public List<Class<?>> backupNeeds() {
    return List.of(Apps.class, Doorway.class);
  }

  @Override
  public List<StateEntry> state() {
    return List.of(
        decision("seal.json", JSON),
        decision("ended.json", JSON).asRequired(),
        decision("pacts/*.json", JSON).asRequired());
  }
}
