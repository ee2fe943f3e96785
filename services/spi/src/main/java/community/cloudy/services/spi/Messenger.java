package community.cloudy.services.spi;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/** Sends alerts as the node sends its own: by its mail server, to ntfy, or to a web address. */
public interface Messenger {
  /** Returns where the node's own alerts go. */
  List<URI> owner();

  /**
   * Sends one message, and waits until it is taken: up to a minute.
   *
   * @param begun what stopped working, by a short name, each with a sentence
   * @param over the names of what works again
   * @throws IOException with a message for people if it is not taken
   */
  void send(URI to, SortedMap<String, String> begun, SortedSet<String> over) throws IOException;
}
