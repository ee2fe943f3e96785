package community.cloudy.services.peerstreamer;

import static java.nio.charset.StandardCharsets.UTF_8;

import community.cloudy.gossip.serf.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Imitates a camera with a login: it answers RTSP itself, and has ffmpeg send a film by RTP. */
final class RtspCamera implements AutoCloseable {
  private static final String LOGIN = "admin:p@ss#1";
  private static final String SDP = "v=0\r\nm=video 0 RTP/AVP 96\r\na=rtpmap:96 H264/90000\r\n";

  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final List<Process> senders = new CopyOnWriteArrayList<>();
  private final Path film;

  RtspCamera(Path film) throws IOException {
    this.film = film;
    DaemonThreads.start("camera", this::serve);
  }

  String url() {
    return "rtsp://%s@127.0.0.1:%d/live".formatted(LOGIN, server.getLocalPort());
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        BufferedReader in =
            new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        for (String request = read(in); !request.isEmpty(); request = read(in)) {
          client.getOutputStream().write(answer(request).getBytes(UTF_8));
        }
      } catch (IOException | UncheckedIOException e) {
        // The client has left, or the camera is closed.
      }
      senders.forEach(Process::destroyForcibly);
    }
  }

  private static String read(BufferedReader in) {
    return in.lines().takeWhile(line -> !line.isEmpty()).collect(Collectors.joining(" "));
  }

  private String answer(String request) throws IOException {
    String sequence = request.replaceFirst(".*(CSeq: [0-9]+).*", "\r\n$1\r\n");
    String ok = "RTSP/1.0 200 OK" + sequence;
    if (!request.contains(Base64.getEncoder().encodeToString(LOGIN.getBytes(UTF_8)))) {
      return "RTSP/1.0 401 Unauthorized" + sequence + "WWW-Authenticate: Basic realm=\"a\"\r\n\r\n";
    } else if (request.startsWith("DESCRIBE")) {
      return ok + "Content-Length: " + SDP.length() + "\r\n\r\n" + SDP;
    } else if (request.startsWith("SETUP")) {
      String port = request.replaceFirst(".*client_port=([0-9]+).*", "$1");
      senders.add(
          SegmentsIT.encode(film, "-an -bsf:v h264_mp4toannexb -f rtp rtp://127.0.0.1:" + port));
      return ok + "Session: 1\r\nTransport: RTP/AVP;unicast;client_port=" + port + "\r\n\r\n";
    }
    return ok + "\r\n";
  }

  @Override
  public void close() throws IOException {
    server.close();
    senders.forEach(Process::destroyForcibly);
  }
}
