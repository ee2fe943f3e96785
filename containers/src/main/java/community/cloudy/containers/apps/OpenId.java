package community.cloudy.containers.apps;

import community.cloudy.containers.apps.FrontDoor.Login;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How an app is told with whom people log in (OpenID Connect): the variables of its compose.yaml
 * that are filled in where the node has a front door, and empty elsewhere.
 *
 * @param url where people open the app
 * @param host the issuer's, for {@code extra_hosts}
 */
public record OpenId(
    String issuer, String client, String secret, Optional<String> url, Optional<String> host) {
  /** The file beneath {@code secrets/} with what vouches for the issuer. */
  static final String ROOT = "community_root";

  /** Checks that the names can be such and differ. */
  public OpenId {
    List<String> names = names(issuer, client, secret, url, host);
    names.forEach(Field::checkName);
    if (Set.copyOf(names).size() < names.size()) {
      throw new IllegalArgumentException("openid names a variable twice. Give each its own");
    }
  }

  private static List<String> names(
      String issuer, String client, String secret, Optional<String> url, Optional<String> host) {
    return Stream.concat(
            Stream.of(issuer, client, secret), Stream.concat(url.stream(), host.stream()))
        .toList();
  }

  /** Returns the names of the variables. */
  public List<String> names() {
    return names(issuer, client, secret, url, host);
  }

  /**
   * Returns a filled-in app with these filled in, too.
   *
   * @param login what the door says; if nothing, the stack keeps what it has
   * @param before its files; none for a new one
   */
  Installation fill(Installation made, Optional<Login> login, Map<String, byte[]> before) {
    Map<String, String> variables = new LinkedHashMap<>(made.variables());
    names().forEach(name -> variables.put(name, kept(name, before)));
    login.map(this::values).ifPresent(variables::putAll);
    Map<String, String> secrets = new LinkedHashMap<>(made.secrets());
    byte[] root = before.getOrDefault(Installation.SECRETS + "/" + ROOT, new byte[0]);
    secrets.put(ROOT, login.map(Login::root).orElse(new String(root, StandardCharsets.UTF_8)));
    return new Installation(made.files(), variables, secrets);
  }

  /** Returns the text of a {@code .env} with what the door says now. */
  String refreshed(String env, Login login) {
    String text = env;
    for (Map.Entry<String, String> value : values(login).entrySet()) {
      text = DotEnv.set(text, value.getKey(), value.getValue());
    }
    return text;
  }

  private Map<String, String> values(Login login) {
    Map<String, String> values =
        new TreeMap<>(
            Map.of(issuer, login.issuer(), client, login.client(), secret, login.secret()));
    url.ifPresent(name -> values.put(name, login.url()));
    host.ifPresent(name -> values.put(name, login.host()));
    return values;
  }

  /** Returns the issuer in a stack's files; empty if they have none. */
  String issuerIn(Map<String, byte[]> files) {
    return kept(issuer, files);
  }

  private static String kept(String name, Map<String, byte[]> before) {
    byte[] env = before.getOrDefault(Installation.ENV, new byte[0]);
    return DotEnv.read(new String(env, StandardCharsets.UTF_8), name).orElse("");
  }
}
