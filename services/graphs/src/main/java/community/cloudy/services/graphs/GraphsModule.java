package community.cloudy.services.graphs;

import static community.cloudy.base.state.StateEntry.Form.JSON;
import static community.cloudy.base.state.StateEntry.Form.UNCHECKED;
import static community.cloudy.base.state.StateEntry.cache;
import static community.cloudy.base.state.StateEntry.data;
import static community.cloudy.base.state.StateEntry.decision;

import community.cloudy.base.state.StateEntry;
import community.cloudy.services.graphs.cli.GraphsCommand;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.PortUse.Audience;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.cli.Terminal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Watches devices and links, keeps what it sees, and draws it. */
public final class GraphsModule implements ServiceModule<GraphsSettings, Graphs> {
  @Override
  public Descriptor descriptor() {
    return new Descriptor(
        "graphs",
        Map.of("en", "Network graphs", "ca", "Gràfics de xarxa", "es", "Gráficas de red"),
        Map.of(
            "en", "Traffic, latency and availability of devices and links.",
            "ca", "Trànsit, latència i disponibilitat de dispositius i enllaços.",
            "es", "Tráfico, latencia y disponibilidad de dispositivos y enlaces."),
        Set.of(RunMode.PROCESS),
        Set.of(Graphs.TYPE));
  }

  @Override
  public Class<GraphsSettings> settings() {
    return GraphsSettings.class;
  }

  @Override
  public Graphs start(GraphsSettings settings, ModuleContext context) {
    return new Graphs(settings, context);
  }

  @Override
  public List<Resource<Graphs>> resources() {
    return GraphResources.all();
  }

  @Override
  public List<StateEntry> state() {
    return List.of(
        decision("ports.json", JSON),
        decision("marks-of-ports.json", JSON),
        decision("community.json", JSON),
        decision("communities", UNCHECKED),
        cache("incidents.json", JSON),
        cache("topology.json", JSON),
        cache("cnml*", UNCHECKED),
        cache("csv*", UNCHECKED),
        cache("addresses", UNCHECKED),
        data("rrdb"));
  }

  @Override
  public List<Object> commands(Terminal cloudy) {
    return List.of(new GraphsCommand(cloudy));
  }

  @Override
  public List<PortUse> ports(GraphsSettings settings) {
    return List.of(
        PortUse.tcp(
            settings.snpservices().port(),
            Audience.USERS,
            "graphs for guifi.net",
            "snpservices.port"));
  }
}
