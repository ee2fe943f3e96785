package community.cloudy.services.peerstreamer;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.containers.process.Command;
import community.cloudy.gossip.serf.HostAddress;
import community.cloudy.services.peerstreamer.PeerstreamerSettings.Engine;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.workload.Account;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The programs that channels run, as the settings name them.
 *
 * @param address of the node
 * @param media the node's own folder of files to publish
 */
record Tools(PeerstreamerSettings settings, InetAddress address, Path media) {
  private static final Duration TELLS_WITHIN = Duration.ofSeconds(20);
  private static final Duration SEES_WITHIN = Duration.ofSeconds(10);
  private static final int MOST_SAID = 16 << 10;

  static final String GET_STREAMER =
      "PeerStreamer is not in Debian: build it from"
          + " https://github.com/netCommonsEU/PeerStreamer, or copy it from an old Cloudy, and say"
          + " where it is: services.peerstreamer.program";

  /** Tells whether PeerStreamer carries what is published here, and not the agents. */
  boolean hasStreamer() {
    return settings.engine() == Engine.PEERSTREAMER
        || (settings.engine() == Engine.AUTO && Files.isExecutable(settings.program()));
  }

  /** Returns what is missing to publish and how to get it. */
  Optional<String> missing() {
    return missing(hasStreamer());
  }

  private Optional<String> missing(boolean streamer) {
    if (streamer) {
      return Files.isExecutable(settings.program())
          ? Optional.empty()
          : Optional.of(settings.program() + " was not found. " + GET_STREAMER);
    }
    return hasFfmpeg()
        ? Optional.empty()
        : Optional.of(settings.ffmpeg() + " was not found. Install it: apt install ffmpeg");
  }

  /**
   * Refuses if there is not what carries a channel.
   *
   * @param streamer whether PeerStreamer does
   * @throws ServiceException to say how to get it
   */
  void demand(boolean streamer) {
    missing(streamer)
        .ifPresent(
            what -> {
              throw new ServiceException(Code.MISSING, Message.uncoded(what));
            });
  }

  /** Returns how to look at what nobody has checked: with few rights, and not for long. */
  private Command.Result run(List<String> command, Path folder, Duration atMost)
      throws IOException {
    List<String> whole = new ArrayList<>();
    settings.runUser().ifPresent(user -> whole.addAll(Account.of(user).prefix(List.of())));
    whole.addAll(command);
    Map<String, String> environment = Map.of("PATH", "/usr/bin:/bin", "LANG", "C.UTF-8");
    return Command.run(whole, environment, folder, atMost, MOST_SAID);
  }

  /**
   * Returns how a source is to be converted for browsers.
   *
   * @param folder in which the script of a source with a login lies
   * @throws ServiceException if it cannot be read, or is nothing to look at
   */
  Conversion inspect(Source source, Path folder, int kbit) {
    if (source.scheme() == Source.Scheme.DEVICE) {
      return Conversion.OF_DEVICE;
    } else if (source.scheme() == Source.Scheme.BROWSER) {
      return permitted(Conversion.ofBrowser(source.text().replaceFirst("browser:", "")));
    } else if (source.takesConnection()) {
      return Conversion.OF_ENCODER;
    }
    try {
      Command.Result said = run(new Ffmpeg(settings.ffmpeg()).probe(source), folder, TELLS_WITHIN);
      return permitted(Conversion.of(said.output(), said.errors(), kbit));
    } catch (IOException e) {
      throw new ServiceException(
          Code.UNAVAILABLE, Message.of("source-not-looked-at", source.shown(), e), e);
    }
  }

  private Conversion permitted(Conversion how) {
    if (!how.isNone() && !settings.convert()) {
      throw new ServiceException(
          Code.INVALID, Message.of("browsers-cannot-show", Message.uncoded(how.why())));
    }
    return how;
  }

  /**
   * Refuses a source that may not be read, that nothing here can read, or a film that nobody could
   * watch. What is live may be off now, and is looked at when it begins.
   */
  void check(Channel channel) {
    if (channel.origin().isEmpty()) {
      feeder(channel, Conversion.NONE);
      return;
    }
    Source source = allowed(channel.source().orElseThrow());
    if (source.scheme() == Source.Scheme.FILE || source.scheme() == Source.Scheme.BROWSER) {
      inspect(source, Path.of("/"), channel.kbit());
    }
  }

