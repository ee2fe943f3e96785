package community.cloudy.agent.containers;

import community.cloudy.base.RefusedException;
import community.cloudy.containers.activation.ContainerService;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.Field;
import community.cloudy.containers.apps.FieldKind;
import community.cloudy.containers.apps.InstalledApp;
import community.cloudy.containers.apps.OpenId;
import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.StackHooks;
import community.cloudy.services.spi.AppTiles;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds out how an installed app looks, and how people sign in to it. */
public record HostTiles(ContainerHost host) implements AppTiles {
  /** What a name is called that belongs to a password, such as ADMIN_USER to ADMIN_PASSWORD. */
  private static final Pattern LOGIN = Pattern.compile("(.*_)?(USER(NAME)?|LOGIN|E?MAIL)");

  /** Generated secrets that people type: passwords, but not those between an app's own services. */
  private static final Pattern TYPED =
      Pattern.compile("(?!.*(DB|DATABASE|SQL|POSTGRES|MONGO|REDIS)).*PASSWORD");

  private static final Map<String, String> ICONS =
      Map.of(".svg", "image/svg+xml", ".jpg", "image/jpeg", ".webp", "image/webp");

  @Override
  public Tile of(String site) {
    return stackOf(site).map(this::ofStack).orElse(Tile.PLAIN);
  }

  /** Returns the stack that serves the site with that id. */
  public Optional<String> stackOf(String site) {
    return host.services().stream()
        .filter(it -> it.spec().id().equals(site))
        .findFirst()
        .map(ContainerService::stack);
  }

  /** Returns that of a stack; reads the disk. */
  public Tile ofStack(String stack) {
    try {
      StackFiles files = host.stacks().appliedFiles(stack);
      Optional<InstalledApp> installed = InstalledApp.among(files.content());
      Optional<App> app = installed.map(InstalledApp::app);
      String issuer = app.flatMap(App::openid).map(OpenId::issuer).orElse(StackHooks.ISSUER);
      return new Tile(
          installed.flatMap(this::icon),
          app.filter(it -> it.contract().claim() || !signingIn(it).isEmpty()).isPresent(),
          !EnvFile.read(files.env()).getOrDefault(issuer, "").isEmpty());
    } catch (RefusedException e) {
      // It is no managed stack, is being removed, or its own check reports it.
      return Tile.PLAIN;
    }
  }

  private Optional<String> icon(InstalledApp app) {
    return host.apps()
        .shelf()
        .find(app.catalogue(), app.app().id())
        .flatMap(
            offer ->
                offer
                    .app()
                    .icon()
                    .flatMap(
                        name ->
                            offer
                                .folder()
                                .file(name)
                                .map(
                                    it ->
                                        "data:"
                                            + iconType(name)
                                            + ";base64,"
                                            + Base64.getEncoder().encodeToString(it))));
  }

  /** Returns the media type of an icon's file. */
  public static String iconType(String name) {
    return ICONS.getOrDefault(name.substring(name.lastIndexOf('.')), "image/png");
  }

  /** Returns the passwords that people type, and the names that go with them. */
  public static List<Field> signingIn(App app) {
    Set<String> groups =
        app.fields().stream()
            .filter(HostTiles::isPassword)
            .map(HostTiles::group)
            .collect(Collectors.toSet());
    return app.fields().stream()
        .filter(
            field ->
                isPassword(field)
                    || (LOGIN.matcher(field.name()).matches() && groups.contains(group(field))))
        .toList();
  }

  private static boolean isPassword(Field field) {
    return field.kind() instanceof FieldKind.Password
        || (field.isSecret() && TYPED.matcher(field.name()).matches());
  }

  private static String group(Field field) {
    return field.name().substring(0, field.name().lastIndexOf('_') + 1);
  }
}
