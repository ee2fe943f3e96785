package community.cloudy.services.tally;

import static community.cloudy.base.state.StateEntry.Form.JSON;
import static community.cloudy.base.state.StateEntry.Form.UNCHECKED;
import static community.cloudy.base.state.StateEntry.cache;
import static community.cloudy.base.state.StateEntry.decision;

import community.cloudy.base.state.StateEntry;
import community.cloudy.services.spi.Access;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.peer.PeerRoute;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps monthly totals of what each node gives, for every member to read. */
public final class TallyModule implements ServiceModule<TallySettings, Books> {
  /** The module's id, under which it signs, and the type that it announces. */
  static final String ID = "tally";

  @Override
  public Descriptor descriptor() {
    return new Descriptor(
        ID,
        Map.of("en", "Usage accounting", "ca", "Recompte d’ús", "es", "Recuento de uso"),
        Map.of(
            "en",
            "Signed monthly totals of disk space, traffic, hosted apps and uptime.",
            "ca",
            "Espai cedit, dades servides, aplicacions acollides i temps en marxa: totals mensuals que signen totes dues parts.",
            "es",
            "Espacio cedido, datos servidos, aplicaciones acogidas y tiempo en marcha: totales mensuales que firman ambas partes."),
        Set.of(RunMode.PROCESS),
        Set.of(ID));
  }

  @Override
  public String name() {
    return "usage";
  }

  @Override
  public Class<TallySettings> settings() {
    return TallySettings.class;
  }

  @Override
  public Set<String> retiredKeys() {
    return Set.of("port");
  }

  @Override
  public Books start(TallySettings settings, ModuleContext context) {
    return new Books(context).begin();
  }

  @Override
  public List<Resource<Books>> resources() {
    return List.of(
        Resource.<Books>get(
                Access.VIEWER,
                "/totals",
                Set.of("month"),
                "Lists each node's contribution in a month, such as 2026-12 (default: the"
                    + " current month).",
                (books, call) -> Resource.Answer.json(books.totals(month(call))))
            .answering(Books.TallyTotals.class),
        Resource.<Books>get(
                Access.VIEWER,
                "/totals/{node}",
                Set.of("month"),
                "Returns what one node provided and used in a month, as counted by each side.",
                (books, call) -> Resource.Answer.json(books.lines(call.at("node"), month(call))))
            .answering(Books.TallyLines.class));
  }

  private static Optional<String> month(Resource.Call call) {
    return Optional.ofNullable(call.query().get("month"));
  }

  @Override
  public List<Object> commands(Terminal cloudy) {
    return List.of(new TallyCommand(cloudy));
  }

  /** The other nodes have them, too. */
  @Override
  public List<StateEntry> state() {
    return List.of(
        decision("counts.json", JSON),
        decision("members.json", JSON),
        cache("statements", UNCHECKED).notSaved());
  }

  @Override
  public List<PeerRoute<Books>> peerRoutes() {
    return List.of(PeerRoute.forMembers("/", Books::answer));
  }
}
