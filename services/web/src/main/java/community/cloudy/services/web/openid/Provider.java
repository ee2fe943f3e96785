package community.cloudy.services.web.openid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.People.Visitor;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.login.Answer;
import community.cloudy.services.web.login.Asked;
import community.cloudy.services.web.login.KeptText;
import community.cloudy.services.web.login.Known;
import community.cloudy.services.web.login.Opaque;
import community.cloudy.services.web.login.Pages;
import community.cloudy.services.web.login.Places;
import community.cloudy.services.web.openid.Grants.Grant;
import community.cloudy.services.web.openid.Grants.Issued;
import community.cloudy.services.web.settings.Allowed;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The provider at the node's own name (OpenID Connect Core 1.0, Discovery 1.0, RP-Initiated Logout
 * 1.0 and OAuth 2.0 Form Post Response Mode). Its keys are read, or made, when an app asks first.
 * Thread-safe.
 */
public final class Provider {
  private static final String BASIC = "Basic ";
  private static final String BEARER = "Bearer ";

  /** Followed by the host of the issuer in whose name the answer is given. */
  private static final String AUTHORIZE_FOR = "authorize/";

  private final People people;
  private final InstantSource clock;
  private final Clients clients;
  private final Grants grants;
  private final KeptText keyFile;
  private final Optional<Foreign> foreign;
  private Optional<Keys> keys = Optional.empty();
  private volatile Kept kept = new Kept(Set::of, "");

  private record Kept(Supplier<Set<String>> hosts, String login) {
    boolean has(String host) {
      return hosts.get().contains(host);
    }
  }

  /**
   * Makes one that keeps what it must in {@code folder}.
   *
   * @param key of the login, from which the secrets of this node's apps follow
   */
  public Provider(ModuleContext context, Path folder, String key) {
    people = context.people();
    foreign = Optional.empty();
    clock = context.clock();
    clients = new Clients(new KeptText(folder.resolve("clients")), context.random(), key);
    grants = new Grants(clock, context.random());
    keyFile = new KeptText(folder.resolve("openid.keys"));
  }

  /** Another node's issuer, and the provider whose keys sign for it. */
  private record Foreign(String issuer, Provider signer) {}

  private Provider(Foreign foreign, People people, Clients clients, RandomGenerator random) {
    this.foreign = Optional.of(foreign);
    this.people = people;
    this.clients = clients;
    clock = foreign.signer().clock;
    keyFile = foreign.signer().keyFile;
    grants = new Grants(clock, random);
  }

  /** Returns a provider for other people under another node's issuer, without any client yet. */
  public Provider forIssuer(String issuer, People others, RandomGenerator random) {
    return new Provider(new Foreign(issuer, this), others, clients.empty(), random);
  }

  /** Returns the discovery document of such an issuer, whose name browsers do not reach. */
  public static Answer discovery(String issuer, String authorization) {
    return Answer.json(
        200,
        Discovery.of(issuer)
            .put("authorization_endpoint", authorization)
            .without("end_session_endpoint"));
  }

  /** Also answers apps at the issuers with these hosts, and sends their users to {@code login}. */
  public void keepIssuers(Supplier<Set<String>> hosts, String login) {
    kept = new Kept(hosts, login);
  }

  /** Returns the apps that may ask. */
  public Clients clients() {
    return clients;
  }

  /** Tells whether there is an app that may ask. */
  public boolean hasClients() {
    return !clients.all().isEmpty();
  }

  private synchronized Keys keys() {
    if (keys.isEmpty()) {
      keys = foreign.map(it -> it.signer().keys()).or(() -> Optional.of(new Keys(keyFile, clock)));
    }
    return keys.get();
  }

  /** Signs with another key from now on; apps find it by themselves. */
  public void renewKey() {
    keys().renew();
  }

