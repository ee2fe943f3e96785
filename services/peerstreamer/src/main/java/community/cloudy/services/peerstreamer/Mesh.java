package community.cloudy.services.peerstreamer;

import community.cloudy.base.Message;
import community.cloudy.services.peerstreamer.Channel.Kind;
import community.cloudy.services.peerstreamer.segments.Door;
import community.cloudy.services.peerstreamer.segments.Neighbour;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The channels that nodes hand on to each other in segments, and the door where others get them
 * here, which opens with the first.
 */
final class Mesh implements AutoCloseable {
  private final ModuleContext context;
  private final Supplier<Tools> tools;
  private final Listing listing;
  private final FilmLinks films;
  private volatile Optional<Door> door = Optional.empty();

  /** Makes one without channels; {@code tools} as the settings have them now. */
  Mesh(ModuleContext context, Supplier<Tools> tools, Listing listing, FilmLinks films) {
    this.films = films;
    this.context = context;
    this.tools = tools;
    this.listing = listing;
  }

  /** Returns what carries a channel; {@code folder} is its own. */
  Run run(Channel channel, Path folder) {
    Carried.Work work =
        channel.kind() == Kind.SOURCE
            ? new Sending(channel, folder, context, tools, this::door)
            : new Watching(channel, folder, context, tools, listing, this::door);
    return new Carried(channel, folder, context, work);
  }

  /** Returns the door, which is open from now on. */
  synchronized Door door() {
    if (door.isEmpty()) {
      PeerstreamerSettings settings = tools.get().settings();
      try {
        door =
            Optional.of(
                new Door(
                    new Neighbour(context.node(), settings.port()),
                    settings.copies(),
                    settings.maxChannels(),
                    context.clock()));
        door.get().films(films);
      } catch (IOException e) {
        throw new ServiceException(
            Code.UNAVAILABLE, Message.of("port-for-films-not-opened", settings.port(), e), e);
      }
    }
    return door.get();
  }

  void answer(Peer caller, Exchange exchange) throws IOException {
    Optional<Door> open = door;
    if (open.isPresent()) {
      open.get().answer(caller.name(), exchange);
    } else {
      exchange.answer(404);
    }
  }

  /** Returns how many bytes other nodes have got here. */
  synchronized long sent() {
    return door.map(Door::sent).orElse(0L);
  }

  @Override
  public synchronized void close() {
    door.ifPresent(Door::close);
    door = Optional.empty();
  }
}
