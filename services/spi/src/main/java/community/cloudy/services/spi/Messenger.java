package community.cloudy.services.spi;

import community.cloudy.base.Message;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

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

  /** Does the same in a language such as {@code ca}; in English if the node does not have it. */
  default void send(URI to, String language, Map<Message, Message> begun, SortedSet<String> over)
      throws IOException {
    SortedMap<String, String> english = new TreeMap<>();
    begun.forEach((subject, text) -> english.put(subject.toString(), text.toString()));
    send(to, english, over);
  }

  /** Returns the language of the node's own alerts. */
  default String language() {
    return "en";
  }
}
