package community.cloudy.containers.engine;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.EngineException.Code;
import java.util.regex.Pattern;

/** The names that may enter a path of the engine's API. */
final class Names {
  /** The engine's own rule; an id is such a name, too. */
  private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,254}");

  private static final Pattern SIGNAL = Pattern.compile("[A-Z0-9+-]{1,16}");
  static final Pattern IMAGE_ID = Pattern.compile("(sha256:)?[0-9a-f]{12,64}");

  private Names() {}

  static String container(String name) {
    return checked(Message.of("part-container-name"), name);
  }

  static String volume(String name) {
    return checked(Message.of("part-volume-name"), name);
  }

  static String network(String name) {
    return checked(Message.of("part-network-name"), name);
  }

  static String signal(String name) {
    if (!SIGNAL.matcher(name).matches()) {
      throw invalid(Message.of("part-signal"), Message.of("signal-form"));
    }
    return name;
  }

  /** Returns an image's id as it is, or else a reference with its defaults written out. */
  static String image(String text) {
    return IMAGE_ID.matcher(text).matches() ? text : ImageReference.parse(text).address();
  }

  private static String checked(Message what, String name) {
    if (!NAME.matcher(name).matches()) {
      throw invalid(what, Message.of("engine-name-form"));
    }
    return name;
  }

  static EngineException invalid(Message what, Message rule) {
    return new EngineException(Code.INVALID, Message.of("part-breaks-rule", what, rule));
  }
}
