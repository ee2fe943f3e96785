package community.cloudy.services.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.http.AnyIssuer;
import community.cloudy.base.http.HttpConnection;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.services.web.caddy.CaddyConf;
import community.cloudy.services.web.certificates.Pem;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Uses the door as a browser does, and sees whether it has the configuration that it should. */
record Trial(Path conf) {
  private static final ObjectMapper JSON = Mappers.STRICT;
  private static final int MILLIS = 5_000;
  private static final int MAX_ANSWER = 4096;

  /** Returns the ports at which Caddy answers with a configuration. */
  static List<Integer> ports(Path conf) {
    try {
      List<Integer> ports = new ArrayList<>();
      for (JsonNode server : servers(read(conf))) {
        ports.add(address(server.path("listen").path(0).asText()).getPort());
      }
      return ports;
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Returns the same if a Caddy runs with that file, or may be too busy to say so; else none. */
  static List<Integer> portsInUse(Path conf) {
    try {
      JsonNode servers = servers(read(conf));
      boolean runs =
          servers.has("plain")
              && plain(address(servers.at("/plain/listen/0").asText()))
                  .equals(servers.findPath("body").asText());
      return runs ? ports(conf) : List.of();
    } catch (SocketTimeoutException e) {
      return ports(conf);
    } catch (IOException e) {
      return List.of();
    }
  }

  /** The module wrote it: however many sites there are, it is not too large. */
  private static JsonNode read(Path conf) throws IOException {
    return Files.exists(conf) ? JSON.readTree(Files.readAllBytes(conf)) : JSON.createObjectNode();
  }

  private static JsonNode servers(JsonNode json) {
    return json.path("apps").path("http").path("servers");
  }

  Health look() throws IOException {
    JsonNode json = read(conf);
    JsonNode servers = servers(json);
    JsonNode mark = servers.findPath("body");
    List<String> ports = new ArrayList<>();
    for (String kind : List.of("plain", "secure")) {
      if (servers.has(kind)) {
        InetSocketAddress at = address(servers.path(kind).path("listen").path(0).asText());
        String answer = kind.equals("plain") ? plain(at) : secure(at, json);
        if (!answer.equals(mark.asText())) {
          return new Health(
              Health.State.FAILING, Message.of("port-answers-not-with-this-door", at.getPort()));
        }
        ports.add(String.valueOf(at.getPort()));
      }
    }
    return ports.isEmpty()
        ? new Health(Health.State.FAILING, Message.of("no-proxy-configuration-yet"))
        : new Health(Health.State.OK, Message.of("caddy-answers", String.join(" and ", ports)));
  }

  private static InetSocketAddress address(String listen) {
    int colon = listen.lastIndexOf(':');
    String host = listen.substring(0, colon);
    InetAddress address = host.isEmpty() ? InetAddress.getLoopbackAddress() : Hosts.address(host);
    return new InetSocketAddress(address, Integer.parseInt(listen.substring(colon + 1)));
  }

  private static String plain(InetSocketAddress at) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(at, MILLIS);
      return asked(socket);
    }
  }

  private static String secure(InetSocketAddress at, JsonNode json) throws IOException {
    List<X509Certificate> shown = new ArrayList<>();
    for (JsonNode file : json.findPath("load_files")) {
      Path path = Path.of(file.path("certificate").asText());
      shown.add(Pem.certificates(WebFolders.read(path).orElse("")).get(0));
    }
    try (Socket plain = new Socket()) {
      plain.connect(at, MILLIS);
      plain.setSoTimeout(MILLIS);
      // A new context resumes no session, which would show an earlier certificate.
      SSLContext context = AnyIssuer.context();
      String name = GivenCertificate.names(shown.get(0)).get(0).replace("*", "door");
      try (SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket(plain, name, at.getPort(), true)) {
        socket.startHandshake();
        if (!shown.contains(socket.getSession().getPeerCertificates()[0])) {
          throw new IOException("port " + at.getPort() + " shows another certificate");
        }
        return asked(socket);
      }
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java cannot speak TLS", e);
    }
  }

  private static String asked(Socket socket) throws IOException {
    socket.setSoTimeout(MILLIS);
    return HttpConnection.over(socket)
        .get(CaddyConf.MARK, Map.of("Host", "door"))
        .excerpt(MAX_ANSWER);
  }
}
