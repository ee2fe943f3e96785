package community.cloudy.agent.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreement.Direction;
import community.cloudy.services.spi.peer.Agreement.State;
import community.cloudy.services.spi.peer.AgreementHandler;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps both nodes' copies of an agreement in step. The node that asked sends its copy and gets the
 * answer, because it may be unreachable itself; the other only says when there is news.
 */
final class AgreementExchange {
  static final String PATH = "/1/agreement";

  /** For modules' kinds and new terms. */
  static final String SUBJECT_PATH = "/2/agreement";

  static final String NEWS_PATH = "/1/agreement-news";

  private static final Logger log = LoggerFactory.getLogger(AgreementExchange.class);
  private static final int MOST_UNANSWERED = 200;

  /** A node behind NAT never gets news, and asks by itself. */
  private static final int NEWS_TRIES = 3;

  private static final long PENDING_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long GRANTED_NANOS = AgreementConfirmations.PERIOD.toNanos();

  private final Agreements store;
  private final Owner owner;
  private final Transport transport;
  private final AgreementConfirmations confirmations;
  private final Map<Agreement, Attempt> attempts = new ConcurrentHashMap<>();
  private final Map<Agreement, Exception> undelivered = new ConcurrentHashMap<>();
  private final Map<String, Object> sending = new ConcurrentHashMap<>();

  /** When one was last sent, and how many times in a row without an answer. */
  private record Attempt(long nanos, int failures) {
    boolean isOlderThan(long pause) {
      return System.nanoTime() - nanos > pause;
    }
  }

  /** What acts on agreements at this node. */
  interface Owner {
    /** Tells whether the node itself carries out this kind. Only a new request reopens those. */
    boolean needsNoHandler(String kind);

    Optional<AgreementHandler> handler(String kind);

    void end(Agreement agreement);
  }

  /** Posts to another node. */
  interface Transport {
    JsonNode post(String node, String path, JsonNode body) throws IOException;
  }

  AgreementExchange(
      Agreements store, Owner owner, AgreementConfirmations confirmations, Transport transport) {
    this.confirmations = confirmations;
    this.store = store;
    this.owner = owner;
    this.transport = transport;
  }

  private static String id(Agreement agreement) {
    return agreement.notes().getOrDefault(Agreement.REQUEST_ID, "");
  }

