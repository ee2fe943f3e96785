package community.cloudy.agent.alerts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.text.Subjects;
import community.cloudy.agent.text.Translation;
import community.cloudy.base.Message;
import community.cloudy.containers.apps.Language;
import community.cloudy.services.spi.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One message.
 *
 * @param node of which it tells
 * @param called what its readers call that node
 * @param begun what stopped working, by subject
 * @param over what works again
 * @param removed what failed and is no longer checked
 * @param link to the page that shows the node's issues
 * @param titles of subjects that are not the node's own checks
 */
public record Alert(
    String node,
    String called,
    SortedMap<String, Message> begun,
    SortedSet<String> over,
    SortedSet<String> removed,
    Language language,
    Optional<String> link,
    Map<String, Message> titles) {
  private static final int IN_TITLE = 3;

  /** Makes one in English, without a link. */
  public Alert(
      String node,
      SortedMap<String, Message> begun,
      SortedSet<String> over,
      SortedSet<String> removed) {
    this(node, node, begun, over, removed, Language.EN, Optional.empty(), Map.of());
  }

  /** Returns it as the node's owner gets it. */
  public Alert forOwner(String title, Language wanted, Optional<String> dashboard) {
    return new Alert(
        node, title, begun, over, removed, wanted, dashboard.map(url -> url + "#/doctor"), titles);
  }

  boolean isEmpty() {
    return begun.isEmpty() && over.isEmpty() && removed.isEmpty();
  }

  /** Returns the whole of it on one line. */
  String title() {
    return title(Translation.into(language));
  }

  private String title(Translation translation) {
    List<Message> all = Stream.concat(begun.keySet().stream().map(this::name), endings()).toList();
    Message first = Message.join(", ", all.stream().limit(IN_TITLE).toList());
    int more = all.size() - IN_TITLE;
    return called
        + ": "
        + translation.of(more > 0 ? Message.of("part-alert-more", first, more) : first);
  }

  String text() {
    return text(Translation.into(language));
  }

  private String text(Translation translation) {
    Stream<Message> lines =
        Stream.concat(
            begun.entrySet().stream()
                .map(it -> Message.of("part-labelled", name(it.getKey()), it.getValue())),
            endings().map(it -> Message.of("part-sentence", it)));
    return Stream.concat(lines.map(translation::of), link.stream())
        .collect(Collectors.joining("\n"));
  }

  private Stream<Message> endings() {
    return Stream.concat(
        over.stream().map(it -> Message.of("part-alert-recovered", name(it))),
        removed.stream().map(it -> Message.of("part-alert-removed", name(it))));
  }

  /** English has the subject itself, which mail filters may match. */
  private Message name(String subject) {
    return language == Language.EN
        ? Message.uncoded(subject)
        : titles.getOrDefault(subject, Subjects.title(subject));
  }

  /** Returns what webhooks get; chat programs show {@code text}. */
  ObjectNode json() {
    Translation translation = Translation.into(language);
    String title = title(translation);
    ObjectNode json =
        Json.object()
            .put("text", title + "\n" + text(translation))
            .put("title", title)
            .put("node", node);
    ObjectNode problems = json.putObject("begun");

    begun.forEach((subject, text) -> problems.put(subject, translation.of(text)));
    // Receivers close their own incidents by this list, so it has every alert that ends.
    Stream.concat(over.stream(), removed.stream()).forEach(json.putArray("over")::add);
    removed.forEach(json.putArray("removed")::add);
    link.ifPresent(url -> json.put("link", url));
    return json;
  }
}
