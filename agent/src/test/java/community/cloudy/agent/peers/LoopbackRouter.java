package community.cloudy.agent.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;

/** A UPnP router for the real client. It grants permanent leases only, and none below port 1024. */
final class LoopbackRouter implements AutoCloseable {
  static final String OUTER = "10.138.0.11";
  private static final String SERVICE = "urn:schemas-upnp-org:service:WANIPConnection:1";

  /** From "TCP 7946" to "192.168.1.50:7946". */
  final Map<String, String> table = new ConcurrentSkipListMap<>();

  /** Whether it lists its table, and lets anybody overwrite it; else it reports conflicts. */
  volatile boolean lists = true;

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  LoopbackRouter() throws IOException {
    server.createContext(
        "/",
        it ->
            send(
                it,
                200,
                "<root><device><serviceList><service><serviceType>"
                    + SERVICE
                    + "</serviceType><controlURL>/control</controlURL></service></serviceList></device></root>"));
    server.createContext("/control", this::control);
    server.start();
  }

  /** Runs the client, except where it would leave loopback. */
  String run(List<String> command) {
    if (command.contains("-P")) {
      return " desc: http://127.0.0.1:" + server.getAddress().getPort() + "/root.xml";
    }
    return command.contains("-u") ? RouterMapping.run(command) : "";
  }

  private void control(HttpExchange call) throws IOException {
    Map<String, String> asked = new HashMap<>();
    Pattern.compile("<New(\\w+)>([^<]*)")
        .matcher(new String(call.getRequestBody().readAllBytes(), UTF_8))
        .results()
        .forEach(it -> asked.put(it.group(1), it.group(2)));
    String key = asked.get("Protocol") + " " + asked.get("ExternalPort");
    String action =
        Objects.toString(call.getRequestHeaders().getFirst("SOAPAction")).replaceAll(".*#|\"", "");
    String answer =
        switch (action) {
          case "AddPortMapping" -> add(key, asked);
          case "DeletePortMapping" -> table.remove(key) == null ? error(714) : "";
          case "GetSpecificPortMappingEntry" -> table.containsKey(key) ? entry(key) : error(714);
          case "GetGenericPortMappingEntry" ->
              table.keySet().stream()
                  .filter(any -> lists)
                  .skip(Long.parseLong(asked.getOrDefault("PortMappingIndex", "0")))
                  .findFirst()
                  .map(this::entry)
                  .orElse(error(713));
          default -> "<NewExternalIPAddress>" + OUTER + "</NewExternalIPAddress>";
        };
    send(call, answer.contains("errorCode") ? 500 : 200, "<Envelope>" + answer + "</Envelope>");
  }

  private String add(String key, Map<String, String> asked) {
    String target = asked.get("InternalClient") + ":" + asked.get("InternalPort");
    if (!"0".equals(asked.get("LeaseDuration"))) {
      return error(725);
    }
    if (Integer.parseInt(key.substring(4)) < 1024) {
      return error(606);
    }
    if (!lists && !table.getOrDefault(key, target).equals(target)) {
      return error(718);
    }
    table.put(key, target);
    return "";
  }

  private String entry(String key) {
    return (key + " " + table.get(key))
        .replaceAll(
            "(.*) (.*) (.*):(.*)",
            "<NewProtocol>$1</NewProtocol><NewExternalPort>$2</NewExternalPort>"
                + "<NewInternalClient>$3</NewInternalClient><NewInternalPort>$4</NewInternalPort>");
  }

  private static String error(int code) {
    return "<errorCode>" + code + "</errorCode>";
  }

  private static void send(HttpExchange call, int status, String text) throws IOException {
    try (call) {
      call.sendResponseHeaders(status, text.length());
      call.getResponseBody().write(text.getBytes(UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
