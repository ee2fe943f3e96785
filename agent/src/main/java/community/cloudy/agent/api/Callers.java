package community.cloudy.agent.api;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.tenants.TenantRules;
import community.cloudy.agent.api.tenants.TenantView;
import community.cloudy.agent.people.People;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Sessions;
import community.cloudy.auth.Tokens;
import community.cloudy.base.Message;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;

/**
 * Finds out who calls: by the socket the kernel's word counts, over TCP a token or else a session.
 */
final class Callers {
  private static final String AS = "X-Cloudy-As";
  private static final String BEARER = "Bearer ";
  private static final String DOOR = community.cloudy.services.spi.People.COOKIE;
  private static final InetAddress UNKNOWN = InetAddress.getLoopbackAddress();

  private final Node node;
  private final People people;
  private final Supplier<SocketUsers> socketUsers;
  private final Supplier<Proxies> proxies;
  private final String ownCookie;

  Callers(Node node, Supplier<SocketUsers> socketUsers) {
    this.node = node;
    people = node.people();
    this.socketUsers = socketUsers;
    List<String> trusted = node.config().api().trustedProxies();
    Proxies configured = new Proxies(trusted);
    Proxies withDoor =
        new Proxies(Stream.concat(trusted.stream(), Stream.of("127.0.0.1/32")).toList());
    proxies = () -> node.modules().dashboard().hasProxy() ? withDoor : configured;
    ownCookie = Caller.ownCookie(node);
  }

  Caller of(Request request) {
    ConnectionMetaData connection = request.getConnectionMetaData();
    if (connection.getConnector() instanceof UnixDomainServerConnector) {
      return new Caller(atSocket(connection), Optional.empty(), Optional.empty());
    }
    Proxies.Origin origin = proxies.get().origin(address(connection), request.getHeaders());
    Optional<InetAddress> address = Optional.of(origin.address());
    boolean secure = Proxies.isSecure(request.getHeaders());
    String authorization = request.getHeaders().get(HttpHeader.AUTHORIZATION);
    if (authorization != null) {
      // Who shows a token means it: a session beside it does not count.
      return new Caller(byToken(authorization), address, Optional.empty(), origin.veiled(), secure);
    }
    Optional<Secret> id = cookie(request, secure || request.isSecure());
    Optional<Person> person =
        id.flatMap(people.sessions()::find)
            .map(Sessions.Session::person)
            .flatMap(people.accounts()::current);
    return new Caller(
        person,
        address,
        person.flatMap(known -> id),
        origin.veiled(),
        secure,
        new Caller.Browser(
            Request.getServerName(request).toLowerCase(Locale.ROOT),
            Objects.requireNonNullElse(request.getHeaders().get(HttpHeader.USER_AGENT), ""),
            id));
  }

  /**
   * Returns in which capacity somebody calls a route. A tenant with another role acts as a tenant
   * where that role is not enough, or where they ask to; never with the rights of both.
   */
  Caller at(Route route, Caller caller, Request request) {
    Role needed = route.role().orElse(Role.GUEST);
    if (caller.person().isEmpty()
        || caller.isTenant()
        || (needed != Role.TENANT && !TenantRules.opens(route))) {
      return caller;
    }
    boolean asks = request.getHeaders().contains(AS, "tenant");
    // Below an operator, what somebody enrols for or changes can only be their own.
    Role enough = needed == Role.TENANT && route.changes() ? Role.OPERATOR : needed;
    if (!asks && caller.known().role().includes(enough)) {
      return caller;
    }
    if (isLoggedIn(caller, request)
        && new TenantView(node, caller.known().login()).hasTenantAccount()) {
      return caller.asTenant();
    }
    if (asks) {
      throw new ApiException(ProblemCode.FORBIDDEN, Message.of("tenant-role-needed"));
    }
    return caller;
  }

  /** A script's token has only its own role, and a unix user is not the account of that name. */
  private boolean isLoggedIn(Caller caller, Request request) {
    return caller.session().isPresent()
        || (!caller.viaSocket()
            && Optional.ofNullable(request.getHeaders().get(HttpHeader.AUTHORIZATION))
                .flatMap(this::token)
                .filter(Tokens.Token::isLogin)
                .isPresent());
  }

  /** Tells whether what proved who {@code caller} is still would; that is no use of a session. */
  boolean isStillKnown(Caller caller, Request request) {
    return caller
        .session()
        .map(people.sessions()::isOpen)
        .orElseGet(() -> of(request).person().equals(caller.person()));
  }

  private Optional<Person> atSocket(ConnectionMetaData connection) {
    Object transport = connection.getConnection().getEndPoint().getTransport();
    if (transport instanceof SocketChannel channel) {
      try {
        return Optional.of(
            socketUsers.get().person(channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user()));
      } catch (IOException e) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static InetAddress address(ConnectionMetaData connection) {
    return connection.getRemoteSocketAddress() instanceof InetSocketAddress remote
            && remote.getAddress() != null
        ? remote.getAddress()
        : UNKNOWN;
  }

  private Optional<Person> byToken(String authorization) {
    return token(authorization).map(Tokens.Token::person).flatMap(people.accounts()::current);
  }

  private Optional<Tokens.Token> token(String authorization) {
    if (!authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return Optional.empty();
    }
    Secret secret = Secret.of(authorization.substring(BEARER.length()).strip());
    return people.tokens().verify(secret);
  }

  /**
   * An app below the node's name can set cookies for it, but none that begins with __Host-. With
   * TLS a browser has that one and says so: what it sends besides may be the session of whoever
   * made the app. Programs send what they were given.
   */
  private Optional<Secret> cookie(Request request, boolean secure) {
    boolean isBrowser = request.getHeaders().contains("Sec-Fetch-Site");
    Stream<String> names =
        secure && isBrowser ? Stream.of(DOOR) : Stream.of(DOOR, ownCookie, Caller.COOKIE);
    return names
        .flatMap(
            name ->
                Request.getCookies(request).stream()
                    .filter(cookie -> cookie.getName().equals(name)))
        .map(HttpCookie::getValue)
        .map(Secret::of)
        .filter(id -> people.sessions().isOpen(id) || people.sessions().isRemembered(id))
        .findFirst();
  }
}
