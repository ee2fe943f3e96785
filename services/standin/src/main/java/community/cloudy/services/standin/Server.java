package community.cloudy.services.standin;

import community.cloudy.base.http.FormFields;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Answers the module on other nodes, and the front door of this one. */
record Server(ModuleContext context, Seats seats) implements Listener.Handler {
  @Override
  public void answer(Exchange exchange) throws IOException {
    Map<String, String> asked = FormFields.read(exchange.query());
    String id = asked.getOrDefault("id", "");
    switch (exchange.path()) {
      case Wire.NEWS -> {
        seats.hasNews(asked.getOrDefault("from", ""), id);
        exchange.answer(200);
      }
      case Wire.WORD -> sign(exchange, asked, word(id, asked.getOrDefault("from", "")));
      case Wire.ENDED -> sign(exchange, asked, Optional.of(seats.hasEnded(id) ? "ended" : ""));
      case Wire.PIECES, Wire.PIECE -> copy(exchange, id, asked);
      case Doorway.PAGE -> new CopyPage(context, seats).answer(exchange);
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

  /** Returns what is said of an app: nothing if there is no such pact with who asks. */
  private Optional<String> word(String id, String asker) {
    Optional<Seat> seat = seats.find(id).filter(it -> it.other().equals(asker));
    return seat.isEmpty() ? Optional.of("") : sealed(seat.get());
  }

  private void sign(Exchange exchange, Map<String, String> asked, Optional<String> said)
      throws IOException {
    String id = asked.getOrDefault("id", "");
    String asker = asked.getOrDefault("from", "");
    String nonce = asked.getOrDefault("nonce", "");
    // A word's id has a slash, and a pact's has none: no answer can pass for the other's.
    boolean isOfItsKind = id.contains("/") == exchange.path().equals(Wire.WORD);
    if (said.isEmpty() || !isOfItsKind || !(nonce + id + asker).matches("[^\\n]{1,400}")) {
      exchange.answer(503, "This node does not know who asks.");
      return;
    }
    byte[] signature = context.sign(Wire.signed(nonce, id, asker, said.get()));
    exchange.answer(200, Base64.getEncoder().encodeToString(signature) + "\n" + said.get());
  }

  private Optional<String> sealed(Seat seat) {
    return Wire.announced(context, seat.party())
        .map(it -> it.offer().attributes().getOrDefault(Wire.SEAL, ""))
        .flatMap(key -> Seal.to(key, context.node(), Wire.write(seats.word(seat))));
  }

  private void copy(Exchange exchange, String id, Map<String, String> asked) throws IOException {
    Optional<Seat> seat =
        seats
            .find(id)
            .filter(it -> it.pact().place().consent() == Pact.Consent.YES)
            .filter(it -> !it.pact().terms().isRevokedIn(context.catalogue()))
            .filter(
                it -> Wire.same(Wire.ticket(it.pact().terms()), asked.getOrDefault("ticket", "")));
    try {
      if (seat.isEmpty()) {
        exchange.answer(404, "There is nothing here.");
      } else if (exchange.path().equals(Wire.PIECES)) {
        pieces(exchange, seat.get(), asked);
      } else {
        piece(
            exchange,
            seat.get(),
            Wire.piece(asked.getOrDefault("piece", "")),
            asked.getOrDefault("offset", ""));
      }
    } catch (IllegalArgumentException | NoSuchFileException e) {
      exchange.answer(404, "There is no such piece.");
    }
  }

  private static void pieces(Exchange exchange, Seat seat, Map<String, String> asked)
      throws IOException {
    String list =
        seat.copies().parcel().pieces(asked.getOrDefault("copy", "")).stream()
            .map(Wire::line)
            .collect(Collectors.joining("\n"));
    String mac = Wire.mac(seat.pact().terms(), asked.getOrDefault("nonce", "") + "\n" + list);
    exchange.answer(200, mac + "\n" + list);
  }

  private void piece(Exchange exchange, Seat seat, Parcel.Piece piece, String from)
      throws IOException {
    long offset = from.matches("[0-9]{1,12}") ? Math.min(Long.parseLong(from), piece.size()) : 0;
    try (InputStream content = seat.copies().parcel().open(piece)) {
      content.skipNBytes(offset);
      long sent = content.transferTo(exchange.answer(200, Map.of(), piece.size() - offset));
      context.tally().gave(Tally.Kind.BYTES, seat.other(), sent);
    }
  }
}
