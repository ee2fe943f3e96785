package community.cloudy.services.squid;

import static community.cloudy.base.state.StateEntry.Form.UNCHECKED;
import static community.cloudy.base.state.StateEntry.cache;

import community.cloudy.base.state.StateEntry;
import community.cloudy.services.spi.ClientNetworks;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.PortUse.Audience;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.blocklist.Blocklists;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.settings.SettingsException.Problem;
import community.cloudy.services.squid.cli.ProxyCommand;
import community.cloudy.services.squid.cli.SquidAuthCommand;
import community.cloudy.services.squid.settings.SquidSettings;
import community.cloudy.services.squid.settings.Who;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A web proxy and cache for the community. */
public final class SquidModule implements ServiceModule<SquidSettings, SquidInstance> {
  private static final Descriptor DESCRIPTOR =
      new Descriptor(
          "squid",
          Map.of("en", "Web proxy", "ca", "Servidor intermediari web", "es", "Proxy web"),
          Map.of(
              "en", "Shares this node's Internet connection through a caching proxy.",
              "ca", "Comparteix la sortida a Internet d'aquest node i desa el que es baixa sovint.",
              "es", "Comparte la salida a Internet de este nodo y guarda lo que se baja a menudo."),
          Set.of(RunMode.PROCESS, RunMode.EXTERNAL),
          Set.of(Neighbours.TYPE));

  @Override
  public Descriptor descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public String name() {
    return "proxy";
  }

  @Override
  public Class<SquidSettings> settings() {
    return SquidSettings.class;
  }

  @Override
  public List<Problem> check(SquidSettings settings) {
    return SettingsCheck.of(settings);
  }

  @Override
  public SquidInstance start(SquidSettings settings, ModuleContext context) {
    return SquidInstance.start(settings, context);
  }

  @Override
  public List<Resource<SquidInstance>> resources() {
    return SquidResources.all();
  }

  @Override
  public List<StateEntry> state() {
    return List.of(
        StateEntry.decision("federation.txt", StateEntry.Form.LINES).asRequired(),
        cache("disk.conf", UNCHECKED),
        cache(IncludedFiles.COPY, UNCHECKED),
        cache(Blocklists.FOLDER, UNCHECKED).notSaved(),
        cache("connections", UNCHECKED).notSaved(),
        cache("work", UNCHECKED).notSaved());
  }

  @Override
  public List<Object> commands(Terminal cloudy) {
    return List.of(new ProxyCommand(cloudy), new SquidAuthCommand(cloudy));
  }

  @Override
  public List<PortUse> ports(SquidSettings settings) {
    return List.of(
        PortUse.tcp(settings.port(), Audience.USERS, "web proxy", "port"),
        PortUse.tcp(settings.pac().port(), Audience.USERS, "proxy.pac", "pac.port"));
  }

  @Override
  public Optional<ClientNetworks> clientNetworks() {
    return Optional.of(new ClientNetworks("/who/networks", Who.USUAL));
  }
}
