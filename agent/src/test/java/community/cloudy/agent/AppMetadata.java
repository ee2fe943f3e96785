package community.cloudy.agent;

/** Parts of the app.yaml of apps that tests publish. */
public final class AppMetadata {
  /** What each app must have beside its id, version and title. */
  public static final String REQUIRED =
      """
      tagline: {en: Write things down}
      description: {en: A place for notes.}
      category: documents
      licence: MIT
      memory: 16m
      disk: 1m
      """;

  private AppMetadata() {}
}