  /** Answers what is below {@link Guard#OPENID}. */
  public Answer answer(Asked asked, Places places) {
    String path = asked.path().substring(Guard.OPENID.length());
    boolean isForOther = path.startsWith(AUTHORIZE_FOR);
    String host = isForOther ? path.substring(AUTHORIZE_FOR.length()) : asked.host();
    if (foreign.isEmpty() && !places.bases().contains(host) && !kept.has(host)) {
      return Pages.of(asked).says(404, "gone");
    }
    String issuer = foreign.map(Foreign::issuer).orElseGet(() -> issuer(host, places));
    return switch (isForOther ? "authorize" : path) {
      case ".well-known/openid-configuration" ->
          shared(asked, () -> Answer.json(200, document(issuer, host, places)));
      case "keys" -> shared(asked, () -> Answer.json(200, keys().shown()));
      case "authorize" -> authorize(asked, places, issuer);
      case "token" -> shared(asked, () -> token(asked, places, issuer));
      case "userinfo" -> shared(asked, () -> userinfo(asked, places));
      case "logout" -> logout(asked);
      default -> Pages.of(asked).says(404, "gone");
    };
  }

  /**
   * Lets apps that run in a browser read an answer, wherever they come from: no cookie counts here,
   * but a code or a token that they show, and with {@code *} browsers keep back what was asked with
   * cookies.
   */
  private static Answer shared(Asked asked, Supplier<Answer> answer) {
    Answer given =
        asked.method().equals("OPTIONS")
            ? Answer.text(204, "text/plain", "")
                .with("Access-Control-Allow-Methods", "GET, POST")
                .with("Access-Control-Allow-Headers", "Authorization, Content-Type")
                .with("Access-Control-Max-Age", "3600")
            : answer.get();
    return given.with("Access-Control-Allow-Origin", "*");
  }

  /** Only the app calls its issuer's host: browsers may neither find nor trust that name. */
  private ObjectNode document(String issuer, String host, Places places) {
    Kept now = kept;
    ObjectNode json = Discovery.of(issuer);
    if (now.has(host) && !host.equals(now.login())) {
      String login = places.url(now.login()) + Guard.OPENID;
      json.put("authorization_endpoint", login + AUTHORIZE_FOR + host);
      json.put("end_session_endpoint", login + "logout");
    }
    return json;
  }

  private static String issuer(String host, Places places) {
    return places.url(host) + Guard.OPENID.substring(0, Guard.OPENID.length() - 1);
  }

  private Answer authorize(Asked asked, Places places, String issuer) {
    if (asked.isPost()) {
      return again(asked);
    }
    Optional<Question> question =
        clients
            .find(asked.field("client_id"))
            .map(client -> new Question(client, asked))
            .filter(known -> known.client().takes(known.redirect()));
    if (question.isEmpty()) {
      return Pages.of(asked).says(400, "stranger");
    }
    Question known = question.get();
    Optional<String> problem = known.problem();
    if (problem.isPresent()) {
      return back(known, issuer, "error", problem.get());
    }
    Optional<String> session = asked.cookie(People.COOKIE);
    Optional<Visitor> visitor = session.flatMap(people::visitor);
    boolean isFresh = visitor.filter(who -> isFresh(who, known)).isPresent();
    if (!isFresh) {
      return known.prompts("none")
          ? back(known, issuer, "error", "login_required")
          : login(asked, visitor.isPresent());
    } else if (!mayOpen(visitor.get(), known.redirect(), places)) {
      return back(known, issuer, "error", "access_denied");
    }
    Grant grant =
        new Grant(
            known.client().name(),
            session.orElseThrow(),
            known.redirect(),
            asked.field("code_challenge"),
            asked.field("nonce"),
            known.scopes());
    return back(known, issuer, "code", grants.begin(grant));
  }

  /** Has the browser ask by GET: a form of the app comes without the cookie of the session. */
  private static Answer again(Asked asked) {
    return Answer.to(asked.path() + "?" + query(asked.fields()));
  }

