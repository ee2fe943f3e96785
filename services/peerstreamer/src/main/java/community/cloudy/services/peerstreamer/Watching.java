package community.cloudy.services.peerstreamer;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.peerstreamer.Channel.Origin;
import community.cloudy.services.peerstreamer.segments.Door;
import community.cloudy.services.peerstreamer.segments.Neighbour;
import community.cloudy.services.peerstreamer.segments.Route;
import community.cloudy.services.peerstreamer.segments.Shelf;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.render.Rights;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A channel that comes from other nodes in segments, and goes on to others from here. */
final class Watching implements Carried.Work {
  private static final Logger log = LoggerFactory.getLogger(Watching.class);
  private static final Duration AGAIN = Duration.ofMillis(500);

  private final Channel channel;
  private final Origin origin;
  private final Path folder;
  private final ModuleContext context;
  private final Supplier<Tools> tools;
  private final Listing listing;
  private final Supplier<Door> door;
  private final Shelf shelf;
  private volatile Optional<Route> route = Optional.empty();

  /**
   * Prepares it.
   *
   * @param folder its own
   * @param tools as the settings have them now
   * @param door at which others get it
   */
  Watching(
      Channel channel,
      Path folder,
      ModuleContext context,
      Supplier<Tools> tools,
      Listing listing,
      Supplier<Door> door) {
    this.channel = channel;
    this.folder = folder;
    this.context = context;
    this.tools = tools;
    this.listing = listing;
    this.door = door;
    origin = channel.origin().orElseThrow();
    shelf = new Shelf(folder, tools.get().settings().keep(), context.clock());
  }

  @Override
  public void carry(Carried life) {
    Service service = listing.source(origin);
    NodeKey key = service.key().orElseThrow();
    Neighbour source = new Neighbour(origin.node(), service.offer().endpoints().get(0).port());
    try {
      SafeFile.createFolder(folder);
      new Rights(tools.get().settings().runUser()).owned(folder);
      if (shelf.newest() == 0) {
        new Hls(folder).clear();
      }
    } catch (IOException e) {
      throw lost(e);
    }
    Door own = door.get();
    Door.Offer offer = own.offer(origin.place(), shelf);
    try (Route from =
        new Route(
            origin.place(), source, key, own.self(), context.catalogue(), Peers.of(context))) {
      route = Optional.of(from);
      carry(life, from, offer);
    } catch (IOException e) {
      log.debug("A connection did not close channel={}", channel.id(), e);
    } finally {
      own.withdraw(origin.place());
    }
  }

  private ServiceException lost(IOException e) {
    return new ServiceException(Code.FAILED, Message.of("video-not-saved", folder, e), e);
  }

  private void carry(Carried life, Route from, Door.Offer offer) {
    Progress progress = new Progress(channel, shelf, tools.get(), context.clock().instant());
    while (!life.isOver()) {
      Message detail;
      try {
        Optional<Route.Checked> next = from.next(shelf.newest());
        offer.cameBy(from.via());
        next.ifPresent(this::keep);
        detail = Message.of("channel-relayed", from.from().orElse("nobody"), offer.copies());
      } catch (IOException e) {
        detail = Message.from(e);
        life.rest(AGAIN);
      }
      progress.look(life, detail, context.clock().instant());
    }
  }

  private void keep(Route.Checked piece) {
    try {
      shelf.put(piece.segment(), piece.content(), Ffmpeg.PLAYLIST);
    } catch (IOException e) {
      throw lost(e);
    }
  }

  @Override
  public void hurry() {
    try {
      if (route.isPresent()) {
        route.get().close();
      }
    } catch (IOException e) {
      log.debug("A connection did not close channel={}", channel.id(), e);
    }
  }

  @Override
  public List<String> log(int lines) {
    return List.of();
  }

  @Override
  public Hls hls() {
    return new Hls(folder);
  }
}
