package community.cloudy.services.spi.carry;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.access.ReadRules;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The node's front door, for apps whose names go along to another node. Thread-safe; blocks. */
public interface Doorway {
  /**
   * A web site of an app.
   *
   * @param service of its Compose file
   * @param labels its names below that of its own node
   * @param at its scheme, port and path
   * @param host what it is told to be called; empty means as people call it
   * @param headers what it is told besides
   * @param guarded whether people log in; where no login and no group is named, all who can may
   */
  record Site(
      String service,
      List<String> labels,
      String title,
      ServiceEndpoint at,
      String host,
      Map<String, String> headers,
      boolean guarded,
      List<String> logins,
      List<String> groups) {
    /** Checks what a proxy is given: another node says it. */
    public Site {
      labels = List.copyOf(labels);
      headers = Map.copyOf(headers);
      logins = List.copyOf(logins);
      groups = List.copyOf(groups);
      title = Printable.cut(Printable.plain(title), 100);
      boolean isSound =
          service.matches("[a-zA-Z0-9._-]{1,128}")
              && !labels.isEmpty()
              && labels.stream().allMatch(Delegation::isLabel)
              && host.matches("[A-Za-z0-9.:_\\[\\]-]{0,100}")
              && headers.keySet().stream().allMatch(it -> it.matches("[A-Za-z0-9-]{1,64}"))
              && headers.values().stream().allMatch(it -> it.matches("[ -~&&[^{}]]{0,500}"));
      if (!isSound) {
        throw new IllegalArgumentException("a site is out of bounds");
      }
    }

    /** Returns the same with the name that people are told, and no other. */
    public Site byFirstName() {
      return new Site(
          service, labels.subList(0, 1), title, at, host, headers, guarded, logins, groups);
    }

    /** Returns the same at another place. */
    public Site at(String address, int port) {
      ServiceEndpoint other = new ServiceEndpoint(at.scheme(), address, port, at.path());
      return new Site(service, labels, title, other, host, headers, guarded, logins, groups);
    }
  }

  /** What people get at the names of another node's app. */
  enum Entry {
    /** The names are not served; who may open it still holds at this node's own names. */
    NONE,
    /** The page alone. */
    PAGE,
    /** The app to read, and the page for what would change something. */
    READ,
    /** The same, but a browser that has seen the page may change things. */
    THROW_AWAY,
    /** The app, where the node has it as a stack like any other. */
    OPEN
  }

  /**
   * An app of another node.
   *
   * @param node whose it is
   * @param stack its name here
   * @param sites with the addresses of their containers, if it is shown
   * @param certificate as {@link #vouch} gave it there; empty for none, and then no name is served
   * @param page the port of loopback that is asked for {@link #PAGE}
   */
  record Lodger(
      String node,
      String stack,
      List<Site> sites,
      String certificate,
      Entry entry,
      int page,
      Logins logins,
      ReadRules rules) {
    /** Copies the list, and fills in what files of older releases lack. */
    public Lodger {
      sites = List.copyOf(sites);
      logins = Objects.requireNonNullElse(logins, Logins.NONE);
      rules = Objects.requireNonNullElse(rules, ReadRules.NONE);
    }
  }

  /**
   * How people log in to an app on another node.
   *
   * @param accounts as {@link PortableAccounts#export} gives them; empty for none
   * @param directory the logins that LDAP accounts have at the app's own node, by their ids
   * @param issuer of its single sign-on; empty without one
   * @param redirects where that may send people back to
   */
  record Logins(
      String accounts, Map<String, String> directory, String issuer, List<String> redirects) {
    /** Those of an app that asks the node about nobody. */
    public static final Logins NONE = new Logins("", Map.of(), "", List.of());

    /** Bounds them: another node says them. */
    public Logins {
      directory = Map.copyOf(directory);
      redirects = List.copyOf(redirects);
      if (accounts.length() > 512 << 10
          || directory.size() > 500
          || directory.toString().length() > 100_000
          || !issuer.matches(
              "|https://[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63}){1,8}(:[0-9]{1,5})?/\\.cloudy/openid")) {
        throw new IllegalArgumentException("too many accounts, or a malformed issuer");
      }
    }

    /** Returns the same with other accounts. */
    public Logins withAccounts(String other) {
      return new Logins(other, directory, issuer, redirects);
    }

    /** Shows no secret. */
    @Override
    public String toString() {
      return "Logins[" + issuer + "]";
    }
  }

  /** Where the page is at each name, and at the port that makes it. */
  String PAGE = "/.cloudy/copy";

  /** The cookie of a browser that has seen the page. */
  String SEEN = "__Host-cloudy-copy";

  /** The header that tells the page why it is asked for: {@code change}, or {@code visit}. */
  String WHY = "X-Cloudy-Why";

  /** The header that tells the page which path and query were asked for. */
  String TARGET = "X-Cloudy-Target";

  /** Returns the sites of a stack that has run here since the agent began. */
  List<Site> sites(String stack);

  /** Returns the node's name in DNS; empty until the community has vouched for it. */
  Optional<String> name();

  /** Returns the key that other nodes certify for their apps' names. */
  String key();

  /**
   * Certifies another node's key for some names below this one's, and for no other.
   *
   * @param before is returned while it is good for the same
   * @throws ServiceException if nobody vouches for this node
   */
  String vouch(List<String> labels, String key, String before);

  /** Returns why an app cannot be let in as it is described; empty if it can. */
  Optional<String> refusal(Lodger lodger);

  /** Serves these apps and no others, also after a restart; returns once it does. */
  void lodge(List<Lodger> lodgers);

  /**
   * Returns the logins of a stack with these sites; while it is down, the issuer of {@code before}.
   */
  default Logins logins(String stack, List<Site> sites, Logins before) {
    return Logins.NONE;
  }

  /** Returns the URL of the page of another node's app, under this node's own name. */
  default Optional<String> standbyPage(String stack) {
    return Optional.empty();
  }

  /**
   * Returns why DNS, the certificate or the accounts would keep people out of another node's app.
   */
  default Optional<Message> check(String stack) {
    return Optional.empty();
  }

  /** Logs in and opens another node's app through the proxy, and returns what went wrong. */
  default Optional<Message> visit(String stack) {
    return Optional.empty();
  }
}