  private boolean isFresh(Visitor who, Question question) {
    long seconds = Duration.between(who.since(), clock.instant()).toSeconds();
    // An app that knows them asks for nobody else.
    boolean isMeant =
        keys()
            .read(question.asked().field("id_token_hint"))
            .filter(hint -> !hint.path("sub").asText().equals(who.login()))
            .isEmpty();
    return isMeant && !question.prompts("login") && seconds <= question.mostSeconds();
  }

  /**
   * Who may not open an app's site is not told to it either; nor is a tenant, unless a rule admits
   * them.
   */
  private static boolean mayOpen(Visitor who, String redirect, Places places) {
    return Client.uri(redirect)
        .map(URI::getHost)
        .flatMap(places::at)
        .map(site -> site.admits(who))
        .orElseGet(() -> Allowed.HOUSEHOLD.admits(who));
  }

  /** Has people log in and come back here; an app that wants them to do so anew asks once. */
  private static Answer login(Asked asked, boolean again) {
    Map<String, String> fields = new TreeMap<>(asked.fields());
    fields.keySet().removeAll(Set.of("prompt", "id_token_hint"));
    Map<String, String> login = new TreeMap<>();
    login.put("to", asked.path() + "?" + query(fields));
    login.put("login", asked.field("login_hint"));
    login.put("again", again ? "yes" : "");
    login.values().removeIf(String::isEmpty);
    return Answer.to("/.cloudy/login?" + query(login));
  }

