package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreement.Direction;
import community.cloudy.services.spi.peer.Agreement.State;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps both nodes' copies of an agreement in step. The node that asked sends its copy and gets the
 * answer, because it may be unreachable itself; the other only says when there is news.
 */
final class AgreementExchange {
  static final String PATH = "/1/agreement";
  static final String NEWS_PATH = "/1/agreement-news";

  private static final Logger log = LoggerFactory.getLogger(AgreementExchange.class);
  private static final int MOST_UNANSWERED = 200;
  private static final long PENDING_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long GRANTED_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Agreements store;
  private final AgreementDecisions decisions;
  private final NodeCalls calls;
  private final Map<Agreement, Long> sentAt = new ConcurrentHashMap<>();

  AgreementExchange(Agreements store, AgreementDecisions decisions, NodeCalls calls) {
    this.store = store;
    this.decisions = decisions;
    this.calls = calls;
  }

  private static String id(Agreement agreement) {
    return agreement.notes().getOrDefault(Agreement.REQUEST_ID, "");
  }

  private static JsonNode write(Agreement agreement) {
    ObjectNode json =
        Json.object()
            .put("kind", agreement.kind())
            .put("id", id(agreement))
            .put("state", agreement.state().name());
    ObjectNode terms = json.putObject("terms");
    agreement.terms().forEach(terms::put);
    return json;
  }

  private static Agreement read(JsonNode json, Agreement into) {
    Map<String, String> terms = new TreeMap<>();
    json.path("terms").properties().forEach(it -> terms.put(it.getKey(), it.getValue().asText()));
    String id = json.path("id").asText();
    if (!Agreements.areValid(terms) || !id.matches("[0-9a-f-]{1,40}")) {
      throw new IllegalArgumentException("an agreement is out of bounds");
    }
    return into.with(State.valueOf(json.path("state").asText()))
        .withTerms(terms)
        .withNote(Agreement.REQUEST_ID, id);
  }

  void answer(Peer caller, Exchange exchange) throws IOException {
    JsonNode json = NodeCalls.read(exchange.text());
    Agreement theirs =
        read(
            json,
            Agreement.incoming(
                json.path("kind").asText(), caller.name(), caller.key().fingerprint(), ""));
    Agreement answer =
        decisions.isExchanged(theirs.kind()) ? receive(theirs) : theirs.with(State.REFUSED);
    NodeCalls.answer(exchange, write(answer.withNote(Agreement.REQUEST_ID, id(theirs))));
  }

  /** Nothing that the caller says can make it granted. */
  private synchronized Agreement receive(Agreement theirs) {
    Optional<Agreement> ours = store.find(theirs);
    if (!theirs.open()) {
      ours.filter(Agreement::open).ifPresent(decisions::end);
      return theirs;
    } else if (ours.filter(it -> it.granted() || id(it).equals(id(theirs))).isPresent()) {
      return ours.get();
    } else if (theirs.granted()) {
      return theirs.with(State.ENDED);
    } else if (store.all().stream().filter(it -> it.state() == State.ASKED).count()
        < MOST_UNANSWERED) {
      store.put(theirs);
    }
    return theirs;
  }

  void answerNews(Peer caller, Exchange exchange) throws IOException {
    sentAt.keySet().removeIf(it -> it.node().equals(caller.name()));
    NodeCalls.answer(exchange, Json.object());
  }

  /** Sends what is due; blocks. */
  void send() {
    List<Agreement> all = store.all().stream().filter(it -> !id(it).isEmpty()).toList();
    sentAt.keySet().retainAll(all);
    for (Agreement one : all) {
      boolean isUnsent = one.notes().containsKey(Agreement.UNSENT);
      try {
        if (one.direction() == Direction.INCOMING && isUnsent) {
          store.update(one, it -> it.withNote(Agreement.UNSENT, ""));
          calls.post(one.node(), NEWS_PATH, Json.object(), json -> json);
        } else if (one.direction() == Direction.OUTGOING
            && (isUnsent || one.open())
            && isDue(one)) {
          sentAt.put(one, System.nanoTime());
          take(one, calls.post(one.node(), PATH, write(one), json -> read(json, one)));
        }
      } catch (IOException e) {
        log.debug("Could not send an agreement node={} reason={}", one.node(), e.getMessage());
      }
    }
  }

  private boolean isDue(Agreement one) {
    Long last = sentAt.get(one);
    return last == null
        || System.nanoTime() - last > (one.granted() ? GRANTED_NANOS : PENDING_NANOS);
  }

  private void take(Agreement sent, Agreement answer) {
    if (sent.granted() && !answer.open()) {
      decisions.end(sent);
    } else if (sent.granted() && answer.granted() && sent.kind().equals(Agreement.BACKUP)) {
      // The other owner may have granted new terms.
      store.update(sent, now -> now.withTerms(answer.terms()));
    } else {
      Agreement next = sent.state() == State.ASKED ? answer : sent.withNote(Agreement.UNSENT, "");
      store.update(sent, now -> now.equals(sent) ? next : now);
    }
  }
}
