package community.cloudy.containers.engine;

/** What a registry says when it is asked for an image. */
public enum Availability {
  /** It gives the image to anybody. */
  AVAILABLE,
  /** It lacks the image, or wants a password for it. */
  REFUSED,
  /** It did not answer, or failed. */
  UNKNOWN
}
