package community.cloudy.services.spi.restore;

import java.time.Instant;
import java.util.Optional;

/** A copy of one thing: the node itself, or a stack with its data. */
public interface Copy {
  /** What a copy of the node itself is of. */
  String NODE = "node";

  /** What copies of stacks are of, before the stack's name. */
  String STACKS = "stacks/";

  /** Returns by what it is known where it lies. */
  String id();

  /** Returns of what it is: {@link #NODE}, or {@link #STACKS} and a name. */
  String what();

  /** Returns what it is for people: the stack's name, or that it is the node. */
  String name();

  /** Returns whose it is, if it is of a node. */
  String node();

  /** Returns when the backup was made that it is of, by the clock of then. */
  Instant made();

  /** Returns the path of its content if that is a tar; else the ID of the backup that it is. */
  String file();

  /** Tells whether it is of the node rather than of a stack. */
  default boolean isNode() {
    return what().equals(NODE);
  }

  /** Returns the ID of the backup that it is in a repository of backups; empty for a tar. */
  default Optional<String> backup() {
    return Optional.of(file()).filter(it -> !it.startsWith("/"));
  }
}
