package community.cloudy.services.web;

import static community.cloudy.base.state.StateEntry.Form.JSON;
import static community.cloudy.base.state.StateEntry.Form.LINES;
import static community.cloudy.base.state.StateEntry.Form.TEXT;
import static community.cloudy.base.state.StateEntry.Form.UNCHECKED;
import static community.cloudy.base.state.StateEntry.cache;
import static community.cloudy.base.state.StateEntry.decision;

import community.cloudy.base.Message;
import community.cloudy.base.state.StateEntry;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.PortUse.Audience;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.peer.PeerRoute;
import community.cloudy.services.spi.settings.SettingsException.Problem;
import community.cloudy.services.web.cli.WebCommand;
import community.cloudy.services.web.settings.WebSettings;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A front door: a name and HTTPS for everything on this node that people open in a browser. */
public final class WebModule implements ServiceModule<WebSettings, WebInstance> {
  /** What the community's nodes call a front door. */
  static final String TYPE = "door";

  /** The attribute with the key of a node that asks to be vouched for. */
  static final String KEY = "key";

  /** The attribute of a door at which signed certificates lie. */
  static final String SIGNS = "signs";

  private static final Descriptor DESCRIPTOR =
      new Descriptor(
          "web",
          Map.of("en", "Reverse proxy", "ca", "Proxy invers", "es", "Proxy inverso"),
          Map.of(
              "en", "A host name and HTTPS for each app, even without Internet access.",
              "ca", "Un nom i HTTPS per a cada aplicació d'aquest node, també sense Internet.",
              "es", "Un nombre y HTTPS para cada aplicación de este nodo, también sin Internet."),
          Set.of(RunMode.PROCESS, RunMode.CONTAINER, RunMode.EXTERNAL),
          Set.of(TYPE));

  @Override
  public Descriptor descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public String name() {
    return "reverse-proxy";
  }

  @Override
  public Class<WebSettings> settings() {
    return WebSettings.class;
  }

  @Override
  public List<Problem> check(WebSettings settings) {
    return check(settings, RunMode.PROCESS);
  }

  @Override
  public List<Problem> check(WebSettings settings, RunMode mode) {
    List<Problem> problems = new ArrayList<>();
    if (mode == RunMode.PROCESS && !Files.isExecutable(settings.program())) {
      problems.add(
          new Problem("/program", Message.of("caddy-program-setting", settings.program())));
    }
    for (int i = 0; i < settings.certificates().size(); i++) {
      Message wrong = GivenCertificate.problem(settings.certificates().get(i));
      if (!wrong.isEmpty()) {
        problems.add(new Problem("/certificates/" + i, wrong));
      }
    }
    return problems;
  }

  @Override
  public WebInstance start(WebSettings settings, ModuleContext context) {
    return WebInstance.start(settings, context);
  }

  @Override
  public List<Resource<WebInstance>> resources() {
    return Stream.concat(WebResources.all().stream(), ClientResources.all().stream()).toList();
  }

  @Override
  public List<StateEntry> state() {
    return List.of(
        decision("own/access.json", JSON).asRequired(),
        decision("own/access/*.json", JSON).asRequired(),
        decision("own/lodgers.json", JSON).asRequired(),
        decision("own/" + HomePorts.FILE, JSON),
        decision("own/login.key", LINES),
        decision("own/key.pem", LINES),
        decision("own/lodgers.pem", LINES),
        decision("own/clients", LINES),
        decision("own/openid.keys", LINES),
        decision("own/chain.pem", LINES),
        decision("own/lego", UNCHECKED),
        decision("own/standby", UNCHECKED),
        decision("published", UNCHECKED),
        cache("own/acme-*.json", JSON),
        cache("own/door.env", TEXT),
        cache("own/issuers.json", JSON),
        cache("own/shown", TEXT),
        cache("connections", UNCHECKED).notSaved(),
        cache("work", UNCHECKED).notSaved(),
        cache("shown", UNCHECKED).notSaved());
  }

  @Override
  public boolean takesPort(int port) {
    return port == 80;
  }

  @Override
  public List<Object> commands(Terminal cloudy) {
    return List.of(new WebCommand(cloudy));
  }

  @Override
  public List<String> renewedAfterTheft() {
    return List.of(
        "own/login.key",
        "own/openid.keys",
        "own/key.pem",
        "own/chain.pem",
        "own/shown",
        "own/lego",
        "own/acme-certificate.json",
        "own/acme-attempts.json",
        "own/lodgers.pem");
  }

  @Override
  public List<PortUse> ports(WebSettings settings) {
    return List.of(
        PortUse.tcp(settings.httpPort(), Audience.USERS, "reverse proxy, HTTP", "http_port")
            .with(PortUse.Tunnel.BYPASSED),
        PortUse.tcp(settings.httpsPort(), Audience.USERS, "reverse proxy, HTTPS", "https_port")
            .with(PortUse.Tunnel.CARRIED),
        PortUse.tcp(
                settings.outside().port(),
                Audience.INTERNET,
                "public sites, also by a relay",
                "outside.port")
            .with(PortUse.Tunnel.CARRIED),
        PortUse.tcp(HomePorts.FIRST, Audience.USERS, "apps, for the home network only", "")
            .upTo(HomePorts.LAST));
  }

  @Override
  public List<PeerRoute<WebInstance>> peerRoutes() {
    return List.of(
        PeerRoute.forMembers(
            Published.PATH, (web, caller, exchange) -> web.published().answer(exchange)));
  }
}
