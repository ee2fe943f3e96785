package community.cloudy.services.spi.peer;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one node has asked of another, and the answer of that node's owner.
 *
 * @param kind a module's id, {@link #TUNNEL} or {@link #BACKUP}
 * @param node the other node
 * @param key the fingerprint of its key; empty if only its name is known
 * @param subject tells apart several of one kind, such as an app's name; may be empty
 * @param terms what was asked for or granted, such as {@code room}
 * @param notes what this node keeps for itself; never shown, and only {@link #DETAIL} is sent
 */
public record Agreement(
    String kind,
    Direction direction,
    String node,
    String key,
    String subject,
    State state,
    Map<String, String> terms,
    Map<String, String> notes) {
  /** The kind by which a node behind NAT is reached through a neighbour. */
  public static final String TUNNEL = "tunnel";

  /** The kind that makes a node a backup neighbour. */
  public static final String BACKUP = "backup";

  /** The note with the id of a request that the nodes exchange by the peer port. */
  public static final String REQUEST_ID = "request";

  /** The note that the owner ended it while its module was off, which has yet to be told. */
  public static final String END_OWED = "end_owed";

  /** The note that a setting granted it rather than the owner: it lasts as long as the request. */
  public static final String AUTOMATIC = "automatic";

  /** The note that goes with a request for the other node's module, such as a public key. */
  public static final String DETAIL = "detail";

  /** The note that the other node closed it, and so may open it again. */
  public static final String CLOSED_THERE = "closed_there";

  /** The note that the other node took its grant back, and this node's owner has not acted. */
  public static final String LOST = "lost";

  /** The note with the id of the last request for new terms that was granted. */
  public static final String AMENDED_BY = "amended_by";

  /** The id of a request that follows from a setting or an old file. It reopens no refusal. */
  public static final String STANDING_ID = "0";

  private static final String AMENDMENT = "+new";

  /** The note that the other node has yet to be told. */
  public static final String UNSENT = "unsent";

  /** Who asked. */
  public enum Direction {
    /** The other node asked this one. */
    INCOMING,
    /** This node asked the other. */
    OUTGOING
  }

  /** How far it is. */
  public enum State {
    ASKED,
    GRANTED,
    REFUSED,
    ENDED
  }

  /** Copies the maps. */
  public Agreement {
    terms = Collections.unmodifiableMap(new TreeMap<>(terms));
    notes = Collections.unmodifiableMap(new TreeMap<>(notes));
  }

  /** Returns another node's unanswered request. */
  public static Agreement incoming(String kind, String node, String key, String subject) {
    return new Agreement(
        kind, Direction.INCOMING, node, key, subject, State.ASKED, Map.of(), Map.of());
  }

  /** Returns an unanswered request of this node. */
  public static Agreement outgoing(String kind, String node, String key, String subject) {
    return new Agreement(
        kind, Direction.OUTGOING, node, key, subject, State.ASKED, Map.of(), Map.of());
  }

  /** Returns a copy in another state. */
  public Agreement with(State other) {
    return new Agreement(kind, direction, node, key, subject, other, terms, notes);
  }

  /** Returns a copy with these terms added or replaced. */
  public Agreement withTerms(Map<String, String> more) {
    Map<String, String> all = new TreeMap<>(terms);
    all.putAll(more);
    return new Agreement(kind, direction, node, key, subject, state, all, notes);
  }

  /** Returns a copy with a note; an empty value removes it. */
  public Agreement withNote(String name, String value) {
    Map<String, String> all = new TreeMap<>(notes);
    all.put(name, value);
    all.remove(name, "");
    return new Agreement(kind, direction, node, key, subject, state, terms, all);
  }

  /** Returns a note; empty if there is none. */
  public String note(String name) {
    return notes.getOrDefault(name, "");
  }

  /** Returns a request for new terms, which is listed beside this one until it is granted. */
  public Agreement amendment() {
    return new Agreement(
        kind, direction, node, key, subject + AMENDMENT, State.ASKED, terms, notes);
  }

  /** Tells whether it asks for new terms of another. */
  public boolean amends() {
    return subject.endsWith(AMENDMENT);
  }

  /** Returns a copy about the agreement that it amends, or itself if it amends none. */
  public Agreement amended() {
    String base = amends() ? subject.substring(0, subject.length() - AMENDMENT.length()) : subject;
    return new Agreement(kind, direction, node, key, base, state, terms, notes);
  }

  /** Tells whether it is open, or is a request of this node that the other may grant after all. */
  public boolean pursued() {
    return open() || (direction == Direction.OUTGOING && notes.containsKey(CLOSED_THERE));
  }

  /** Tells whether this node relied on it, and the other node no longer grants it. */
  public boolean lost() {
    return notes.containsKey(LOST);
  }

  /** Returns a copy of this node's request in the state that the other node has answered. */
  public Agreement answered(State answer) {
    Agreement next = with(answer);
    return next.withNote(CLOSED_THERE, next.open() ? "" : "yes")
        .withNote(LOST, !next.granted() && (granted() || lost()) ? "yes" : "");
  }

  /** Tells whether it is in force. */
  public boolean granted() {
    return state == State.GRANTED;
  }

  /** Tells whether it is in force or waits for an answer. */
  public boolean open() {
    return granted() || state == State.ASKED;
  }

  /** Tells whether both are about the same thing, whatever their states and terms. */
  public boolean sameAs(Agreement other) {
    return kind.equals(other.kind)
        && direction == other.direction
        && node.equals(other.node)
        && key.equals(other.key)
        && subject.equals(other.subject);
  }
}
