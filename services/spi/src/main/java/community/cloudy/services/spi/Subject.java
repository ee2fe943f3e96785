package community.cloudy.services.spi;

/**
 * What a status is about, such as one zone. Alerts store its printed form, so that never changes.
 *
 * @param name empty for the kind as a whole; for {@link Kind#OTHER}, all of the printed form
 */
public record Subject(Kind kind, String name) {
  /** Fails while Docker does not answer. */
  public static final Subject ENGINE = Kind.STACK.whole();

  /** Fails while the box has no network connection. */
  public static final Subject NETWORK = Kind.NETWORK.whole();

  /** The kinds that the node knows. */
  public enum Kind {
    SITE("site", true),
    STACK("stack", true),
    ZONE("zone", true),
    FOLDER("folder", true),
    CHANNEL("channel", true),
    DIRECTORY("ldap", true),
    BACKUP("backup", true),
    AGREEMENT("agreements", true),
    MODULE("module", true),
    ACCOUNT("account", false),
    CERTIFICATE("certificate", false),
    DISK("disk", false),
    FIREWALL("firewall", false),
    GOSSIP("gossip", false),
    NETWORK("network", false),
    PATH("path", false),
    PORTS("ports", false),
    SERVICE("service", false),
    STATE("state", false),
    /** Any other, such as a plug-in's own. */
    OTHER("", false);

    private final String word;
    private final boolean expires;

    Kind(String word, boolean expires) {
      this.word = word;
      this.expires = expires;
    }

    /** Tells whether each one that should exist is listed, and is ok only by a recent result. */
    public boolean expires() {
      return expires;
    }

    /** Returns the one of that name. */
    public Subject of(String name) {
      return new Subject(this, name);
    }

    /** Returns the subject of what concerns all of this kind. */
    public Subject whole() {
      return of("");
    }
  }

  /** Reads the printed form, as an {@link Issue} or a stored alert has it. */
  public static Subject parse(String printed) {
    String[] words = printed.split(" ", 2);
    for (Kind kind : Kind.values()) {
      if (kind != Kind.OTHER && kind.word.equals(words[0]) && !printed.endsWith(" ")) {
        return kind.of(words.length == 1 ? "" : words[1]);
      }
    }
    return Kind.OTHER.of(printed);
  }

  /** Returns the printed form, such as {@code zone example.org}. */
  @Override
  public String toString() {
    return kind == Kind.OTHER || name.isEmpty() ? kind.word + name : kind.word + " " + name;
  }
}
