package community.cloudy.services.images;

import static community.cloudy.base.state.StateEntry.Form.JSON;
import static community.cloudy.base.state.StateEntry.Form.UNCHECKED;
import static community.cloudy.base.state.StateEntry.cache;

import community.cloudy.base.state.StateEntry;
import community.cloudy.services.images.cli.SharedCommand;
import community.cloudy.services.images.fetch.Neighbours;
import community.cloudy.services.images.settings.ImagesSettings;
import community.cloudy.services.spi.Access;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.ModuleContext;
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
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Images and packages that the community fetches from outside only once. */
public final class ImagesModule implements ServiceModule<ImagesSettings, Images> {
  @Override
  public Descriptor descriptor() {
    return new Descriptor(
        "images",
        Map.of("en", "Registry mirror", "ca", "Mirall d’imatges", "es", "Espejo de imágenes"),
        Map.of(
            "en", "Pulls images from the nearest node, or once from the Internet.",
            "ca",
                "Obté les aplicacions del node més proper que les té; el que ningú no té es baixa"
                    + " un cop.",
            "es",
                "Obtiene las aplicaciones del nodo más cercano que las tiene; lo que nadie tiene se"
                    + " baja una vez."),
        Set.of(RunMode.PROCESS),
        Set.of(Neighbours.TYPE, Packages.TYPE));
  }

  @Override
  public String name() {
    return "mirror";
  }

  @Override
  public Class<ImagesSettings> settings() {
    return ImagesSettings.class;
  }

  @Override
  public Images start(ImagesSettings settings, ModuleContext context) {
    return Images.start(settings, context);
  }

  @Override
  public List<Resource<Images>> resources() {
    return List.of(
        Resource.<Images>get(
                Access.VIEWER,
                "/shared",
                "Tells what was shared with whom, by month.",
                (images, call) -> Resource.Answer.json(Shared.of(images)))
            .answering(Shared.class));
  }

  @Override
  public List<StateEntry> state() {
    return List.of(
        cache("shared.json", JSON),
        cache("tags.json", JSON),
        cache("whole", UNCHECKED).notSaved(),
        cache("parts", UNCHECKED).notSaved());
  }

  @Override
  public List<Object> commands(Terminal cloudy) {
    return List.of(
        new CommandLine(new SharedCommand(cloudy)).setCommandName(name()),
        new CommandLine(CommandSpec.create().name("images"))
            .addSubcommand(new SharedCommand(cloudy)));
  }

  @Override
  public List<PortUse> ports(ImagesSettings settings) {
    return List.of(
        PortUse.tcp(settings.port(), Audience.OPTIONAL, "books for this node's apps", "port"));
  }

  @Override
  public List<PeerRoute<Images>> peerRoutes() {
    return List.of(PeerRoute.forMembers("/", Images::answer));
  }
}