  private static String query(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(field -> encoded(field.getKey()) + "=" + encoded(field.getValue()))
        .collect(Collectors.joining("&"));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /** Sends people back to the app, which knows by {@code iss} who answers (RFC 9207). */
  private static Answer back(Question question, String issuer, String name, String value) {
    Map<String, String> fields = new TreeMap<>(Map.of(name, value, "iss", issuer));
    String state = question.asked().field("state");
    if (!state.isEmpty()) {
      fields.put("state", state);
    }
    return question.wantsForm()
        ? Pages.of(question.asked()).sends(question.redirect(), fields)
        : Answer.to(with(question.redirect(), query(fields)));
  }

  private static String with(String url, String query) {
    return url + (url.contains("?") ? "&" : "?") + query;
  }

  private Answer token(Asked asked, Places places, String issuer) {
    Optional<Client> client = client(asked);
    if (!asked.isPost()) {
      return refused(400, "invalid_request");
    } else if (client.isEmpty()) {
      return refused(401, "invalid_client").with("WWW-Authenticate", "Basic realm=\"cloudy\"");
    }
    boolean isCode = asked.field("grant_type").equals("authorization_code");
    if (!isCode && !asked.field("grant_type").equals("refresh_token")) {
      return refused(400, "unsupported_grant_type");
    }
    String name = client.get().name();
    Optional<Issued> issued =
        grants.trade(
            asked.field(isCode ? "code" : "refresh_token"),
            isCode,
            grant -> grant.client().equals(name) && (!isCode || isProven(grant, asked)));
    return issued
        .flatMap(
            given -> holder(given.grant(), places).map(who -> tokens(given, who, issuer, isCode)))
        .orElseGet(() -> refused(400, "invalid_grant"));
  }

  /** Returns whose grant that is, while they are logged in and may still open the app's site. */
  private Optional<Visitor> holder(Grant grant, Places places) {
    return people.visitor(grant.session()).filter(who -> mayOpen(who, grant.redirect(), places));
  }

  private static Answer refused(int status, String error) {
    return Answer.json(status, JsonNodeFactory.instance.objectNode().put("error", error));
  }

  private static boolean isProven(Grant grant, Asked asked) {
    String verifier = asked.field("code_verifier");
    String challenge = verifier.isEmpty() ? "" : Opaque.hash(verifier);
    return grant.redirect().equals(asked.field("redirect_uri"))
        && grant.challenge().equals(challenge);
  }

  /** Finds who calls, by either of the ways to say a secret (RFC 6749, 2.3.1). */
  private Optional<Client> client(Asked asked) {
    String name = asked.field("client_id");
    String secret = asked.field("client_secret");
    String authorization = asked.header("Authorization");
    if (authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      try {
        byte[] text = Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
        String[] both = new String(text, StandardCharsets.UTF_8).split(":", 2);
        name = URLDecoder.decode(both[0], StandardCharsets.UTF_8);
        secret = both.length == 2 ? URLDecoder.decode(both[1], StandardCharsets.UTF_8) : "";
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }
    String hash = secret.isEmpty() ? "" : Opaque.hash(secret);
    return clients.find(name).filter(known -> Opaque.same(known.secret(), hash));
  }

  private Answer tokens(Issued issued, Visitor who, String issuer, boolean isFirst) {
    Grant grant = issued.grant();
    long now = clock.instant().getEpochSecond();
    ObjectNode id = claims(who, grant, URI.create(issuer).getHost());
    id.put("iss", issuer).put("aud", grant.client()).put("iat", now);
    id.put("exp", now + Grants.ACCESS.toSeconds()).put("auth_time", who.since().getEpochSecond());
    if (isFirst && !grant.nonce().isEmpty()) {
      id.put("nonce", grant.nonce());
    }
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("access_token", issued.access()).put("token_type", "Bearer");
    json.put("expires_in", Grants.ACCESS.toSeconds()).put("refresh_token", issued.refresh());
    json.put("scope", String.join(" ", grant.scopes())).put("id_token", keys().sign(id));
    return Answer.json(200, json).with("Pragma", "no-cache");
  }

  private static ObjectNode claims(Visitor who, Grant grant, String node) {
    Known known = new Known(who, node);
    ObjectNode claims = JsonNodeFactory.instance.objectNode().put("sub", who.login());
    if (grant.scopes().contains("profile")) {
      claims.put("name", who.name()).put("preferred_username", who.login());
    }
    if (grant.scopes().contains("email")) {
      claims.put("email", known.email());
      if (known.isOwnEmail()) {
        claims.put("email_verified", true);
      }
    }
    if (grant.scopes().contains("profile") || grant.scopes().contains("groups")) {
      known.groups().forEach(claims.putArray("groups")::add);
    }
    return claims;
  }

  private Answer userinfo(Asked asked, Places places) {
    String authorization = asked.header("Authorization");
    String token =
        authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
            ? authorization.substring(BEARER.length()).strip()
            : asked.isPost() ? asked.field("access_token") : "";
    return grants
        .access(token)
        .flatMap(grant -> holder(grant, places).map(who -> claims(who, grant, asked.host())))
        .map(claims -> Answer.json(200, claims))
        .orElseGet(
            () ->
                refused(401, "invalid_token")
                    .with("WWW-Authenticate", "Bearer error=\"invalid_token\""));
  }

  /** Logs out at once who comes from an app that proves it knows them; others are asked. */
  private Answer logout(Asked asked) {
    if (asked.isPost()) {
      return again(asked);
    }
    Optional<String> session = asked.cookie(People.COOKIE);
    Optional<Visitor> visitor = session.flatMap(people::visitor);
    Optional<JsonNode> hint = keys().read(asked.field("id_token_hint"));
    boolean isTheirs =
        visitor
            .filter(
                who -> hint.filter(id -> id.path("sub").asText().equals(who.login())).isPresent())
            .isPresent();
    if (visitor.isPresent() && !isTheirs) {
      return Answer.to("/.cloudy/logout");
    }
    session.ifPresent(people::leaveDevice);
    String name = hint.map(id -> id.path("aud").asText()).orElse(asked.field("client_id"));
    String to = asked.field("post_logout_redirect_uri");
    String state = asked.field("state");
    return clients
        .find(name)
        .filter(client -> client.isHome(to))
        .map(client -> Answer.to(state.isEmpty() ? to : with(to, query(Map.of("state", state)))))
        .orElseGet(() -> Answer.to("/.cloudy/logout"))
        .taking(People.COOKIE);
  }
}
