package community.cloudy.services.peerstreamer;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.http.FormFields;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.settings.Settings;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The module at work on a node of a test, with port ranges of its own. */
final class Node implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final PeerstreamerModule MODULE = new PeerstreamerModule();

  final PeerstreamerSettings settings;
  private final String name;
  private final Path folder;
  private final RunMode mode;
  private final TestCatalogue catalogue;
  private TestContext context;
  private volatile Peerstreamer peerstreamer;
  private final Listener peerPort;

  Node(String name, int ports, Path folder, RunMode mode, TestCatalogue catalogue, String settings)
      throws IOException {
    this.name = name;
    this.folder = Files.createDirectories(folder);
    this.mode = mode;
    this.catalogue = catalogue;
    String ranges =
        "\"p2p_ports\": \"%d-%d\", \"local_ports\": \"%d-%d\""
            .formatted(ports, ports + 9, ports + 10, ports + 99);
    this.settings = bound("{" + ranges + settings.replace('\'', '"') + "}");
    begin();
    peerPort =
        Listener.at(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16, this::answerPeer);
    catalogue.peers().put(name, peerPort.places().get(0));
  }

  /** Without TLS, the caller is who it says. */
  private void answerPeer(Exchange exchange) throws IOException {
    String caller =
        FormFields.read(exchange.query()).getOrDefault("by", "").replaceFirst(".*?:", "");
    peerstreamer.mesh().answer(new Peer(caller, context.key()), exchange);
  }

  static PeerstreamerSettings bound(String json) throws IOException {
    return Settings.bind(PeerstreamerSettings.class, JSON.readTree(json));
  }

  TestContext context() {
    return context;
  }

  private void begin() {
    catalogue.address(name, InetAddress.getLoopbackAddress());
    context = new TestContext(name, "peerstreamer", folder, mode, catalogue);
    peerstreamer = MODULE.start(settings, context);
  }

  /** Lets go of the channels, and begins again, as the next agent would. */
  void restartAgent() {
    peerstreamer.close();
    begin();
  }

  Peerstreamer peerstreamer() {
    return peerstreamer;
  }

  Path media() {
    return folder.resolve("media");
  }

  Path channel(String id) {
    return folder.resolve("channels").resolve(id);
  }

  private Resource.Answer answer(
      String method, String template, Map<String, String> at, String body) throws IOException {
    Resource<Peerstreamer> resource =
        MODULE.resources().stream()
            .filter(one -> one.method().equals(method) && one.path().equals(template))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no resource " + template));
    Resource.Call call =
        new Resource.Call(at, Map.of(), JSON.readTree(body.replace('\'', '"')), "a test");
    return resource.endpoint().answer(peerstreamer, call);
  }

  JsonNode post(String path, String body) throws IOException {
    return JSON.readTree(answer("POST", path, Map.of(), body).content());
  }

  /** Sends a piece of what a browser records. */
  void film(String channel, long recording, int piece, byte[] content) throws IOException {
    answer(
        "PUT",
        "/channels/{channel}/camera/{recording}/{piece}",
        Map.of("channel", channel, "recording", "" + recording, "piece", "" + piece),
        "{'content': '%s'}".formatted(Base64.getEncoder().encodeToString(content)));
  }

  String link(String film) throws IOException {
    return JSON.readTree(answer("POST", "/films/{film}/link", Map.of("film", film), "{}").content())
        .path("link")
        .asText();
  }

  JsonNode list() throws IOException {
    return JSON.readTree(answer("GET", "/channels", Map.of(), "{}").content());
  }

  JsonNode get(String channel) throws IOException {
    return JSON.readTree(
        answer("GET", "/channels/{channel}", Map.of("channel", channel), "{}").content());
  }

  Resource.Answer hls(String channel, String file) throws IOException {
    return answer(
        "GET", "/channels/{channel}/hls/{file}", Map.of("channel", channel, "file", file), "{}");
  }

  JsonNode films() throws IOException {
    return JSON.readTree(answer("GET", "/films", Map.of(), "{}").content()).path("films");
  }

  void record(String channel) throws IOException {
    answer("POST", "/channels/{channel}/recording", Map.of("channel", channel), "{}");
  }

  /** Returns the name of the film. */
  String endRecording(String channel) throws IOException {
    Resource.Answer answer =
        answer("DELETE", "/channels/{channel}/recording", Map.of("channel", channel), "{}");
    return JSON.readTree(answer.content()).path("film").asText();
  }

  void delete(String channel) throws IOException {
    answer("DELETE", "/channels/{channel}", Map.of("channel", channel), "{}");
  }

  void awaitState(String channel, String state) {
    await(name + ": " + channel + " is " + state)
        .atMost(Duration.ofMinutes(1))
        .until(() -> get(channel).path("state").asText().equals(state));
  }

  /** Returns the number of the process of a program of a channel, such as {@code peer-cam}. */
  long pid(String program) throws IOException {
    String line = Files.readString(folder.resolve("run").resolve(program + ".run"));
    return Long.parseLong(line.split(" ", 2)[0]);
  }

  /** Ends a program as a crash would. */
  void kill(String program) throws IOException {
    ProcessHandle.of(pid(program)).orElseThrow().destroyForcibly();
  }

  /** Returns what the community hears of it. */
  List<Service> announced() {
    return peerstreamer.status().services().stream().map(this::service).toList();
  }

  private Service service(ServiceSpec spec) {
    Offer offer = spec.offer();
    List<ServiceEndpoint> endpoints =
        offer.endpoints().stream().map(endpoint -> endpoint.at("127.0.0.1")).toList();
    return new Service(
        name,
        Optional.of(context.key()),
        spec.id(),
        new Offer(
            offer.type(),
            offer.name(),
            offer.description(),
            endpoints,
            offer.attributes(),
            new Health(Health.State.OK, "fine")),
        Duration.ZERO,
        1,
        Service.Trust.PINNED,
        false,
        false,
        List.of());
  }

  @Override
  public void close() {
    peerstreamer.stop();
    peerPort.close();
    context.close();
  }
}
