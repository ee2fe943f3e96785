package community.cloudy.services.standin;

import community.cloudy.base.BoundedInput;
import community.cloudy.base.Deadline;
import community.cloudy.containers.backup.Parcel;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ModuleSignature;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.PeerRequest;
import community.cloudy.services.spi.peer.PeerResponse;
import community.cloudy.services.spi.peer.Peers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls this module on other nodes. Thread-safe; blocks. */
record FailoverClient(ModuleContext context, Seal seal, PeerClient http) {
  private static final Logger log = LoggerFactory.getLogger(FailoverClient.class);

  FailoverClient(ModuleContext context, Seal seal) {
    this(
        context,
        seal,
        new PeerClient(Peers.of(context), Delegation.MODULE, Duration.ofSeconds(15)));
  }

  private String nonce() {
    return Long.toHexString(context.random().nextLong())
        + Long.toHexString(context.random().nextLong());
  }

  private PeerResponse open(Service at, String path, Map<String, String> fields)
      throws IOException {
    String query =
        fields.entrySet().stream()
            .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&"));
    PeerRequest request = PeerRequest.of("GET", path + "?" + query);
    return http.call(
            at.node(),
            path.equals(FailoverProtocol.PIECE) ? request.withSilence(Deadline.STALL) : request)
        .requireOk();
  }

  /** Returns the first line of an answer, which authenticates the rest, and the rest. */
  private List<String> text(Service at, String path, Map<String, String> fields, int most)
      throws IOException {
    try (PeerResponse answer = open(at, path, fields)) {
      String all = answer.text(most);
      return List.of((all.contains("\n") ? all : all + "\n").split("\n", 2));
    }
  }

  /** Prompts a node to fetch this node's status of an app; it does so within a minute anyway. */
  void notifyPeer(Service at, String id) {
    try {
      open(at, FailoverProtocol.NEWS, Map.of("id", id, "from", context.node())).close();
    } catch (IOException e) {
      log.debug(
          "Peer not notified of a status change node={} reason={}", at.node(), e.getMessage());
    }
  }

  /**
   * Returns a node's current status of an app; empty if it answers that it does not know the app.
   *
   * @throws IOException if it does not answer, or has not signed its answer
   */
  Optional<PeerStatus> fetchStatus(Service at, String id) throws IOException {
    String sealed = signed(at, FailoverProtocol.STATUS, id);
    if (sealed.isEmpty()) {
      return Optional.empty();
    }
    String plain =
        seal.read(at.node(), sealed).orElseThrow(() -> new IOException("its seal does not open"));
    return Optional.of(FailoverProtocol.read(plain, PeerStatus.class));
  }

  /**
   * Tells whether a node without state for the app has ended the agreement, and not just lost it.
   */
  boolean hasEnded(Service at, FailoverTerms terms) throws IOException {
    return !signed(at, FailoverProtocol.ENDED, terms.file()).isEmpty();
  }

  private String signed(Service at, String path, String id) throws IOException {
    String nonce = nonce();
    Map<String, String> asked = Map.of("id", id, "from", context.node(), "nonce", nonce);
    List<String> answer = text(at, path, asked, FailoverProtocol.MAX_STATUS_BYTES);
    String payload = answer.get(1);
    byte[] signed = FailoverProtocol.signed(nonce, id, context.node(), payload);
    if (!answer.get(0).matches("[A-Za-z0-9+/]{86}==")) {
      throw new IOException("it does not answer as this module does");
    }
    byte[] signature = Base64.getDecoder().decode(answer.get(0));
    if (!ModuleSignature.isGenuine(at.key().orElseThrow(), Delegation.MODULE, signed, signature)) {
      throw new IOException("it has not signed its answer");
    }
    return payload;
  }

  /** Downloads a replica from the peer. */
  void fetch(
      FailoverTerms terms,
      FailoverTerms.Party from,
      Parcel.Copy copy,
      Parcel into,
      Runnable arrived,
      LongConsumer checkSize,
      ReplicaProgress progress)
      throws IOException {
    Service at =
        FailoverProtocol.announced(context, from)
            .orElseThrow(() -> new IOException(from.node() + " is gone"));
    String nonce = nonce();
    String ticket = FailoverProtocol.ticket(terms);
    Map<String, String> asked =
        Map.of("id", terms.id(), "ticket", ticket, "copy", copy.id(), "nonce", nonce);
    List<String> answer =
        text(at, FailoverProtocol.PIECES, asked, FailoverProtocol.MAX_PIECE_LIST_BYTES);
    if (!FailoverProtocol.same(
        answer.get(0), FailoverProtocol.mac(terms, nonce + "\n" + answer.get(1)))) {
      throw new IOException("its list is not from " + from.node());
    }
    List<Parcel.Piece> pieces = answer.get(1).lines().map(FailoverProtocol::piece).toList();
    checkSize.accept(pieces.stream().mapToLong(Parcel.Piece::size).sum());
    try {
      into.fetch(copy, pieces, new Pieces(this, at, terms, progress), arrived);
    } finally {
      progress.end();
    }
  }

  private record Pieces(
      FailoverClient client, Service at, FailoverTerms terms, ReplicaProgress progress)
      implements Parcel.Source {
    @Override
    public InputStream open(Parcel.Piece piece) throws IOException {
      return open(piece, 0);
    }

    @Override
    public InputStream open(Parcel.Piece piece, long offset) throws IOException {
      Map<String, String> asked =
          Map.of(
              "id",
              terms.id(),
              "ticket",
              FailoverProtocol.ticket(terms),
              "piece",
              FailoverProtocol.line(piece),
              "offset",
              Long.toString(offset));
      PeerResponse content = client.open(at, FailoverProtocol.PIECE, asked);
      if (offset == 0) {
        client.context().tally().got(Tally.Kind.BYTES, at.node(), piece.size());
      }
      return progress.counting(new BoundedInput(content, piece.size() - offset));
    }

    @Override
    public void expect(long bytes) {
      progress.begin(bytes);
    }
  }
}
