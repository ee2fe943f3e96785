package community.cloudy.services.web.caddy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Keeps an app's session from other apps and other people. The value of each cookie that scripts
 * cannot read is marked, and a cookie with another mark is dropped. Its name stays, because apps
 * delete cookies without saying HttpOnly.
 */
public final class AppCookies {
  /** The cookie that says who got the other cookies of a host. */
  public static final String OWNER = "__Host-cloudy-owner";

  private AppCookies() {}

  /** At a home port, the mark is the port and, behind the login, the account. */
  static void byPort(ObjectNode proxy, int port, boolean hasLogin) {
    // PHP's sessions lack HttpOnly by default, and have one name in every app.
    Json.replace(
        set(proxy), "(?i)^([^=;]*(?:sess[^=;]*|sid))(=.*)$", "$1." + port + "$2; HttpOnly");
    // One that an earlier release has set without the port would hide the new one.
    Json.replace(sent(proxy), "(?i)(sess[^=;.]*|sid)=cloudy\\.", "$1=cloudy.0.");
    sent(proxy).addObject().put("search", "." + port + "=cloudy.").put("replace", "=cloudy.");
    // An app that knows its HTTPS name sets cookies that a browser would refuse here.
    Json.replace(set(proxy), "(?i)(?:;\\s*(?:secure|partitioned|samesite=none)\\s*)+(;|$)", "$1");
    Json.replace(sent(proxy), "(?:^|;)\\s*cloudy[-_][^;]*", "");
    mark(proxy, port + (hasLogin ? "-{http.vars." + Guard.COOKIE_OWNER + "}" : ""));
  }

  /** At a private site's name, it is the account. Programs have no such cookie, and get no mark. */
  static void byAccount(ObjectNode proxy) {
    mark(proxy, "0-{http.request.cookie." + OWNER + "}");
    set(proxy).addObject().put("search", "=cloudy.0-.").put("replace", "=");
  }

  private static void mark(ObjectNode proxy, String owner) {
    String mark = "=cloudy." + owner + ".";
    // Caddy 2.6 fills in no placeholder in a regular expression.
    sent(proxy).addObject().put("search", mark).put("replace", "=");
    Json.replace(sent(proxy), "(?:^|;)[^=;]*=cloudy\\.[0-9]+[-.][^;]*", "");
    Json.replace(sent(proxy), "^;\\s*", "");
    Json.replace(set(proxy), "(?i)^([^=;]*)=(.*;\\s*httponly\\s*(?:;.*)?)$", "$1" + mark + "$2");
  }

  private static ArrayNode sent(ObjectNode proxy) {
    return proxy.withArray("/headers/request/replace/Cookie");
  }

  private static ArrayNode set(ObjectNode proxy) {
    return proxy.withArray("/headers/response/replace/Set-Cookie");
  }
}
