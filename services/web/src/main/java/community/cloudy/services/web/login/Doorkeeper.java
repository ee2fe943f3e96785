package community.cloudy.services.web.login;

import community.cloudy.base.Message;
import community.cloudy.services.spi.AppTiles;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.spi.render.Rights;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import community.cloudy.services.spi.workload.OpenConnections;
import community.cloudy.services.web.caddy.Guard;
import community.cloudy.services.web.caddy.Home;
import community.cloudy.services.web.caddy.MaintenancePage;
import community.cloudy.services.web.caddy.Note;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers Caddy, and nobody else, who may pass; there is no server until it is needed. */
public final class Doorkeeper implements AutoCloseable {
  /** Above the ports that Linux gives to outgoing connections. */
  private static final int FIRST_PORT = 61_000;

  private static final int PORTS = 4_000;
  private static final Pattern CLIENT =
      Pattern.compile("\\[?([0-9A-Fa-f.:]+)(?:%[^\\]]*)?]?:([0-9]{1,5})");
  private static final long FIRST_SITES_SECONDS = 5;

  private final CountDownLatch serving = new CountDownLatch(1);
  private final Gate gate;

  private final BiFunction<People, BiFunction<Asked, Places, Answer>, Gate> gates;
  private volatile Function<Asked, Optional<Answer>> others = asked -> Optional.empty();
  private final String secret;
  private final String healthToken;
  private final Listener server = new Listener(this::handle);
  private final Notes notes;
  private final People people;
  private final OpenConnections streams;
  private final ModuleContext.Cancellable leaving;
  private volatile Places places = new Places(Map.of(), Set.of(), Set.of(), 443);

  /**
   * Makes one.
   *
   * @param key for people's passes, as {@link Opaque} makes them
   * @param caddy the rights of who runs Caddy
   * @param openid answers what is below {@link Guard#OPENID}
   */
  public Doorkeeper(
      ModuleContext context, String key, Rights caddy, BiFunction<Asked, Places, Answer> openid) {
    secret = Opaque.hash("door " + key);
    healthToken = Opaque.next(context.random());
    Seal seal = new Seal(Base64.getUrlDecoder().decode(key), context.random());
    AppTiles tiles = context.find(AppTiles.class).orElse(id -> AppTiles.Tile.PLAIN);
    // The box's title is not for the Internet, and not that of the people whom it stands in for.
    FamilyPage own = new FamilyPage(at -> at.isOutside() ? at.host() : context.title(), tiles);
    FamilyPage foreign = new FamilyPage(Origin::host, tiles);
    gates =
        (lodgers, provider) ->
            new Gate(lodgers, context.random(), context.clock(), seal, provider, foreign);
    gate = new Gate(context.people(), context.random(), context.clock(), seal, openid, own);

    notes = new Notes(Opaque.hash("notes " + key).substring(0, 22), caddy, context.clock());
    people = context.people();
    streams = new OpenConnections(people, context.clock(), context.folder().resolve("connections"));
    leaving = people.onLeave(notes::clear);
  }

  /** Returns what Caddy proves itself by: the same as long as the key is. */
  public String secret() {
    return secret;
  }

  /**
   * Returns the headers with which the node's own health check passes as nobody. No site sees them.
   */
  public Map<String, String> healthPass() {
    return Map.of(Guard.DEVICE, healthToken, MaintenancePage.PASS, maintenancePass());
  }

  /** Returns what passes the maintenance page, also one that an earlier agent has put up. */
  public String maintenancePass() {
    return Opaque.hash("maintenance " + secret);
  }