  private static JsonNode write(Agreement agreement) {
    ObjectNode json =
        Json.object()
            .put("kind", agreement.kind())
            .put("subject", agreement.subject())
            .put("detail", agreement.note(Agreement.DETAIL))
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

  private static String word(JsonNode json, String name) {
    String word = json.path(name).asText();
    if (!word.matches("[A-Za-z0-9_.+-]{0,255}")) {
      throw new IllegalArgumentException("an agreement is out of bounds");
    }
    return word;
  }

  void answer(Peer caller, Exchange exchange) throws IOException {
    Optional<JsonNode> answer = answer(caller, NodeCalls.read(exchange.text()));
    if (answer.isPresent()) {
      NodeCalls.answer(exchange, answer.get());
    } else {
      exchange.answer(503, "cannot take this request now");
    }
  }

  Optional<JsonNode> answer(Peer caller, JsonNode json) {
    Agreement theirs =
        incoming(caller, json, word(json, "kind"), word(json, "subject"))
            .withNote(Agreement.DETAIL, word(json, "detail"));
    return receive(withStoredKey(theirs)).map(it -> reply(theirs, it));
  }

  /** Answers at the first path, whose callers expect a refusal of a kind that is not known. */
  void answerPlain(Peer caller, Exchange exchange) throws IOException {
    JsonNode json = NodeCalls.read(exchange.text());
    Agreement theirs = incoming(caller, json, json.path("kind").asText(), "");
    Agreement answer =
        isPlain(theirs) ? receive(theirs).orElse(theirs) : theirs.with(State.REFUSED);
    NodeCalls.answer(exchange, reply(theirs, answer));
  }

  private static Agreement incoming(Peer caller, JsonNode json, String kind, String subject) {
    return read(json, Agreement.incoming(kind, caller.name(), caller.key().fingerprint(), subject));
  }

  private static JsonNode reply(Agreement theirs, Agreement answer) {
    return write(answer.withNote(Agreement.REQUEST_ID, id(theirs)));
  }

  private boolean isPlain(Agreement one) {
    return one.subject().isEmpty() && owner.needsNoHandler(one.kind());
  }

  /** Older releases stored some grants by the node's name alone. */
  private Agreement withStoredKey(Agreement one) {
    Agreement byName =
        new Agreement(
            one.kind(),
            one.direction(),
            one.node(),
            "",
            one.subject(),
            one.state(),
            one.terms(),
            one.notes());
    return store.find(byName.amended()).isPresent() ? byName : one;
  }

  /** Nothing that the caller says can make it granted. */
  private Optional<Agreement> receive(Agreement theirs) {
    if (theirs.state() == State.ENDED || (isPlain(theirs) && !theirs.open())) {
      store
          .find(theirs)
          .filter(Agreement::open)
          .filter(
              it -> List.of("", theirs.note(Agreement.DETAIL)).contains(it.note(Agreement.DETAIL)))
          .ifPresent(this::withdrawn);
      return Optional.of(theirs);
    }
    return admit(theirs).flatMap(this::merge);
  }

  private void withdrawn(Agreement ours) {
    if (isPlain(ours)) {
      owner.end(ours);
    } else {
      store.end(ours);
      store.update(ours, it -> it.with(State.ENDED).withNote(Agreement.CLOSED_THERE, "yes"));
    }
  }

  private Optional<Agreement> admit(Agreement theirs) {
    if (owner.needsNoHandler(theirs.kind())) {
      boolean isFixed = List.of(Agreement.BACKUP, Agreement.TUNNEL).contains(theirs.kind());
      return Optional.of(theirs).filter(it -> isPlain(isFixed ? it : it.amended()));
    }
    // While its module is off, only what was admitted before is answered.
    return owner
        .handler(theirs.kind())
        .map(it -> it.admit(theirs))
        .orElseGet(
            () ->
                store.find(theirs).filter(it -> id(it).equals(id(theirs)) && !reopens(theirs, it)));
  }

  private synchronized Optional<Agreement> merge(Agreement theirs) {
    Optional<Agreement> ours = store.find(theirs);
    if (theirs.amends()) {
      Optional<Agreement> base = store.find(theirs.amended()).filter(Agreement::granted);
      if (base.isEmpty()) {
        return Optional.of(theirs.with(State.ENDED));
      } else if (base.get().note(Agreement.AMENDED_BY).equals(id(theirs))) {
        return base;
      }
    }
    if (isPlain(theirs)
        && theirs.granted()
        && ours.filter(it -> it.granted() || id(it).equals(id(theirs))).isEmpty()) {
      return Optional.of(theirs.with(State.ENDED));
    } else if (ours.isPresent()) {
      store.update(
          theirs,
          it -> reopens(theirs, it) ? theirs : it.withNote(Agreement.REQUEST_ID, id(theirs)));
    } else if (!theirs.open()) {
      return Optional.of(theirs);
    } else if (store.all().stream().filter(it -> it.state() == State.ASKED).count()
        < MOST_UNANSWERED) {
      // A module's grant of which this node has no record is a request again.
      store.putIfAbsent(theirs.with(State.ASKED));
    }
    return store.find(theirs);
  }

  /**
   * A refusal without an id may answer this very request, if it was imported or the owner was
   * quicker.
   */
  private static boolean reopens(Agreement theirs, Agreement ours) {
    boolean isNew =
        !List.of(id(ours), Agreement.STANDING_ID).contains(id(theirs))
            && !(id(ours).isEmpty() && ours.state() == State.REFUSED);
    return theirs.state() == State.ASKED
        && !ours.granted()
        && (isNew || ours.notes().containsKey(Agreement.CLOSED_THERE));
  }

  void answerNews(Peer caller, Exchange exchange) throws IOException {
    hasNews(caller.name());
    NodeCalls.answer(exchange, Json.object());
  }

  void hasNews(String node) {
    attempts
        .keySet()
        .removeIf(it -> it.direction() == Direction.OUTGOING && it.node().equals(node));
  }

  /** Returns the requests that have failed to arrive twice in a row. */
  List<Issue> issues(Instant now) {
    List<Issue> issues = new ArrayList<>();
    undelivered.forEach(
        (one, why) ->
            issues.add(
                Issue.warning(
                        "request " + one.node() + " " + one.kind(),
                        Message.of("agreement-undelivered", one.node(), one.kind(), why),
                        now)
                    .withFix(Message.of("agreement-undelivered-fix"))));
    return issues;
  }

  /** Sends what is due; blocks. */
  void send() {
    List<Agreement> all = store.all().stream().filter(it -> !id(it).isEmpty()).toList();
    confirmations.expect(all);
    attempts.keySet().retainAll(all);
    undelivered.keySet().retainAll(all);
    for (Agreement one : all) {
      boolean isUnsent = one.notes().containsKey(Agreement.UNSENT);
      if (one.direction() == Direction.INCOMING && (isUnsent || owesNews(one))) {
        store.update(one, it -> it.withNote(Agreement.UNSENT, ""));
        var unused = post(one.withNote(Agreement.UNSENT, ""), NEWS_PATH, Json.object(), any -> one);
      } else if (one.direction() == Direction.OUTGOING
          && (isUnsent || one.pursued())
          && isDue(one)) {
        deliver(one);
      }
    }
  }

  /** Asks now about each agreement that this node relies on; blocks. */
  void confirm() {
    confirmations.expect(store.all());
    store.all().stream()
        .filter(it -> it.granted() && confirmations.status(it).isPresent())
        .forEach(this::deliver);
  }

  boolean isRetrying() {
    return attempts.values().stream().anyMatch(it -> it.failures() > 0);
  }

  /** At a start, a grant may come from a restored backup, and be news to the other node. */
  private boolean owesNews(Agreement one) {
    Attempt last = attempts.get(one);
    return last == null
        ? one.granted()
        : last.failures() > 0 && last.failures() < NEWS_TRIES && last.isOlderThan(PENDING_NANOS);
  }

  private boolean isDue(Agreement one) {
    Attempt last = attempts.get(one);
    if (last == null) {
      return true;
    } else if (one.state() == State.ASKED || (isPlain(one) && !one.granted())) {
      return last.isOlderThan(PENDING_NANOS);
    }
    return last.isOlderThan(last.failures() == 0 ? GRANTED_NANOS : RETRY_NANOS);
  }

  /** Sends one of this node's as it is stored now, and tells whether it was answered; blocks. */
  boolean deliver(Agreement like) {
    Agreement sent;
    Optional<Agreement> answer;
    // One at a time, so that an ending cannot arrive after the request that follows it.
    synchronized (sending.computeIfAbsent(like.node(), any -> new Object())) {
      Optional<Agreement> stored = store.find(like);
      if (stored.isEmpty()) {
        return like.amends();
      }
      sent = stored.get();

      Agreement said = sent.pursued() && !sent.open() ? sent.with(State.REFUSED) : sent;
      answer =
          post(sent, isPlain(sent) ? PATH : SUBJECT_PATH, write(said), json -> read(json, sent));
      answer.ifPresent(it -> take(sent, it));
    }
    if (sent.granted() && answer.filter(it -> !it.granted()).isPresent()) {
      // Its news may have been missed, and may concern its other agreements too.
      hasNews(sent.node());
    }
    if (isPlain(sent) && sent.granted() && answer.filter(it -> !it.open()).isPresent()) {
      owner.end(sent);
      store.update(sent, it -> it.open() ? it : it.withNote(Agreement.LOST, "yes"));
    }
    return answer.isPresent();
  }

  private Optional<Agreement> post(
      Agreement one, String path, JsonNode body, Function<JsonNode, Agreement> reader) {
    // Noted first, so that news that arrives during the call has it sent again.
    Attempt attempt =
        attempts.merge(
            one,
            new Attempt(System.nanoTime(), 1),
            (last, now) -> new Attempt(now.nanos(), last.failures() + 1));
    try {
      boolean hasThatKey =
          isPlain(one)
              || one.direction() == Direction.INCOMING
              || store.outgoing(one.kind(), one.node(), "").key().equals(one.key());
      if (!hasThatKey) {
        return Optional.empty();
      }
      Agreement answer = reader.apply(transport.post(one.node(), path, body));
      undelivered.remove(one);
      confirmations.answered(one, answer);
      attempts.replace(one, attempt, new Attempt(attempt.nanos(), 0));
      return Optional.of(answer);
    } catch (IOException | IllegalArgumentException e) {
      confirmations.unanswered(one, e);
      // Modules report their own requests.
      if (isPlain(one)
          && one.direction() == Direction.OUTGOING
          && one.state() == State.ASKED
          && attempt.failures() > 1) {
        undelivered.put(one, e);
      }
      log.debug("Could not send an agreement node={} reason={}", one.node(), e.getMessage());
      return Optional.empty();
    }
  }

  private void take(Agreement sent, Agreement answer) {
    if (sent.amends() && answer.granted()) {
      store.update(sent.amended(), it -> it.withTerms(answer.terms()));
      store.remove(sent);
    } else {
      Agreement next = next(sent, answer);
      store.update(sent, now -> now.equals(sent) ? next : now);
    }
  }

  private Agreement next(Agreement sent, Agreement answer) {
    if (!sent.pursued()) {
      return sent.withNote(Agreement.UNSENT, "");
    } else if (isPlain(sent) || sent.amends()) {
      return sent.granted() && !answer.granted() ? sent : answer;
    }
    return sent.answered(answer.state()).withTerms(answer.terms());
  }
}
