package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What people open from the Internet. It has a port of its own: there no other name leads anywhere,
 * whatever somebody writes into a request once they have a connection.
 *
 * @param sites their ids, by public name
 * @param login the public name at which people log in
 * @param ca the directory of who issues certificates by ACME
 */
public record Outside(
    SortedMap<String, String> sites,
    Map<String, Site> byId,
    Optional<String> login,
    int port,
    String ca,
    Optional<Path> caRoot) {
  /** Nothing is opened from there. */
  public static final Outside NONE =
      new Outside(new TreeMap<>(), Map.of(), Optional.empty(), 0, "", Optional.empty());

  /** Returns all public names. */
  public Set<String> names() {
    Set<String> names = new TreeSet<>(sites.keySet());
    login.ifPresent(names::add);
    return names;
  }

  /** Has Caddy get and renew the certificates, proving each name by TLS at this very port. */
  void automate(ObjectNode tls) {
    Json.texts(tls.withObjectProperty("certificates"), "automate", names());
    ObjectNode policy =
        Json.texts(
            tls.putObject("automation").putArray("policies").addObject(), "subjects", names());
    ObjectNode issuer = policy.putArray("issuers").addObject().put("module", "acme").put("ca", ca);
    caRoot.ifPresent(file -> issuer.putArray("trusted_roots_pem_files").add(file.toString()));
    ObjectNode challenges = issuer.putObject("challenges");
    challenges.putObject("http").put("disabled", true);
    challenges.putObject("tls-alpn").put("alternate_port", port);
  }
}