  /**
   * Returns the host and port at which it answers. Unless it is taken, the port is the same after a
   * restart, because Caddy retries it for the visitors who came meanwhile.
   */
  public synchronized String dial() {
    for (int port : List.of(FIRST_PORT + Math.floorMod(secret.hashCode(), PORTS), 0)) {
      if (server.places().isEmpty()) {
        server.open(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
      }
    }
    return server.places().stream()
        .findFirst()
        .map(at -> at.getAddress().getHostAddress() + ":" + at.getPort())
        .orElseThrow(
            () ->
                new ServiceException(
                    Code.FAILED,
                    Message.of("people-not-asked-to-log-in", Message.uncoded(server.problem()))));
  }

  /** Returns the folder in which Caddy finds who was let in. */
  public Path notes() {
    return notes.folder();
  }

  /** Returns a separate login for other people than this node's. */
  public BiFunction<Asked, Places, Answer> loginFor(
      People people, BiFunction<Asked, Places, Answer> openid) {
    return gates.apply(people, openid)::answer;
  }

  /** Has {@code logins} answer the requests that are theirs, instead of this node's login. */
  public void askFirst(Function<Asked, Optional<Answer>> logins) {
    others = logins;
  }

  /** Tells what the door serves from now on. */
  public void serve(Places now) {
    places = now;
    notes.clear();
    serving.countDown();
  }

  /** Returns a device's link to a site on the home network, unless it is away or needs none. */
  public Optional<String> homeLink(
      String id, Optional<String> session, InetAddress device, String usedHost) {
    Places now = places;
    return now.home()
        .map(Home::network)
        .filter(it -> it.holds(device))
        .map(it -> new Origin(now, it.hostFor(device, usedHost), Home.LOGIN))
        .flatMap(
            at ->
                now.app(id)
                    .filter(app -> !at.isDirect(app))
                    .flatMap(at::urlOf)
                    .map(
                        url -> session.map(it -> gate.link(at, id, it, device)).orElse(url + "/")));
  }

  /** Returns the present sites on the home network whose forms were refused for their origin. */
  public List<String> refusedForms() {
    return gate.refusedForms().stream()
        .filter(id -> places.home().isPresent() && places.app(id).isPresent())
        .sorted()
        .toList();
  }

  /** Has Caddy ask about everybody again: sessions end by themselves, too. */
  public void askAgain() {
    notes.clear();
  }

  private void handle(Exchange exchange) throws IOException {
    Asked asked = Asked.of(exchange);
    boolean isDoor = Opaque.same(asked.header(Guard.PROOF), secret);
    Answer answer =
        isDoor
            ? judged(asked)
            : Answer.text(403, "text/plain", "Come through the reverse proxy.\n");
    answer.send(exchange);
  }

  private Answer judged(Asked asked) {
    if (asked.path().equals(Guard.ASK) && Opaque.same(asked.header(Guard.DEVICE), healthToken)) {
      Answer nobody = new Answer(Guard.AS_IT_IS, "", "", List.of());
      for (String header : Guard.WHO) {
        nobody = nobody.with(header, "");
      }
      return nobody;
    }
    awaitSites();
    if (asked.isHome()) {
      // Other nodes' apps are not served there, and a note does not say which device it is for.
      return own(asked);
    }
    int turn = notes.turn();
    Answer answer = others.apply(asked).orElseGet(() -> own(asked));
    if (asked.path().equals(Guard.ASK) && answer.status() == Answer.PASSES) {
      String pass = asked.cookie(Note.COOKIE).orElse("");
      notes.leave(
          new Note(asked.host(), pass, Guard.WHO.stream().map(answer::header).toList()), turn);
    }
    return answer;
  }

  private Answer own(Asked asked) {
    Answer answer = gate.answer(asked, places);
    Matcher client = CLIENT.matcher(asked.header(Guard.STREAM));
    if (asked.path().equals(Guard.ASK) && answer.status() / 100 == 2 && client.matches()) {
      streams.admit(
          client.group(1),
          Integer.parseInt(client.group(2)),
          answer.header(Guard.USER),
          asked.host() + " " + asked.header(Guard.HOME),
          Duration.ZERO);
    }
    return answer;
  }

  /** Closes the WebSockets and event streams of people who may no longer open their site. */
  public void closeLostStreams(Workload caddy) {
    streams.enforce(
        caddy,
        port -> true,
        (login, site) -> {
          String[] parts = site.split(" ", 2);
          return new Origin(places, parts[0], parts[1])
              .site().filter(it -> it.allowed().isPresent()).stream()
                  .allMatch(it -> people.visitorOf(login).filter(it::admits).isPresent());
        });
  }

  /** The port opens a moment before the first sites are known. */
  private void awaitSites() {
    try {
      boolean unused = serving.await(FIRST_SITES_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends what outlives the agent: nobody passes any more. */
  public void end() {
    close();
    notes.end();
  }

  @Override
  public void close() {
    leaving.close();
    streams.handOver();
    server.close();
  }
}
