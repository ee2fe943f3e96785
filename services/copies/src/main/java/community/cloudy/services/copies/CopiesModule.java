package community.cloudy.services.copies;

import static community.cloudy.base.state.StateEntry.Form.JSON;
import static community.cloudy.base.state.StateEntry.Form.LINES;
import static community.cloudy.base.state.StateEntry.Form.UNCHECKED;
import static community.cloudy.base.state.StateEntry.cache;
import static community.cloudy.base.state.StateEntry.data;
import static community.cloudy.base.state.StateEntry.decision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.http.NativeCipher;
import community.cloudy.base.state.StateEntry;
import community.cloudy.services.copies.cli.CopiesCommand;
import community.cloudy.services.copies.cli.SheetRecovery;
import community.cloudy.services.copies.neighbours.OwnCopies;
import community.cloudy.services.copies.settings.CopiesSettings;
import community.cloudy.services.copies.store.Store;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.PathUse;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.PortUse.Audience;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.PeerRoute;
import community.cloudy.services.spi.restore.Recovery;
import community.cloudy.settings.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps copies of backups at neighbours, and those of neighbours here. */
public final class CopiesModule implements ServiceModule<CopiesSettings, Copies> {
  @Override
  public Descriptor descriptor() {
    return new Descriptor(
        Store.MODULE,
        Map.of("en", "Off-site backups", "ca", "Còpies externes", "es", "Copias externas"),
        Map.of(
            "en",
                "Keeps encrypted copies of backups at neighbours, and proves that they can be"
                    + " used.",
            "ca", "Guarda còpies xifrades a casa dels veïns i comprova que es poden fer servir.",
            "es", "Guarda copias cifradas en casa de los vecinos y comprueba que se pueden usar."),
        Set.of(RunMode.PROCESS),
        Set.of(OwnCopies.TYPE));
  }

  @Override
  public String name() {
    return "offsite";
  }

  @Override
  public Class<CopiesSettings> settings() {
    return CopiesSettings.class;
  }

  @Override
  public Copies start(CopiesSettings settings, ModuleContext context) {
    boolean unused = NativeCipher.use();
    return new Copies(settings, context);
  }

  @Override
  public List<Resource<Copies>> resources() {
    return Resources.all();
  }

  @Override
  public Optional<Recovery> recovery() {
    return Optional.of(new SheetRecovery());
  }

  @Override
  public List<StateEntry> state() {
    return List.of(
        decision("recovery.key", LINES).asRequired(),
        decision("guests.json", JSON).asRequired(),
        decision("copies.json", JSON).asRequired(),
        decision("disks.json", JSON),
        data("store"),
        cache("restic", UNCHECKED).notSaved());
  }

  @Override
  public List<Object> commands(Terminal cloudy) {
    return List.of(new CopiesCommand(cloudy));
  }

  @Override
  public List<String> renewedAfterTheft() {
    return List.of("recovery.key", "copies.json");
  }

  @Override
  public List<PathUse> paths(CopiesSettings settings) {
    return settings.offer().folder().stream()
        .filter(any -> settings.offer().room().isPresent())
        .map(it -> new PathUse(it, true, "offer.folder"))
        .toList();
  }

  @Override
  public List<PortUse> ports(CopiesSettings settings) {
    return List.of(
        PortUse.tcp(
            settings.offer().port(),
            Audience.OPTIONAL,
            "storage for neighbours' backups",
            "offer.port"));
  }

  @Override
  public List<PeerRoute<Copies>> peerRoutes() {
    return List.of(
        new PeerRoute<>(
            "/", PeerRoute.Callers.ANYBODY, (copies, caller, exchange) -> copies.answer(exchange)));
  }

  @Override
  public void checkGrant(Agreement backup, JsonNode current, Path folder) {
    String chosen = current.path("offer").path("folder").asText("");
    Store.requireSpace(chosen.isEmpty() ? folder : Path.of(chosen), Copies.room(backup.terms()), 0);
  }

  /** Turns the offer on. The grant raises it further if the room does not fit. */
  @Override
  public Optional<ObjectNode> backupSettings(Agreement backup, JsonNode current) {
    long room = Copies.room(backup.terms());
    ObjectNode keys = Json.object();
    if (backup.direction() == Agreement.Direction.INCOMING) {
      ObjectNode offer =
          current.path("offer") instanceof ObjectNode set ? set.deepCopy() : Json.object();
      long before = offer.hasNonNull("room") ? Values.bytes(offer.path("room").asText()) : 0;
      keys.set("offer", offer.put("room", Values.size(Math.max(before, room))));
    }
    return Optional.of(keys);
  }
}
