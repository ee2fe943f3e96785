package community.cloudy.services.peerstreamer;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.spi.ServiceException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where video comes from. It may hold a login, so it is shown by {@link #shown} only.
 *
 * @param text {@code file:/PATH}, {@code device:/dev/NAME}, or an {@code rtsp}, {@code http},
 *     {@code https}, {@code rtmp}, {@code srt} or {@code udp} URL; {@code browser:} and the type of
 *     what a browser sends piece by piece; at most 1024 characters
 */
record Source(String text) {
  private static final int MOST = 1024;
  private static final int MAX_PORT = 65535;
  private static final String ANY = "0.0.0.0";
  private static final Pattern LOGIN = Pattern.compile("((?:rtsp|https?)://)([^:/]+):(.*)(@[^@]+)");
  private static final Pattern PASSWORD = Pattern.compile("(?i)(pass(word|wd)?|pwd?)(=|%3D)");
  private static final Pattern RTMP_LISTENER =
      Pattern.compile("rtmp://0\\.0\\.0\\.0:[0-9]+/[\\w-]+/([\\w-]{10,60})");
  private static final Pattern SENDERS =
      Pattern.compile("sources=[0-9A-Fa-f:.]+(,[0-9A-Fa-f:.]+){0,15}");
  private static final Pattern SRT_LISTENER = Pattern.compile("[?&]mode=(listener|rendezvous)");
  private static final Pattern PASSPHRASE = Pattern.compile("[?&]passphrase=([^&]*)");
  private static final int SHORTEST_PASSPHRASE = 10;
  private static final int LONGEST_PASSPHRASE = 79;
  private static final Pattern TYPE =
      Pattern.compile("browser:video/(webm|mp4)(;codecs=[A-Za-z0-9.,]{1,64})?");

  /** What reads it. */
  enum Scheme {
    FILE,
    DEVICE,
    RTSP,
    HTTP,
    HTTPS,
    RTMP,
    SRT,
    UDP,
    BROWSER;

    private boolean isUrl() {
      return this != FILE && this != DEVICE && this != BROWSER;
    }
  }

  /** Checks that a program can be handed it, and takes it for nothing else. */
  Source {
    if (text.length() > MOST
        || text.chars().anyMatch(c -> Character.isISOControl(c) || c == '\'')) {
      throw new InvalidValueException(Message.of("source-bounds"));
    }
    Scheme scheme = scheme(text);
    if (scheme.isUrl()) {
      checkUrl(scheme, text);
    } else if (scheme != Scheme.BROWSER) {
      path(text);
    } else if (!TYPE.matcher(text).matches()) {
      throw new InvalidValueException(Message.of("browser-source-form"));
    }
  }

  /** Takes a URL whose password is written as it is, with signs such as {@code @} and {@code #}. */
  static Source typed(String text) {
    try {
      return new Source(text);
    } catch (IllegalArgumentException e) {
      Matcher parts = LOGIN.matcher(text);
      if (text.length() > MOST || !parts.matches()) {
        throw e;
      }
      return new Source(
          parts.group(1)
              + escaped(parts.group(2))
              + ":"
              + escaped(parts.group(3))
              + parts.group(4));
    }
  }

  private static String escaped(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  Scheme scheme() {
    return scheme(text);
  }

  private static Scheme scheme(String text) {
    for (Scheme scheme : Scheme.values()) {
      if (text.startsWith(scheme.name().toLowerCase(Locale.ROOT) + ":")) {
        return scheme;
      }
    }
    throw new InvalidValueException(Message.of("source-scheme-form"));
  }

  /** Tells whether an encoder sends it unasked, so that the node has to be listening by then. */
  boolean isSent() {
    return scheme() == Scheme.UDP || takesConnection();
  }

  /** Tells whether an encoder connects to the node, which a URL says by the host 0.0.0.0. */
  boolean takesConnection() {
    return (scheme() == Scheme.RTMP || scheme() == Scheme.SRT) && ANY.equals(uri(text).getHost());
  }

  /** Returns what an RTMP encoder must name to connect to the node; empty for other sources. */
  Optional<String> streamKey() {
    return Optional.of(RTMP_LISTENER.matcher(text))
        .filter(Matcher::matches)
        .map(url -> url.group(1));
  }

  /** Returns the URL's port; -1 if it has none. */
  int port() {
    return uri(text).getPort();
  }

  /** Returns the URL as ffmpeg is to open it. */
  String url() {
    if (scheme() == Scheme.UDP) {
      // Whatever the host is, ffmpeg listens on every address unless it is told one.
      return text + (text.contains("?") ? "&" : "?localaddr=127.0.0.1&") + "overrun_nonfatal=1";
    } else if (scheme() != Scheme.SRT || !takesConnection()) {
      return text;
    }
    return text + (text.contains("?") ? "&" : "?") + "mode=listener";
  }

  /**
   * Refuses an input to which strangers could send video. The constructor does not, because the
   * channels of earlier releases must be read in order to say so.
   */
  Source requireKnownSenders() {
    if (scheme() == Scheme.UDP
        && !text.contains("?")
        && !uri(text).getHost().matches("127\\.0\\.0\\.1|localhost")) {
      throw new ServiceException(
          ServiceException.Code.INVALID, Message.of("udp-needs-senders", text));
    } else if (scheme() == Scheme.SRT) {
      Matcher passphrase = PASSPHRASE.matcher(text);
      boolean isGiven = passphrase.find();
      int length = isGiven ? passphrase.group(1).replaceAll("%..", "_").length() : 0;
      boolean isNeeded = isGiven || takesConnection() || SRT_LISTENER.matcher(text).find();
      if (isNeeded && (length < SHORTEST_PASSPHRASE || length > LONGEST_PASSPHRASE)) {
        throw new ServiceException(
            ServiceException.Code.INVALID, Message.of("srt-needs-passphrase"));
      }
    }
    return this;
  }

  /** Returns the file or the device. */
  Path path() {
    return path(text);
  }

  private static Path path(String text) {
    String path = text.substring(text.indexOf(':') + 1);
    if (path.startsWith("//")) {
      path = path.substring(2);
    }
    if (!path.startsWith("/")) {
      throw new InvalidValueException(Message.of("source-needs-path"));
    }
    return Path.of(path).normalize();
  }

  private static void checkUrl(Scheme scheme, String text) {
    URI uri = uri(text);
    boolean isPlace =
        uri.getHost() != null && uri.getRawFragment() == null && uri.getPort() <= MAX_PORT;
    if (!isPlace || text.chars().anyMatch(c -> c > '~')) {
      throw new InvalidValueException(Message.of("source-needs-host"));
    }
    boolean isBare =
        uri.getRawUserInfo() == null
            && (uri.getRawQuery() == null || SENDERS.matcher(uri.getRawQuery()).matches());
    if (scheme == Scheme.UDP && (!isBare || uri.getPort() < 1)) {
      throw new InvalidValueException(Message.of("source-udp-form"));
    }
    boolean isRtmpPort = scheme == Scheme.RTMP && ANY.equals(uri.getHost());
    if ((isRtmpPort && !RTMP_LISTENER.matcher(text).matches())
        || ((isRtmpPort || scheme == Scheme.SRT) && uri.getPort() < 1)) {
      throw new InvalidValueException(Message.of("source-encoder-form"));
    }
  }

  private static URI uri(String text) {
    try {
      return new URI(text);
    } catch (URISyntaxException e) {
      // Its message holds the text, and that may hold a password.
      throw new InvalidValueException(Message.of("source-url-form"));
    }
  }

  /** Tells whether it may hold what others must not see. */
  boolean isSecret() {
    return scheme().isUrl()
        && scheme() != Scheme.UDP
        && (uri(text).getRawUserInfo() != null
            || uri(text).getRawQuery() != null
            || hasLoginInPath());
  }

  /** Cheap cameras take it there, as in {@code /user=admin&password=x&channel=1}. */
  private boolean hasLoginInPath() {
    return PASSWORD.matcher(uri(text).getRawPath()).find() || streamKey().isPresent();
  }

  /** Returns it without login and query, for people. */
  String shown() {
    if (!isSecret()) {
      return text;
    }
    URI uri = uri(text);
    String port = uri.getPort() < 0 ? "" : ":" + uri.getPort();
    String login = uri.getRawUserInfo() == null ? "" : "***@";
    String query = uri.getRawQuery() == null ? "" : "?***";
    return uri.getScheme()
        + "://"
        + login
        + uri.getHost()
        + port
        + (hasLoginInPath() ? "/***" : uri.getRawPath())
        + query;
  }

  /** As it is shown: no log may get the login. */
  @Override
  public String toString() {
    return shown();
  }
}
