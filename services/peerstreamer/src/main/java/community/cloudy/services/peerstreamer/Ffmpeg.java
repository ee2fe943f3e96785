package community.cloudy.services.peerstreamer;

import community.cloudy.services.peerstreamer.Channel.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands of ffmpeg, 4.2 or newer. Each names the protocols and formats that it may open: a
 * playlist or a script that lies where a film is expected must not open files of the node.
 *
 * @param program where it is
 */
record Ffmpeg(Path program) {
  /** Holds the URL of a source that has a login, which everybody could read on a command line. */
  static final String SCRIPT = "source.ffconcat";

  static final String PLAYLIST = "index.m3u8";

  private static final String FILMS =
      "mpegts,mpeg,mov,matroska,avi,flv,asf,ogg,mp3,aac,wav,h264,hevc,mpegvideo";

  /** Seven packets of a transport stream, the most that one datagram of an Ethernet holds. */
  private static final String PACKET = "?pkt_size=1316";

  private List<String> begin(boolean silent) {
    return new ArrayList<>(
        List.of(
            program.toString(),
            "-hide_banner",
            "-nostdin",
            "-nostats",
            "-loglevel",
            // An error would be logged with the URL.
            silent ? "quiet" : "error"));
  }

  /**
   * Returns what sends a source to the streamer and to the meter.
   *
   * @param how it is converted
   * @param kbit that it may have then
   */
  List<String> feeder(Source source, Ports ports, Conversion how, int kbit) {
    List<String> command = begin(source.isSecret());
    command.addAll(pace(source, how));
    command.addAll(input(source));
    for (int port : new int[] {ports.input(), ports.meter()}) {
      command.addAll(skip(source));
      command.addAll(List.of("-map", "0:v?", "-map", "0:a?"));
      command.addAll(how.codecs(kbit));
      command.addAll(List.of("-f", "mpegts", "udp://127.0.0.1:" + port + PACKET));
    }
    return command;
  }

  /** As fast as it is watched; a film begins again and again. */
  private static List<String> pace(Source source, Conversion how) {
    return switch (source.scheme()) {
      case FILE -> List.of("-re", "-stream_loop", "-1");
      // Without timestamps, ffmpeg would assume 25 pictures a second.
      case HTTP, HTTPS ->
          how.untimed() ? List.of("-use_wallclock_as_timestamps", "1") : List.of("-re");
      case DEVICE, RTSP, RTMP, SRT, UDP, BROWSER -> List.of();
    };
  }

  /** With B-frames, RTSP's first picture has no timestamp, and writing it would end ffmpeg. */
  private static List<String> skip(Source source) {
    return source.scheme() == Source.Scheme.RTSP ? List.of("-ss", "0.1") : List.of();
  }

  /** Returns what opens a source, for ffprobe too. */
  private static List<String> input(Source source) {
    if (source.isSecret()) {
      return hidden(source);
    }
    return switch (source.scheme()) {
      case FILE ->
          List.of(
              "-protocol_whitelist",
              "file",
              "-format_whitelist",
              FILMS,
              "-i",
              "file:" + source.path());
      case DEVICE -> List.of("-f", "v4l2", "-i", source.path().toString());
      case RTSP ->
          List.of("-protocol_whitelist", protocols(source), "-f", "rtsp", "-i", source.text());
      case HTTP, HTTPS ->
          List.of(
              "-protocol_whitelist",
              protocols(source),
              "-format_whitelist",
              FILMS + ",hls,mpjpeg",
              "-i",
              source.text());
      case RTMP ->
          List.of("-protocol_whitelist", protocols(source), "-f", "flv", "-i", source.text());
      case SRT, UDP ->
          List.of("-protocol_whitelist", protocols(source), "-f", "mpegts", "-i", source.url());
      case BROWSER -> throw new IllegalArgumentException("a browser's pieces come by a port");
    };
  }

  /** The script is a file, so what it names must be no playlist: that could name files, too. */
  private static List<String> hidden(Source source) {
    List<String> input = new ArrayList<>();
    input.addAll(List.of("-protocol_whitelist", "file," + protocols(source)));
    input.addAll(List.of("-format_whitelist", "concat,rtsp,sdp,mpjpeg," + FILMS));
    input.addAll(List.of("-f", "concat", "-safe", "0", "-i", SCRIPT));
    return input;
  }

  /** Returns what {@link #SCRIPT} must hold; the source has no apostrophe. */
  static String script(Source source) {
    return "ffconcat version 1.0\nfile '" + source.url() + "'\n";
  }

  private static String protocols(Source source) {
    return switch (source.scheme()) {
      case RTSP -> "rtsp,rtp,rtcp,udp,tcp";
      case HTTP, HTTPS -> "http,https,httpproxy,tls,tcp,crypto";
      case RTMP -> "rtmp,tcp";
      case SRT -> "srt";
      default -> "udp";
    };
  }

