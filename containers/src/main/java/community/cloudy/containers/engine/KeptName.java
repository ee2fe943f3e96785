package community.cloudy.containers.engine;

/** The name of an image that a stack needs although its tag has moved on, or was never here. */
public final class KeptName {
  // Reserved by RFC 2606, so nobody can serve another image by such a name.
  private static final String REGISTRY = "cloudy.invalid/";

  private KeptName() {}

  /** Returns it for the image {@code id}, which a stack's files call {@code name}. */
  static String of(String name, String id) {
    return REGISTRY
        + ImageReference.parse(name).repository()
        + ":"
        + id.replace("sha256:", "").substring(0, 12);
  }

  /** Tells whether a name is one. */
  public static boolean is(String name) {
    return name.startsWith(REGISTRY);
  }
}