  /** Tells whether a picture of a segment can be decoded. */
  boolean seesPicture(Path segment) {
    try {
      // By its name alone: the user may look into that folder, and not into those above.
      String name = String.valueOf(segment.getFileName());
      Path folder = segment.resolveSibling("");
      return run(new Ffmpeg(settings.ffmpeg()).picture(name), folder, SEES_WITHIN)
          .output()
          .lines()
          .anyMatch(line -> line.startsWith("0,"));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Puts an MP4 in the place of a recording, and returns it.
   *
   * @throws ServiceException if none can be made; the recording stays
   */
  Path mp4(Path recording) {
    String name = String.valueOf(recording.getFileName()).replaceFirst("\\.ts$", "");
    Path part = recording.resolveSibling("." + name + ".part");
    try {
      try {
        if (Files.getFileStore(recording).getUsableSpace() < Files.size(recording) * 2) {
          throw new IOException("there is not enough disk space to convert the recording");
        }
        SafeFile.write(part, new byte[0], "rw-r--r--");
        if (settings.runUser().isPresent()) {
          Files.setOwner(
              part,
              part.getFileSystem()
                  .getUserPrincipalLookupService()
                  .lookupPrincipalByName(settings.runUser().get()));
        }
        Command.Result said =
            run(
                new Ffmpeg(settings.ffmpeg()).mp4(name + ".ts", "." + name + ".part"),
                recording.resolveSibling(""),
                Duration.ofHours(1));
        if (!said.succeeded() || Files.size(part) == 0) {
          throw new IOException(said.errors().strip());
        }
        SafeFile.sync(part);
        Path film = recording.resolveSibling(name + ".mp4");
        for (int i = 2; Files.exists(film); i++) {
          film = recording.resolveSibling(name + "-" + i + ".mp4");
        }
        Files.move(part, film);
        Files.delete(recording);
        return film;
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      throw new ServiceException(
          Code.FAILED, Message.of("mp4-not-made", recording.getFileName(), e), e);
    }
  }

  boolean hasFfmpeg() {
    return Files.isExecutable(settings.ffmpeg());
  }

  /** Returns the command of a channel's streamer. */
  List<String> streamer(Channel channel) {
    demand(true);
    return settings
        .dialect()
        .of(settings.program())
        .command(settings.program(), networkInterface(), channel.ports(), channel.peer());
  }

  private String networkInterface() {
    if (settings.networkInterface().isPresent()) {
      return settings.networkInterface().get();
    }
    Optional<HostAddress> found = HostNetwork.current().find(address);
    if (found.isPresent()) {
      return found.get().link();
    }
    throw new ServiceException(
        Code.INVALID, Message.of("interface-not-found", address.getHostAddress()));
  }

  /**
   * Returns the command that reads a source for the streamer.
   *
   * @param how it is converted, if ffmpeg does it
   * @throws ServiceException if it may not be read, or nothing here can
   */
  List<String> feeder(Channel channel, Conversion how) {
    Source source = allowed(channel.source().orElseThrow());
    if (hasFfmpeg()) {
      return new Ffmpeg(settings.ffmpeg()).feeder(source, channel.ports(), how, channel.kbit());
    } else if (!Files.isExecutable(settings.vlc())) {
      throw new ServiceException(
          Code.MISSING, Message.of("source-reader-missing", settings.ffmpeg(), settings.vlc()));
    }
    return Vlc.feeder(settings.vlc(), source, channel.ports());
  }

  /** PeerStreamer carries whatever it is given, so what nobody could look at goes as it is. */
  Conversion forStreamer(Source source) {
    boolean isHere =
        source.scheme() == Source.Scheme.FILE || source.scheme() == Source.Scheme.DEVICE;
    if (!isHere || !hasFfmpeg()) {
      return Conversion.NONE;
    }
    try {
      return inspect(allowed(source), Path.of("/"), Integer.MAX_VALUE);
    } catch (ServiceException e) {
      return Conversion.NONE;
    }
  }

  /**
   * Returns a source as it is to be read: of a file, where it really lies.
   *
   * @throws ServiceException if the owner of the node does not let it be published
   */
  Source allowed(Source source) {
    return switch (source.scheme()) {
      case FILE -> new Source("file:" + Publishable.file(source.path(), folders()));
      case DEVICE -> {
        if (!settings.devices().contains(source.path())) {
          throw new ServiceException(
              Code.INVALID, Message.of("device-not-publishable", source.path()));
        }
        Publishable.requireReadable(source.path());
        yield source;
      }
      case SRT, UDP -> source.requireKnownSenders();
      case RTSP, HTTP, HTTPS, RTMP, BROWSER -> source;
    };
  }

  private List<Path> folders() {
    return Stream.concat(Stream.of(media), settings.paths().stream()).toList();
  }
}
