package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.apps.FrontDoor.Login;
import community.cloudy.containers.apps.FrontDoor.Route;
import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.compose.ProjectPreview;
import community.cloudy.containers.stacks.StackHooks;
import community.cloudy.settings.TextFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out what the node supplies to a stack: the variables of {@link Need}, and the root
 * certificate.
 */
public final class NodeValues implements Function<StackHooks.Target, Map<String, byte[]>> {
  static final String CA = "cloudy-ca.crt";

  /** Holds the issuer while single sign-on is off, so that backups of that time have it too. */
  private static final String LAST_ISSUER = "CLOUDY_OIDC_LAST_ISSUER";

  private static final Pattern USES_CA = Pattern.compile("file[\"']?:\\s*[\"']?(\\./)?" + CA);
  private static final Pattern USED = Pattern.compile("\\$\\{?(CLOUDY_[A-Z0-9_]+)");

  private final Function<String, Facts> facts;

  /**
   * What is true of the node now.
   *
   * @param address by which people reach it
   * @param proxies the addresses from which a stack's containers see the reverse proxy
   * @param dns the community's DNS server and another one; none if the engine's own will do
   */
  public record Facts(
      FrontDoor door,
      String address,
      List<String> proxies,
      List<String> dns,
      Optional<Smtp> smtp,
      String timeZone) {}

  /** Where containers submit mail, without TLS or a login, and as whom. */
  public record Smtp(String host, int port, String from) {}

  /** Asks {@code facts} by a stack's name, only for stacks that need something. */
  public NodeValues(Function<String, Facts> facts) {
    this.facts = facts;
  }

  /** Returns those of the stack's files that have to change. */
  @Override
  public Map<String, byte[]> apply(StackHooks.Target stack) {
    // Most stacks have one Compose file and need nothing of the node: those are not parsed.
    String main = text(stack, stack.file());
    Optional<ProjectPreview> several =
        Optional.of(stack)
            .filter(any -> main.contains("include") || main.contains("extends"))
            .map(NodeValues::project);
    String compose = several.map(it -> composeTexts(stack, it)).orElse(main);
    Optional<App> app =
        stack
            .reader()
            .apply(AppFolder.METADATA)
            .flatMap(bytes -> App.among(Map.of(AppFolder.METADATA, bytes)));
    Set<String> names = used(compose);
    app.ifPresent(it -> it.contract().needs().forEach(need -> names.addAll(need.variables())));
    Optional<OpenId> openid = app.flatMap(App::openid);
    boolean usesCa = USES_CA.matcher(compose).find();
    if (names.isEmpty() && openid.isEmpty() && !usesCa) {
      return Map.of();
    }
    Facts node = facts.apply(stack.name());
    String env = text(stack, Installation.ENV);
    WrittenSite site = WrittenSite.of(stack, several.orElseGet(() -> project(stack)).services());
    Optional<Route> route =
        site.type().isEmpty()
            ? Optional.empty()
            : node.door().route(stack.name(), site.service(), site.type());
    String issuer = issuer(env, openid);
    boolean hasSso =
        (openid.isPresent() || names.contains(StackHooks.ISSUER))
            && !stack.trial()
            && route.filter(Route::foreign).isEmpty()
            // Such an app is registered elsewhere, perhaps with another node.
            && !SuppliedEnv.overrides(env).containsKey("CLOUDY_OIDC_SECRET");
    Optional<Login> own =
        hasSso ? node.door().keepLogin(stack.name(), issuer) : node.door().login(stack.name());
    Map<String, String> values = values(stack, node, site, route, env, own);
    Optional<Login> foreign = node.door().foreignLogin(stack.name());
    foreign.ifPresent(any -> names.add(StackHooks.ISSUER));
    values.keySet().retainAll(names);
    if ("".equals(values.get(StackHooks.ISSUER)) && !issuer.isEmpty()) {
      values.put(LAST_ISSUER, issuer);
    }
    Map<String, String> files = new TreeMap<>();
    Optional<Login> login = foreign.or(() -> own);
    if (usesCa) {
      files.put(CA, login.map(Login::root).orElse(""));
    }
    if (openid.isPresent()
        && login.isPresent()
        && (foreign.isPresent() || route.filter(Route::foreign).isEmpty())) {
      env = openid.get().refreshed(env, login.get());
      if (compose.contains(OpenId.ROOT)) {
        files.put(Installation.SECRETS + "/" + OpenId.ROOT, login.get().root());
      }
    }
    files.put(Installation.ENV, SuppliedEnv.with(env, values));
    return changed(stack, files);
  }

  private static ProjectPreview project(StackHooks.Target stack) {
    Function<String, Optional<String>> reader =
        file -> stack.reader().apply(file).map(any -> text(stack, file));
    return new ProjectPreview(stack.name(), stack.file(), reader, Map.of());
  }

  private static String composeTexts(StackHooks.Target stack, ProjectPreview project) {
    return project.files().stream()
        .map(file -> text(stack, file))
        .collect(Collectors.joining("\n"));
  }

