package community.cloudy.auth;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import java.util.Locale;

/** What a person may do. Each role may do all that the ones before it may. */
public enum Role {
  /** Opens apps and manages their own account; sees nothing of the node. */
  GUEST,
  /**
   * Is hosted, and is not of the household: runs stacks of their own within a quota, and sees
   * nothing else of the node. Other roles need {@link AccountService#isTenant that right} beside
   * them.
   */
  TENANT,
  /** Sees. */
  VIEWER,
  /** Runs services. */
  OPERATOR,
  /** Decides about the node and its people. */
  ADMIN;

  /** Tells whether this role may do what {@code other} may. */
  public boolean includes(Role other) {
    return compareTo(other) >= 0;
  }

  /** Lowers a token's role to its owner's. That of tenants stays: each use checks the right. */
  Role ofTokenUnder(Role owner) {
    if (this == VIEWER && owner == TENANT) {
      // A token for reading must not begin to change things.
      return GUEST;
    }
    return this == TENANT || owner.includes(this) ? this : owner;
  }

  /** Returns the name in configuration, API and files: {@code viewer}, {@code operator}, … */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Reads a {@link #word}.
   *
   * @throws IllegalArgumentException if {@code word} is no role
   */
  public static Role parse(String word) {
    for (Role role : values()) {
      if (role.word().equals(word)) {
        return role;
      }
    }
    throw new InvalidValueException(Message.of("role-form"));
  }
}
