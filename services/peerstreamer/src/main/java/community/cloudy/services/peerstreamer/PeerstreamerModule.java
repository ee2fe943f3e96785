package community.cloudy.services.peerstreamer;

import static community.cloudy.base.state.StateEntry.Form.JSON;
import static community.cloudy.base.state.StateEntry.Form.UNCHECKED;
import static community.cloudy.base.state.StateEntry.cache;
import static community.cloudy.base.state.StateEntry.data;
import static community.cloudy.base.state.StateEntry.decision;

import community.cloudy.base.state.StateEntry;
import community.cloudy.services.peerstreamer.cli.VideoCommand;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.PathUse;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.PortUse.Audience;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.peer.PeerRoute;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Carries live video from one member to all, in segments or by PeerStreamer. */
public final class PeerstreamerModule implements ServiceModule<PeerstreamerSettings, Peerstreamer> {
  @Override
  public Descriptor descriptor() {
    return new Descriptor(
        "peerstreamer",
        Map.of("en", "Live video", "ca", "Vídeo en directe", "es", "Vídeo en directo"),
        Map.of(
            "en", "Streams live video to the community; viewers' nodes relay it to others.",
            "ca", "Porta vídeo en directe d'un membre a tots; qui el mira el fa córrer.",
            "es", "Lleva vídeo en directo de un miembro a todos; quien lo ve lo pasa a otros."),
        Set.of(RunMode.PROCESS, RunMode.EXTERNAL),
        Set.of(Listing.TYPE, Listing.SEGMENTS));
  }

  @Override
  public String name() {
    return "video";
  }

  @Override
  public Class<PeerstreamerSettings> settings() {
    return PeerstreamerSettings.class;
  }

  @Override
  public Peerstreamer start(PeerstreamerSettings settings, ModuleContext context) {
    return new Peerstreamer(settings, context);
  }

  @Override
  public List<Resource<Peerstreamer>> resources() {
    return Resources.all();
  }

  @Override
  public List<StateEntry> state() {
    return List.of(
        decision("channels.json", JSON),
        decision("links", UNCHECKED),
        data("media"),
        data("recordings"),
        cache("channels", UNCHECKED).notSaved());
  }

  @Override
  public List<Object> commands(Terminal cloudy) {
    return List.of(new VideoCommand(cloudy));
  }

  @Override
  public List<PathUse> paths(PeerstreamerSettings settings) {
    return Stream.concat(
            settings.paths().stream().map(it -> new PathUse(it, false, "paths")),
            settings.devices().stream().map(it -> new PathUse(it, false, "devices")))
        .toList();
  }

  @Override
  public List<PortUse> ports(PeerstreamerSettings settings) {
    return List.of(
        PortUse.tcp(settings.port(), Audience.OPTIONAL, "links to films", "port"),
        PortUse.udp(
                settings.p2pPorts().first(), Audience.NODES, "PeerStreamer channels", "p2p_ports")
            .upTo(settings.p2pPorts().last()));
  }

  @Override
  public List<PeerRoute<Peerstreamer>> peerRoutes() {
    return List.of(
        PeerRoute.forMembers(
            "/", (video, caller, exchange) -> video.mesh().answer(caller, exchange)));
  }
}
