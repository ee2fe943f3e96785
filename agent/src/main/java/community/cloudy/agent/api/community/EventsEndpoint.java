package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.Answer;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.PayloadBody;
import community.cloudy.agent.api.call.Redaction;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stream.Listed;
import community.cloudy.agent.api.stream.Waiting;
import community.cloudy.agent.api.tenants.TenantView;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.events.Event;
import community.cloudy.agent.events.EventId;
import community.cloudy.agent.events.EventLog;
import community.cloudy.agent.events.EventType;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells what happens, as it happens or afterwards, and sends user events. */
final class EventsEndpoint {
  static final Set<String> PARAMETERS = Set.of("after", "type", "limit", "last", "cursor", "wait");

  /** Characters of events that take some time and memory to put together. */
  private static final int LONG = 64 * 1024;

  /** Before everything, in no run of any agent. */
  private static final EventId NOWHERE = new EventId("00000000", 0);

  private final Node node;
  private final Community community;
  private final EventLog log;
  private final Waiting waiting;

  record Asked(
      @Doc("Only what came after this: an event's id, or next from an earlier answer.")
          Optional<EventId> after,
      @Doc("Only this type; several mean any of them.") List<EventType> type,
      @Doc(
              value = "The maximum number of events. Not for a stream.",
              min = 1,
              max = EventLog.KEPT,
              fallback = "" + EventLog.KEPT)
          int limit,
      @Doc(
              value = "Returns only this many of the newest events. Not for a stream.",
              min = 1,
              max = EventLog.KEPT,
              fallback = "" + EventLog.KEPT)
          int last,
      @Doc(
              name = "wait",
              value = "How long to wait for an event if there is none yet. Not for a stream.",
              fallback = "0s")
          Duration patience) {}

  record Events(
      @Doc("Whether events between after and the first of these are gone.") boolean gap,
      @Doc("What to give as after next time.") String next,
      List<Event.Told> events) {}

  record UserEvent(
      @Doc("The event's name; at most 512 bytes including the payload.") String name,
      @Flat PayloadBody payload,
      @Doc("Whether a later event of this name may replace it on the way.") boolean coalesce) {}

  record EventName(String name) {}

  EventsEndpoint(Node node, Waiting waiting) {
    this.node = node;
    community = node.community();
    log = node.events();
    this.waiting = waiting;
  }

  CompletableFuture<? extends Answer> get(Call call) {
    Asked asked = call.query().as(Asked.class);
    Set<EventType> types = Set.copyOf(asked.type());
    Predicate<Event> shown = TenantView.events(node, call.caller());
    Optional<Page> page = call.query().page("events", "after", "last");
    Optional<EventId> after = page.flatMap(it -> it.after(EventId::parse)).or(asked::after);
    if (call.wantsStream()) {
      EventId place =
          call.lastEventId().map(EventsEndpoint::heard).or(() -> after).orElse(log.last());
      return CompletableFuture.completedFuture(
          waiting
              .streams()
              .admit(new EventFeed(log, place, types, Redaction.of(call.caller()), shown)));
    }
    EventId place = after.orElse(log.first());
    int limit = page.map(Page::limit).orElse(asked.limit());
    return waiting
        .events()
        .until(
            () -> CompletableFuture.completedFuture(log.after(place, types, limit)),
            batch -> batch.gap() || !batch.events().isEmpty(),
            batch -> batch,
            call,
            asked.patience())
        .thenCompose(batch -> answer(batch.only(shown).last(asked.last()), more(page, batch)));
  }

  private Page.More more(Optional<Page> page, EventLog.Batch batch) {
    return page.filter(
            it -> batch.events().size() == it.limit() && !batch.next().equals(log.last()))
        .map(it -> it.more(batch.next().toString()))
        .orElse(Page.More.NONE);
  }

  /** A browser sends what it was sent, however long ago, and gives up if it is refused. */
  private static EventId heard(String id) {
    try {
      return EventId.parse(id);
    } catch (IllegalArgumentException e) {
      return NOWHERE;
    }
  }

  private CompletableFuture<Reply> answer(EventLog.Batch batch, Page.More more) {
    int length = batch.events().stream().mapToInt(event -> event.json().length()).sum();
    return length < LONG
        ? CompletableFuture.completedFuture(render(batch, more))
        : waiting.lists().make(() -> render(batch, more));
  }

  private static Reply render(EventLog.Batch batch, Page.More more) {
    String events = batch.events().stream().map(Event::json).collect(Collectors.joining(","));
    String json =
        Listed.opened(new Events(batch.gap(), batch.next().toString(), List.of()), more)
            + events
            + "]}";
    return new Reply(200, "application/json", json.getBytes(StandardCharsets.UTF_8));
  }

  CompletableFuture<Reply> send(Call call) {
    UserEvent asked = call.body().as(UserEvent.class);
    return community
        .event(asked.name(), asked.payload().bytes(), asked.coalesce())
        .thenApply(sent -> Reply.json(new EventName(asked.name())));
  }
}
