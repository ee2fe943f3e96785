package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.access.SiteLabels;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.ExecResult;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.stacks.StackException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Asks installed apps: by commands in their containers, and as a visitor. Thread-safe; blocks. */
public record RunningApps(Engine engine, Supplier<FrontDoor> door, Supplier<String> address) {
  private static final String LABEL = "cloudy.service.";
  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final int MAX_OUTPUT = 4000;
  private static final Duration SETTLED = Duration.ofSeconds(45);
  private static final Pattern VERSION =
      Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]+(\\.[0-9]+){1,5}");

  private Stream<Container> containers(String stack) {
    return engine.containers().list(Map.of(ComposeLabels.PROJECT, stack)).stream()
        .filter(it -> it.state() == ContainerState.RUNNING)
        .sorted(Comparator.comparing(Container::name));
  }

  /** Runs a command with more arguments, and returns what it printed. */
  String run(String stack, App.Hook hook, List<String> arguments) {
    Container container =
        containers(stack)
            .filter(it -> hook.service().equals(it.labels().get(ComposeLabels.SERVICE)))
            .findFirst()
            .orElseThrow(
                () -> new StackException(Code.CONFLICT, Message.of("app-not-running", stack)));
    ExecResult result =
        engine
            .containers()
            .exec(
                container.id(),
                Stream.concat(hook.command().stream(), arguments.stream()).toList(),
                LONGEST,
                MAX_OUTPUT);
    if (result.exitCode() != 0) {
      throw new StackException(
          Code.FAILED,
          Message.of(
              "app-command-failed",
              stack,
              result.exitCode(),
              Printable.lines((result.stdout() + result.stderr()).strip())));
    }
    return Printable.lines(result.stdout().strip());
  }

  /** Runs one of an app's actions with what was filled in, and returns what it printed. */
  public String act(String stack, App app, String id, Map<String, String> values) {
    AppContract.Action action =
        app.contract().actions().stream()
            .filter(it -> it.id().equalsIgnoreCase(id))
            .findFirst()
            .orElseThrow(
                () ->
                    new StackException(
                        Code.NOT_FOUND, Message.of("app-no-action", Printable.of(id), stack)));
    return run(stack, action.hook(), Form.arguments(app, action.fields(), values));
  }

  /** Returns the version that the program reports. */
  String version(String stack, AppContract.VersionCheck check) {
    String output = run(stack, check.hook(), List.of());
    Matcher version = VERSION.matcher(output);
    if (!version.find()) {
      throw new StackException(
          Code.FAILED, Message.of("app-version-wrong", stack, output, check.atLeast()));
    }
    return version.group().replace('-', '.');
  }

  /** Returns the version that the program reports; empty if it cannot be asked. */
  public Optional<String> version(String stack, App app) {
    try {
      return app.contract().versionCheck().map(check -> version(stack, check));
    } catch (StackException e) {
      return Optional.empty();
    }
  }

  /**
   * Opens a stack's site by its name through the reverse proxy, or without HTTPS by its port or
   * that on the home network.
   *
   * @return what a visitor would find wrong; empty also if there is no site or nothing to ask
   */
  public Optional<Message> visit(String stack, Optional<App> app) {
    Optional<Container> site = site(stack);
    try {
      return site.isEmpty() ? Optional.empty() : visit(stack, site.get(), app);
    } catch (IOException e) {
      // The proxy and the announced port have health checks of their own.
      return Optional.empty();
    }
  }

  Optional<Container> site(String stack) {
    return containers(stack)
        .filter(it -> hasSite(it) && it.labels().containsKey(LABEL + "path"))
        .findFirst();
  }

  /** Tells whether a container's labels say that it has web pages. */
  public static boolean hasSite(Container container) {
    String type = container.labels().getOrDefault(LABEL + "type", "");
    String usual = type.equals("web") || type.equals("website") ? "/" : "";
    return !type.isEmpty()
        && container.labels().getOrDefault(LABEL + "path", usual).matches("/[\\w.~/-]*");
  }

  /** Tells whether a private site's port is closed, and the proxy has no place for a login. */
  public boolean isUnreachable(String stack, Container site, StackAccess access) {
    return site.ports().stream()
            .filter(it -> isSite(site, it))
            .anyMatch(
                it ->
                    access.closes(
                        site.service(),
                        site.labels(),
                        Integer.toString(it.containerPort()),
                        it.protocol().text()))
        && route(stack, site)
            .filter(
                it ->
                    it.home().isPresent()
                        || it.urls().stream().anyMatch(url -> url.startsWith("https:")))
            .isEmpty();
  }

  /** Tells whether the network reaches a stack's site at a port of its own. */
  boolean hasOpenPort(String stack) {
    return site(stack)
        .filter(
            site -> site.ports().stream().anyMatch(it -> isSite(site, it) && !it.isOnLoopback()))
        .isPresent();
  }

  private static boolean isSite(Container site, PublishedPort port) {
    return SiteLabels.matchPort(site.labels(), Integer.toString(port.containerPort()));
  }

  private Optional<FrontDoor.Route> route(String stack, Container site) {
    Map<String, String> labels = site.labels();
    return door.get()
        .route(
            stack,
            labels.getOrDefault(ComposeLabels.SERVICE, ""),
            labels.getOrDefault(LABEL + "type", ""));
  }

  /** Returns where this node reaches each origin of a site; a visit begins at the first. */
  public Map<String, InetSocketAddress> origins(String stack, Container site) {
    Map<String, String> labels = site.labels();
    Optional<FrontDoor.Route> route = route(stack, site);
    Map<String, InetSocketAddress> origins = new LinkedHashMap<>();
    route.ifPresent(
        it ->
            it.proxy()
                .ifPresent(
                    proxy ->
                        it.urls().stream()
                            .filter(url -> url.startsWith("https:"))
                            .forEach(url -> origins.put(url, proxy))));
    Optional<FrontDoor.HomePort> home = route.flatMap(FrontDoor.Route::home);
    for (PublishedPort port : site.ports()) {
      boolean isSite =
          isSite(site, port) && labels.getOrDefault(LABEL + "scheme", "http").equals("http");
      boolean loopback = port.isOnLoopback();
      if (isSite && loopback) {
        home.ifPresent(it -> origins.put(it.origin(), it.proxy()));
      }
      if (isSite && (origins.isEmpty() || !loopback)) {
        InetSocketAddress at =
            new InetSocketAddress(
                port.isOnAllAddresses() ? "127.0.0.1" : port.address(), port.port());
        origins.put(
            NodeValues.direct(
                loopback ? port.address() : address.get(), Integer.toString(port.port())),
            at);
      }
    }
    return origins;
  }

  /**
   * Opens one site of a stack, and returns what a visitor would find wrong.
   *
   * @throws IOException if the connection is refused
   */
  public Optional<Message> visit(String stack, Container site, Optional<App> app)
      throws IOException {
    Map<String, InetSocketAddress> origins = origins(stack, site);
    Optional<FrontDoor.Route> route = route(stack, site);
    String first =
        origins.keySet().stream().findFirst().orElseThrow(() -> new ConnectException(site.name()));
    return new SiteVisit(
            origins,
            route.map(FrontDoor.Route::pass).orElse(Map.of()),
            app.filter(it -> it.contract().needs().contains(Need.URL)).isPresent(),
            route.flatMap(FrontDoor.Route::home).map(FrontDoor.HomePort::origin))
        .problem(URI.create(first + site.labels().getOrDefault(LABEL + "path", "/")));
  }

  /**
   * Waits until a visitor gets the site of an app that was told its URL: the proxy needs a moment.
   */
  void awaitVisit(String stack, App app) {
    long end = System.nanoTime() + SETTLED.toNanos();
    while (app.contract().needs().contains(Need.URL)) {
      Optional<Message> problem = visit(stack, Optional.of(app));
      if (problem.isEmpty()) {
        return;
      } else if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted()) {
        throw new StackException(Code.FAILED, problem.get());
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  static boolean hasVolumes(Engine engine, String stack) {
    try {
      return engine.volumes().list().stream()
          .anyMatch(it -> stack.equals(it.labels().get(ComposeLabels.PROJECT)));
    } catch (EngineException e) {
      // The form is checked first; the check of the machine then reports the engine.
      return false;
    }
  }
}