  private static String issuer(String env, Optional<OpenId> openid) {
    Map<String, String> before = EnvFile.read(env);
    return Stream.concat(
            openid.map(OpenId::issuer).stream(), Stream.of(StackHooks.ISSUER, LAST_ISSUER))
        .map(name -> before.getOrDefault(name, ""))
        .filter(it -> !it.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Returns the node's variables that a Compose file refers to. */
  static Set<String> used(String compose) {
    return USED.matcher(compose.replace("$$", ""))
        .results()
        .map(it -> it.group(1))
        .filter(Need::isVariable)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Map<String, byte[]> changed(StackHooks.Target stack, Map<String, String> files) {
    Map<String, byte[]> changed = new TreeMap<>();
    files.forEach(
        (file, text) -> {
          if (stack.reader().apply(file).isEmpty() || !text.equals(text(stack, file))) {
            changed.put(file, text.getBytes(StandardCharsets.UTF_8));
          }
        });
    return changed;
  }

  private static Map<String, String> values(
      StackHooks.Target stack,
      Facts node,
      WrittenSite site,
      Optional<Route> route,
      String env,
      Optional<Login> own) {
    List<String> urls = urls(node, site, route, env);
    String host = host(urls.get(0));
    Optional<Route> named = route.filter(it -> it.urls().contains(urls.get(0)));
    // This node's accounts are nobody in another node's app, and a trial reaches nothing.
    Optional<Login> login =
        named
            .filter(it -> !it.foreign() && !stack.trial())
            .flatMap(any -> own)
            .or(() -> node.door().foreignLogin(stack.name()));
    Optional<Smtp> smtp = node.smtp().filter(any -> !stack.trial());
    List<String> dns = stack.trial() ? List.of() : node.dns();
    String proxy =
        route
            .flatMap(Route::proxy)
            .map(InetSocketAddress::getAddress)
            .filter(it -> !it.isLoopbackAddress())
            .map(InetAddress::getHostAddress)
            .orElse("host-gateway");
    Map<String, String> values = new TreeMap<>();
    BiConsumer<String, String> put = (name, value) -> values.put(Need.PREFIX + name, value);
    put.accept("URL", urls.get(0));
    put.accept("HOST", host);
    put.accept("URLS", String.join(",", urls));
    site.ports().forEach((inner, published) -> put.accept("PORT_" + inner, published.port()));
    put.accept("TRUSTED_PROXIES", String.join(",", node.proxies()));
    put.accept("DNS", dns.stream().findFirst().orElse(""));
    put.accept("DNS_FALLBACK", dns.stream().skip(1).findFirst().orElse(""));
    put.accept("HOSTS_APP", (named.isPresent() ? host : "app.invalid") + ":" + proxy);
    put.accept("HOSTS_NODE", login.map(Login::host).orElse("node.invalid") + ":" + proxy);
    put.accept(
        "CA_FILE", login.or(() -> own).filter(it -> !it.root().isEmpty()).isPresent() ? CA : "");
    put.accept("OIDC_ENABLED", Boolean.toString(login.isPresent()));
    put.accept("OIDC_ISSUER", login.map(Login::issuer).orElse(""));
    put.accept("OIDC_CLIENT", login.map(Login::client).orElse(""));
    put.accept("OIDC_SECRET", login.map(Login::secret).orElse(""));
    put.accept("SMTP_HOST", smtp.map(Smtp::host).orElse(""));
    put.accept("SMTP_PORT", smtp.map(Smtp::port).orElse(25).toString());
    put.accept("MAIL_FROM", smtp.map(Smtp::from).orElse(""));
    put.accept("TZ", node.timeZone());
    return values;
  }

  private static List<String> urls(
      Facts node, WrittenSite site, Optional<Route> route, String env) {
    boolean loopback = site.port().filter(WrittenSite.Published::loopback).isPresent();
    String direct =
        direct(
            loopback ? "127.0.0.1" : node.address(),
            site.port().map(WrittenSite.Published::port).orElse("80"));
    List<String> names = route.map(Route::urls).orElse(List.of());
    Optional<String> home = route.flatMap(Route::home).map(FrontDoor.HomePort::origin);
    String variable = Need.PREFIX + "URL";
    String before = EnvFile.read(env).getOrDefault(variable, "");
    // An app keeps its name while the DNS server is away.
    Optional<String> name =
        names.stream()
            .findFirst()
            .filter(it -> it.startsWith("https:"))
            .filter(
                it ->
                    node.door().isOpen()
                        || (loopback && home.isEmpty())
                        || it.equals(before)
                        || route.orElseThrow().foreign());
    String first =
        SuppliedEnv.overrides(env)
            .getOrDefault(variable, name.or(() -> home.filter(any -> loopback)).orElse(direct));
    List<String> aliases =
        route.flatMap(Route::home).map(FrontDoor.HomePort::aliases).orElse(List.of());
    List<String> now =
        Stream.of(
                List.of(first),
                names,
                home.filter(any -> loopback).stream().toList(),
                List.of(direct),
                aliases)
            .flatMap(List::stream)
            .distinct()
            .toList();
    List<String> told = List.of(EnvFile.read(env).getOrDefault(variable + "S", "").split(","));
    return home.filter(it -> lostOnlyAliases(told, now, it)).isPresent() ? told : now;
  }

  /** A VPN that is down, or not up yet after a boot, must not restart apps. */
  private static boolean lostOnlyAliases(List<String> told, List<String> now, String home) {
    String port = home.substring(home.lastIndexOf(':'));
    return told.containsAll(now)
        && told.get(0).equals(now.get(0))
        && told.stream().allMatch(it -> now.contains(it) || it.endsWith(port));
  }

  /** Returns the origin of a published port. */
  static String direct(String address, String port) {
    return "http://"
        + (address.contains(":") ? "[" + address + "]" : address)
        + (port.equals("80") ? "" : ":" + port);
  }

  private static String host(String url) {
    return url.replaceFirst("^\\w+://", "").replaceFirst("(:[0-9]+)?(/.*)?$", "");
  }

  private static String text(StackHooks.Target stack, String file) {
    try {
      return stack.reader().apply(file).map(TextFile::text).orElse("");
    } catch (IllegalArgumentException e) {
      if (file.equals(Installation.ENV)) {
        throw new AppException(
            RefusedException.Code.INVALID, Message.of("file-not-read", file, e), e);
      }
      // Resolving the stack reports it.
      return "";
    }
  }
}
