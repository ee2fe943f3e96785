package community.cloudy.services.web;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.web.certificates.NodeChain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of a certificate from the admin to a node: it lies at the admin's node, for any member to
 * fetch at the peer port, since only whom it is for can use it.
 */
record Published(WebFolders folders) {
  static final String PATH = "/.cloudy/certificates/";

  private static final Logger log = LoggerFactory.getLogger(Published.class);
  private static final int MOST_ASKED = 2;
  private static final int MAX_CHAIN = 1 << 14;

  /**
   * Lays out what an admin has signed.
   *
   * @throws IllegalArgumentException if it is good for no node of {@code zone}
   */
  void put(NodeChain chain, String zone) {
    PublicKey key = chain.certificates().get(0).getPublicKey();
    String name = chain.name();
    chain.check(name.substring(0, Math.max(0, name.indexOf('.'))), zone, key);
    folders.lend(folders.published().resolve(OwnCertificate.id(key) + ".pem"), chain.pem());
  }

  /** Returns the roots of what lies here. */
  List<X509Certificate> roots() {
    try (Stream<Path> files = Files.list(folders.published())) {
      return files
          .sorted()
          .flatMap(file -> WebFolders.read(file).stream())
          .map(pem -> NodeChain.of(pem).root())
          .distinct()
          .toList();
    } catch (IOException e) {
      throw WebFolders.failed(Message.of("action-read"), folders.published(), e);
    }
  }

  void answer(Exchange exchange) throws IOException {
    String name = exchange.path().substring(PATH.length());
    Optional<String> pem =
        name.matches("[0-9a-f]+\\.pem")
            ? WebFolders.read(folders.published().resolve(name))
            : Optional.empty();
    exchange.answer(pem.isPresent() ? 200 : 404, pem.orElse(""));
  }

  /** Looks at other nodes' doors for what was signed for {@code key}; blocks. */
  static Optional<NodeChain> fetch(ModuleContext context, PublicKey key) {
    List<Service> doors =
        context.catalogue().withAttribute(WebModule.TYPE, WebModule.SIGNS).stream()
            .filter(service -> service.offer().type().equals(WebModule.TYPE))
            .filter(service -> service.trust() != Service.Trust.OWN && !service.elsewhere())
            .toList();
    for (Service door : Availability.offered(doors).stream().limit(MOST_ASKED).toList()) {
      String path = PATH + OwnCertificate.id(key) + ".pem";
      try (PeerClient client = new PeerClient(Peers.of(context), "web", Duration.ofSeconds(5));
          PeerResponse response =
              client.call(door.node(), PeerRequest.of("GET", path)).requireOk()) {
        return Optional.of(NodeChain.of(response.text(MAX_CHAIN)));
      } catch (IOException | IllegalArgumentException e) {
        log.debug("No certificate at {}: {}", door.node(), e.getMessage());
      }
    }
    return Optional.empty();
  }
}
