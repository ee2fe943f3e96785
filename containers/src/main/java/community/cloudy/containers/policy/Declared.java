package community.cloudy.containers.policy;

/**
 * A network or a volume, as a Compose file declares it.
 *
 * @param key what the file calls it
 * @param fields what it says of it
 */
public record Declared(String key, Yaml.Fields fields) {
  /** Tells whether it is someone else's. */
  public boolean isExternal() {
    return fields.get("external").isPresent()
        && !fields.text("external").orElse("true").equals("false");
  }

  /** Returns the name that it is given, also in the old form {@code external: {name: ...}}. */
  public String name() {
    return fields.object("external").text("name").orElse(fields.text("name").orElse(key));
  }
}
