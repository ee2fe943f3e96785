package community.cloudy.services.standin;

import community.cloudy.base.http.FormFields;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Answers this module on other nodes. */
record FailoverServer(ModuleContext context, FailoverControllers controllers) {
  void answer(Exchange exchange) throws IOException {
    Map<String, String> asked = FormFields.read(exchange.query());
    String id = asked.getOrDefault("id", "");
    switch (exchange.path()) {
      case FailoverProtocol.NEWS -> {
        controllers.onPeerChanged(asked.getOrDefault("from", ""), id);
        exchange.answer(200);
      }
      case FailoverProtocol.STATUS ->
          sign(exchange, asked, statusFor(id, asked.getOrDefault("from", "")));
      case FailoverProtocol.ENDED ->
          sign(exchange, asked, Optional.of(controllers.hasEnded(id) ? "ended" : ""));
      case FailoverProtocol.PIECES, FailoverProtocol.PIECE -> serveReplica(exchange, id, asked);
      default -> exchange.answer(404, "There is nothing here.");
    }
  }

  /** Answers at the peer port, where nobody can ask under another name. */
  void answer(Peer caller, Exchange exchange) throws IOException {
    if (FormFields.read(exchange.query())
        .getOrDefault("from", caller.name())
        .equals(caller.name())) {
      answer(exchange);
    } else {
      exchange.answer(403);
    }
  }

  /** Returns an app's encrypted status; the empty string if the asker is not its peer. */
  private Optional<String> statusFor(String id, String asker) {
    Optional<FailoverController> controller =
        controllers.find(id).filter(it -> it.peerName().equals(asker));
    return controller.isEmpty() ? Optional.of("") : sealed(controller.get());
  }

  private void sign(Exchange exchange, Map<String, String> asked, Optional<String> payload)
      throws IOException {
    String id = asked.getOrDefault("id", "");
    String asker = asked.getOrDefault("from", "");
    String nonce = asked.getOrDefault("nonce", "");
    // The ID for a status has a slash, and that for an end has none: neither answer can pass for
    // the other.
    boolean isOfItsKind = id.contains("/") == exchange.path().equals(FailoverProtocol.STATUS);
    if (payload.isEmpty() || !isOfItsKind || !(nonce + id + asker).matches("[^\\n]{1,400}")) {
      exchange.answer(503, "This node does not know who asks.");
      return;
    }
    byte[] signature = context.sign(FailoverProtocol.signed(nonce, id, asker, payload.get()));
    exchange.answer(200, Base64.getEncoder().encodeToString(signature) + "\n" + payload.get());
  }

  private Optional<String> sealed(FailoverController controller) {
    return FailoverProtocol.announced(context, controller.peer())
        .map(it -> it.offer().attributes().getOrDefault(FailoverProtocol.SEAL, ""))
        .flatMap(
            key ->
                Seal.to(
                    key,
                    context.node(),
                    FailoverProtocol.write(controllers.ownStatus(controller))));
  }

  private void serveReplica(Exchange exchange, String id, Map<String, String> asked)
      throws IOException {
    Optional<FailoverController> controller =
        controllers
            .find(id)
            .filter(it -> it.state().place().consent() == FailoverState.Consent.YES)
            .filter(it -> !it.state().terms().isRevokedIn(context.catalogue()))
            .filter(
                it ->
                    FailoverProtocol.same(
                        FailoverProtocol.ticket(it.state().terms()),
                        asked.getOrDefault("ticket", "")));
    try {
      if (controller.isEmpty()) {
        exchange.answer(404, "There is nothing here.");
      } else if (exchange.path().equals(FailoverProtocol.PIECES)) {
        pieces(exchange, controller.get(), asked);
      } else {
        piece(
            exchange,
            controller.get(),
            FailoverProtocol.piece(asked.getOrDefault("piece", "")),
            asked.getOrDefault("offset", ""));
      }
    } catch (IllegalArgumentException | NoSuchFileException e) {
      exchange.answer(404, "There is no such piece.");
    }
  }

  private static void pieces(
      Exchange exchange, FailoverController controller, Map<String, String> asked)
      throws IOException {
    String list =
        controller.replicas().parcel().pieces(asked.getOrDefault("copy", "")).stream()
            .map(FailoverProtocol::line)
            .collect(Collectors.joining("\n"));
    String mac =
        FailoverProtocol.mac(
            controller.state().terms(), asked.getOrDefault("nonce", "") + "\n" + list);
    exchange.answer(200, mac + "\n" + list);
  }

  private void piece(
      Exchange exchange, FailoverController controller, Parcel.Piece piece, String from)
      throws IOException {
    long offset = from.matches("[0-9]{1,12}") ? Math.min(Long.parseLong(from), piece.size()) : 0;
    try (InputStream content = controller.replicas().parcel().open(piece)) {
      content.skipNBytes(offset);
      long sent = content.transferTo(exchange.answer(200, Map.of(), piece.size() - offset));
      context.tally().gave(Tally.Kind.BYTES, controller.peerName(), sent);
    }
  }
}
