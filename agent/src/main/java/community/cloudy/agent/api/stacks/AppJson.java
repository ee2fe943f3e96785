package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.stacks.PlanJson.StackAsk;
import community.cloudy.agent.containers.AppsHost;
import community.cloudy.agent.updates.AppWarning;
import community.cloudy.base.Message;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppCard;
import community.cloudy.containers.apps.AppInstaller;
import community.cloudy.containers.apps.AppShelf;
import community.cloudy.containers.apps.Field;
import community.cloudy.containers.apps.FieldKind;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.containers.apps.Language;
import community.cloudy.containers.apps.Need;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** All of an app. */
record AppJson(
    @Flat AppSummary summary,
    String description,
    String licence,
    Optional<URI> homepage,
    List<AppField> fields,
    List<App.Announced> announces,
    List<String> savedVolumes,
    @Doc("What was changed or dropped when the app was converted from a store.") List<String> notes,
    @Doc("Whether it can currently be served through the reverse proxy only.") boolean door,
    @Doc("Whether they can open it there on the home network, without HTTPS.") boolean home,
    @Doc("Whether its pages work only with HTTPS.") boolean needsHttps,
    @Doc(
            "Whether people will log in with their account on this node, or need a"
                + " separate one; present only if the app supports single sign-on.")
        Optional<Boolean> nodeLogin,
    List<AppWarning> warnings) {
  static AppJson of(AppShelf.Offer offer, Language language, AppsHost apps, boolean forTenant) {
    App app = offer.app();
    AppCard card = AppCard.of(offer.catalogue(), offer.folder(), app);
    FrontDoor door = apps.door();
    List<Message> warnings = new ArrayList<>(apps.warnings(app, app));
    if (!app.contract().support().featured()) {
      warnings.add(Message.of("app-not-vouched"));
    }
    warnings.addAll(apps.installer().warnings(offer));
    boolean asksNode = app.openid().isPresent() || app.contract().needs().contains(Need.SSO);
    return new AppJson(
        AppSummary.of(
            forTenant ? card.withMemory(apps.forTenants().memory(offer)) : card, language),
        app.description().in(language),
        app.licence(),
        app.homepage(),
        app.fields().stream().map(field -> AppField.of(field, language)).toList(),
        app.announces(),
        offer.folder().savedVolumes(),
        offer.notes(),
        door.isOpen(),
        door.servesHome(),
        app.contract().needs().contains(Need.HTTPS),
        Optional.of(door).filter(any -> asksNode).map(it -> it.login(app.id().value()).isPresent()),
        AppWarning.of(warnings));
  }

  record AppSummary(
      String id,
      String catalogue,
      String version,
      String title,
      String tagline,
      String category,
      @Doc("Bytes it needs.") long memory,
      @Doc("Bytes its images and first data need.") long disk,
      boolean multiInstance,
      @Doc("Whether its images are for this machine.") boolean fits,
      @Doc("Whether it has an icon.") boolean icon,
      List<String> architectures,
      @Doc("The policy exceptions that an admin must grant.") List<StackAsk> asks) {
    static AppSummary of(AppCard app, Language language) {
      return new AppSummary(
          app.id().value(),
          app.catalogue(),
          app.version(),
          app.title().in(language),
          app.tagline().in(language),
          app.category(),
          app.memory(),
          app.disk(),
          app.multiInstance(),
          app.architectures().contains(AppInstaller.architecture()),
          app.icon(),
          app.architectures().stream().sorted().toList(),
          StackAsk.of(app.asks()));
    }
  }

  record AppField(
      String name,
      @Doc("string, password, secret, integer, boolean, choice, port or size.") String type,
      String label,
      boolean required,
      Optional<String> help,
      @Doc(name = "default") Optional<String> fallback,
      @Flat Bounds bounds) {
    static AppField of(Field field, Language language) {
      return new AppField(
          field.name(),
          field.kind().type(),
          field.label().in(language),
          field.required() && field.fallback().isEmpty(),
          field.help().map(help -> help.in(language)),
          field.fallback(),
          Bounds.of(field.kind(), language));
    }
  }

  /** What may be filled in, as far as the kind of the field has such bounds. */
  record Bounds(
      Optional<Integer> maxLength,
      @Doc("RE2; all of the value matches it.") Optional<String> pattern,
      Optional<Integer> minLength,
      Optional<Long> min,
      Optional<Long> max,
      Optional<FieldKind.Protocol> protocol,
      Optional<List<AppOption>> options) {
    static Bounds of(FieldKind kind, Language language) {
      Optional<FieldKind.Text> text = as(FieldKind.Text.class, kind);
      Optional<FieldKind.Whole> whole = as(FieldKind.Whole.class, kind);
      Optional<FieldKind.Size> size = as(FieldKind.Size.class, kind);
      return new Bounds(
          text.map(FieldKind.Text::maxLength),
          text.flatMap(FieldKind.Text::pattern).map(Object::toString),
          as(FieldKind.Password.class, kind).map(FieldKind.Password::minLength),
          whole.map(FieldKind.Whole::min).or(() -> size.map(FieldKind.Size::min)),
          whole.map(FieldKind.Whole::max).or(() -> size.map(FieldKind.Size::max)),
          as(FieldKind.Port.class, kind).map(FieldKind.Port::protocol),
          as(FieldKind.Choice.class, kind)
              .map(
                  choice ->
                      choice.options().stream()
                          .map(one -> new AppOption(one.value(), one.label().in(language)))
                          .toList()));
    }

    private static <T> Optional<T> as(Class<T> type, FieldKind kind) {
      return Optional.of(kind).filter(type::isInstance).map(type::cast);
    }
  }

  record AppOption(String value, String label) {}
}