  /** Returns what makes HLS, in the folder it runs in, of what comes to the port. */
  List<String> hls(Ports ports) {
    List<String> command = begin(false);
    command.addAll(
        List.of(
            "-protocol_whitelist",
            "udp",
            "-f",
            "mpegts",
            "-i",
            "udp://127.0.0.1:" + ports.hls() + "?localaddr=127.0.0.1&overrun_nonfatal=1"));
    command.addAll(List.of("-map", "0:v?", "-map", "0:a?", "-c", "copy"));
    command.addAll(playlist(6));
    return command;
  }

  /**
   * Returns what makes HLS of a source, in the folder it runs in.
   *
   * @param how it is converted
   * @param kbit that it may have
   * @param kept how many segments are kept
   */
  List<String> segments(Source source, Conversion how, int kbit, int kept) {
    List<String> command = begin(source.isSecret());
    command.addAll(pace(source, how));
    command.addAll(input(source));
    command.addAll(skip(source));
    return cut(command, how, kbit, kept);
  }

  /** Returns the same for what a browser records, which comes at a port of loopback. */
  List<String> segments(int port, Conversion how, int kbit, int kept) {
    List<String> command = begin(false);
    command.addAll(List.of("-protocol_whitelist", "tcp", "-format_whitelist", "matroska,mov"));
    command.addAll(List.of("-i", "tcp://127.0.0.1:" + port));
    if (how.picture()) {
      // It names no rate, and ffmpeg would take its milliseconds for one.
      command.addAll(List.of("-r", "25"));
    }
    return cut(command, how, kbit, kept);
  }

  /** Returns the same for an RTMP encoder that the proxy admits. */
  List<String> segments(RtmpProxy proxy, Conversion how, int kbit, int kept) {
    // A warning would name the stream key, and only errors are logged.
    List<String> command = begin(false);
    command.addAll(List.of("-protocol_whitelist", "rtmp,tcp", "-f", "flv"));
    // It takes one connection, so a silent one must end, after these microseconds.
    command.addAll(List.of("-listen", "1", "-rw_timeout", "10000000"));
    command.addAll(List.of("-i", "rtmp://127.0.0.1:" + proxy.ffmpegPort() + "/live"));
    return cut(command, how, kbit, kept);
  }

  private static List<String> cut(List<String> command, Conversion how, int kbit, int kept) {
    // The first picture that is none of a cover, and the first sound.
    command.addAll(List.of("-map", "0:V:0", "-map", "0:a:0?"));
    if (how.equals(Conversion.OF_ENCODER)) {
      // This filter refuses other codecs, which would be copied although browsers cannot show them.
      command.addAll(List.of("-bsf:v", "h264_mp4toannexb"));
    }
    command.addAll(how.codecs(kbit));
    command.addAll(playlist(kept));
    return command;
  }

  /** Returns what tells by JSON of which streams a source is made. */
  List<String> probe(Source source) {
    List<String> command = new ArrayList<>(List.of(program.resolveSibling("ffprobe").toString()));
    command.addAll(List.of("-hide_banner", "-loglevel", source.isSecret() ? "quiet" : "error"));
    command.addAll(List.of("-show_entries", Conversion.ENTRIES, "-of", "json"));
    command.addAll(input(source));
    return command;
  }

  /**
   * Returns what decodes a picture of a segment, and prints a line that begins with 0 for it; a
   * sound, where there are no pictures.
   */
  List<String> picture(String segment) {
    List<String> command = begin(false);
    command.addAll(List.of("-protocol_whitelist", "file", "-f", "mpegts", "-i", "file:" + segment));
    // No limit on the sound: ffmpeg 7 ends at the first limit that it reaches, before any picture.
    command.addAll(List.of("-map", "0:v?", "-map", "0:a?", "-frames:v", "1"));
    command.addAll(List.of("-f", "framemd5", "-"));
    return command;
  }

  /**
   * Returns what writes a recording as an MP4 that plays while it comes, in the folder it runs in.
   */
  List<String> mp4(String recording, String film) {
    List<String> command = begin(false);
    command.addAll(
        List.of("-protocol_whitelist", "file", "-f", "mpegts", "-i", "file:" + recording));
    command.addAll(
        List.of(
            "-map",
            "0:v?",
            "-map",
            "0:a?",
            "-c",
            "copy",
            "-movflags",
            "+faststart",
            "-f",
            "mp4",
            "-y",
            "file:" + film));
    return command;
  }

  private static List<String> playlist(int kept) {
    List<String> command = new ArrayList<>(List.of("-f", "hls"));
    command.addAll(List.of("-hls_time", "2", "-hls_list_size", String.valueOf(kept)));
    command.addAll(List.of("-hls_flags", "delete_segments+omit_endlist+temp_file+discont_start"));
    // Numbers that no former run has used: players keep what they have.
    command.addAll(List.of("-hls_start_number_source", "epoch"));
    command.addAll(List.of("-hls_segment_filename", "%d.ts", PLAYLIST));
    return command;
  }
}
