package community.cloudy.containers.apps;

import java.util.List;
import java.util.stream.Stream;

/** What an app can ask of the node, with the variables that carry it. */
public enum Need {
  URL("URL", "HOST", "URLS"),
  PROXY("TRUSTED_PROXIES"),
  CA("CA_FILE"),
  DNS("DNS", "DNS_FALLBACK", "HOSTS_APP", "HOSTS_NODE"),
  SSO("OIDC_ENABLED", "OIDC_ISSUER", "OIDC_CLIENT", "OIDC_SECRET"),
  MAIL("SMTP_HOST", "SMTP_PORT", "MAIL_FROM"),
  TIMEZONE("TZ"),
  /** Its pages do not work without it. */
  HTTPS,
  /** Its images are compressed with zstd. */
  ZSTD,
  /** On amd64, its programs use SSE4.2. */
  SSE42;

  static final String PREFIX = "CLOUDY_";

  @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list.
  private final List<String> variables;

  Need(String... names) {
    variables = Stream.of(names).map(name -> PREFIX + name).toList();
  }

  List<String> variables() {
    return variables;
  }

  /** Tells whether the node supplies a variable of that name. */
  public static boolean isVariable(String name) {
    return name.matches(PREFIX + "PORT_[0-9]{1,5}")
        || Stream.of(values()).anyMatch(need -> need.variables.contains(name));
  }
}
