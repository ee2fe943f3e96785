package community.cloudy.containers.tenants;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import community.cloudy.base.Message;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A person who runs stacks on this node.
 *
 * @param number names their disk; from 1
 * @param login of their account, which no other account ever gets
 * @param prefix how the names of their stacks begin, such as {@code maria-}
 * @param until the day on which hosting ends, in ISO 8601; empty without notice
 * @param note from the owner
 * @param stacks every name that they have used, with the node-wide number of its ports and bridge.
 *     A name is never released, because a backup or a waiting job may still refer to it.
 * @param former the logins that had this hosting before it was handed over; backups name them
 */
public record Tenant(
    int number,
    String login,
    String prefix,
    Quota quota,
    State state,
    String until,
    String note,
    Map<String, Integer> stacks,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> former) {
  /** Whether their stacks may run. */
  public enum State {
    /** They may. */
    ACTIVE,
    /** They are stopped, and their data stay. */
    SUSPENDED,
    /** They are deleted, with the disk. */
    REMOVED
  }

  /** Copies the collections. */
  public Tenant {
    stacks = Map.copyOf(stacks);
    former = List.copyOf(former);
  }

  /** Makes one whose hosting was never handed over. */
  public Tenant(
      int number,
      String login,
      String prefix,
      Quota quota,
      State state,
      String until,
      String note,
      Map<String, Integer> stacks) {
    this(number, login, prefix, quota, state, until, note, stacks, List.of());
  }

  Tenant handedTo(String next) {
    List<String> before = Stream.concat(former.stream(), Stream.of(login)).distinct().toList();
    return new Tenant(number, next, prefix, quota, state, until, note, stacks, before);
  }

  /** Tells whether this hosting is or was that login's. */
  public boolean isOrWas(String other) {
    return login.equals(other) || former.contains(other);
  }

  /** Returns them with other terms. */
  public Tenant with(Quota share, State next, String lastDay, String words) {
    return new Tenant(number, login, prefix, share, next, lastDay, words, stacks, former);
  }

  /** Returns them in another state. */
  public Tenant with(State next) {
    return with(quota, next, until, note);
  }

  Tenant withStack(String name, int slot) {
    Map<String, Integer> more = new HashMap<>(stacks);
    more.put(name, slot);
    return new Tenant(number, login, prefix, quota, state, until, note, more, former);
  }

  /** Tells whether the day of their notice has come. */
  public boolean hasEnded(LocalDate today) {
    return !until.isEmpty() && !today.isBefore(LocalDate.parse(until));
  }

  /** Returns why their stacks must not run. */
  public Optional<Message> hold(LocalDate today) {
    if (hasEnded(today)) {
      return Optional.of(Message.of("tenant-ended", until));
    }
    return switch (state) {
      case ACTIVE -> Optional.empty();
      case SUSPENDED -> Optional.of(Message.of("tenant-suspended"));
      case REMOVED -> Optional.of(Message.of("tenant-removed"));
    };
  }
}
