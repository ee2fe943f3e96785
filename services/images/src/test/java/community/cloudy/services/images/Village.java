package community.cloudy.services.images;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.Service.Trust;
import community.cloudy.services.images.settings.ImagesSettings;
import community.cloudy.services.images.store.Digest;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.TestCatalogue;
import community.cloudy.services.spi.TestContext;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.settings.Settings;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Some nodes that know each other, and the registry that they have outside. */
final class Village implements AutoCloseable {
  static final String REPOSITORY = "garden/site";

  private final Path folder;
  private final Shelf shelf = new Shelf();
  private final List<Node> nodes = new ArrayList<>();

  Village(Path folder) throws IOException {
    this.folder = folder;
  }

  /** A node with the module. */
  record Node(
      String name,
      TestContext context,
      Images images,
      int port,
      int enginePort,
      Listener peerPort) {
    /** Gets a content as the engine does. */
    String get(Shelf shelf, Digest digest) throws IOException {
      HttpURLConnection answer = ask(enginePort, path(shelf, "blobs", digest.text()));
      if (answer.getResponseCode() != 200) {
        throw new IOException(
            new String(answer.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
      }
      return new String(answer.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    long taken() {
      return images.ledger().now().taken().values().stream().mapToLong(Long::longValue).sum();
    }
  }

  static String path(Shelf shelf, String kind, String name) {
    return "/v2/%s/%s/%s/%s".formatted(shelf.host().replace(':', '_'), REPOSITORY, kind, name);
  }

  static HttpURLConnection ask(int port, String path) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return (HttpURLConnection) uri.toURL().openConnection();
  }

  Shelf shelf() {
    return shelf;
  }

  Node add(String name) throws IOException {
    return add(name, JsonNodeFactory.instance.objectNode());
  }

  Node add(String name, ObjectNode settings) throws IOException {
    TestCatalogue catalogue = new TestCatalogue();
    TestContext context =
        new TestContext(name, "images", folder.resolve(name), RunMode.PROCESS, catalogue);
    int port = Ports.free();
    int enginePort = Ports.free();
    settings.put("port", port).put("engine_port", enginePort);
    settings.putArray("registries").add("http://" + shelf.host());
    settings.putArray("libraries").add("http://" + shelf.host());
    Images images = Images.start(Settings.bind(ImagesSettings.class, settings), context);
    Peer caller = new Peer("neighbour", context.key());
    Listener peerPort = Listener.at(loopback(0), 32, exchange -> images.answer(caller, exchange));
    Node node = new Node(name, context, images, port, enginePort, peerPort);
    nodes.add(node);
    for (Node other : nodes) {
      catalogue.peers().put(other.name, loopback(other.peerPort.port()));
      other.context.catalogue().peers().put(name, loopback(peerPort.port()));
    }
    nodes.forEach(
        one -> one.context.catalogue().set(nodes.stream().map(n -> seen(n, one)).toList()));
    return node;
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** Adds a node of which only the port is there. */
  void addStranger(String name, int port) {
    for (Node node : nodes) {
      List<Service> services = new ArrayList<>(node.context.catalogue().services());
      services.add(0, service(name, Trust.PINNED));
      node.context.catalogue().peers().put(name, loopback(port));
      node.context.catalogue().set(services);
    }
  }

  private static Service seen(Node node, Node by) {
    return service(node.name, node.equals(by) ? Trust.OWN : Trust.PINNED);
  }

  private static Service service(String node, Trust trust) {
    Offer offer =
        new Offer(
            "images",
            "images",
            "",
            List.of(Peers.ENDPOINT),
            new TreeMap<>(),
            new Health(Health.State.OK, "answers"));
    return new Service(
        node, Optional.empty(), "images", offer, Duration.ZERO, 1, trust, false, false, List.of());
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.images.close());
    nodes.forEach(node -> node.peerPort.close());
    nodes.forEach(node -> node.context.close());
    shelf.close();
  }
}
