package community.cloudy.agent.api.stacks;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Query;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.containers.EngineCalls;
import community.cloudy.agent.api.containers.RootGrantGuard;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.stacks.AppJson.AppSummary;
import community.cloudy.agent.containers.AppsHost;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.agent.containers.HostTiles;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.agent.updates.Updates;
import community.cloudy.auth.Person;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppCard;
import community.cloudy.containers.apps.AppId;
import community.cloudy.containers.apps.AppInstaller;
import community.cloudy.containers.apps.AppShelf;
import community.cloudy.containers.apps.Audience;
import community.cloudy.containers.apps.Catalogues;
import community.cloudy.containers.apps.Language;
import community.cloudy.containers.backup.Schedule;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stores.KeptStore;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.settings.Values;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Tells of apps and the catalogues they come in, and installs them. */
final class AppsEndpoint {
  static final Set<String> LIST_PARAMETERS =
      Set.of("lang", "q", "category", "catalogue", "order", "offset", "limit");
  static final Set<String> ONE_PARAMETERS = Set.of("lang", "catalogue");
  static final Set<String> ICON_PARAMETERS = Set.of("catalogue");

  static final int MAX_APPS = 100_000;

  static final String LANGUAGE = "In which language; by default as Accept-Language says.";

  private final EngineCalls calls;
  private final Jobs jobs;
  private final Updates updates;
  private final HostPeople people;

  record ListAsked(
      @Doc(LANGUAGE) Optional<Language> lang,
      @Doc("Words to search for in names and descriptions, in any language, ignoring accents.")
          Optional<String> q,
      @Doc("Only this category, such as media.") Optional<String> category,
      @Doc("Only this catalogue.") Optional<String> catalogue,
      @Doc(
              "Sorted by id by default. With use: apps on a connected disk first, then"
                  + " those that most neighbours run, then popular ones.")
          Optional<Order> order,
      @Doc(value = "How many to skip.", min = 0, max = MAX_APPS, fallback = "0") int offset,
      @Doc(
              value = "The maximum number of results.",
              min = 1,
              max = MAX_APPS,
              fallback = "" + MAX_APPS)
          int limit) {}

  enum Order {
    ID,
    USE
  }

  record OneAsked(@Doc(LANGUAGE) Optional<Language> lang, @Flat Place place) {}

  record Place(
      @Doc(
              value = "The catalogue; by default the one bundled with Cloudy.",
              fallback = AppShelf.SHIPPED)
          String catalogue) {}

  record Apps(@Doc("The total number of matches.") int total, List<AppSummary> apps) {}

  record AppInstall(
      @Flat Place place,
      @Doc("The stack's name; one of the app's own by default.") Optional<String> name,
      @Doc(value = "The values, by field.", max = 64) Map<String, String> values,
      @Doc("Whether people reach it through the node's reverse proxy alone, not by its port.")
          boolean byDoor,
      @Doc(
              "Who may open it; anything but everybody implies by_door. By default an app is for the household, and a tenant's for them alone.")
          Optional<Audience> audience,
      @Doc(StackBody.REUSE) boolean reuse,
      @Doc(value = StackBody.ALLOW, max = 64) List<Grant> allow) {}

  record InstalledApp(
      String name, Optional<LocalTime> backedUpAt, boolean login, List<String> notes) {}

  record AppUpdate(
      @Doc(value = "Values for new fields, or to replace existing ones, by field.", max = 64)
          Map<String, String> values,
      @Doc(value = StackBody.BACKUP, fallback = "true") boolean backup,
      @Doc(
              "Whether files that were changed by hand are replaced, too; they are kept as the"
                  + " version before.")
          boolean force,
      @Doc(value = StackBody.ALLOW, max = 64) List<Grant> allow) {}

  record UpdatedApp(String name, String version, Optional<String> reported) {}

  @Doc(name = "Catalogues")
  record CatalogueList(List<CatalogueJson> catalogues) {}

  record CatalogueAdd(
      @Doc(
              "The http or https URL of a signed catalogue, git repository, archive or"
                  + " template list; or an absolute path on the node.")
          String source,
      @Doc("The store's local name; by default derived from its address.") Optional<String> name) {}

  record CatalogueName(String name) {}

  AppsEndpoint(EngineCalls calls, Jobs jobs, Updates updates, HostPeople people) {
    this.people = people;
    this.updates = updates;
    this.calls = calls;
    this.jobs = jobs;
  }

  CompletableFuture<Reply> list(Call call) {
    ListAsked asked = call.query().as(ListAsked.class);
    Language language = language(asked.lang(), call);
    Optional<String> category =
        asked.category().map(text -> Query.made("category", () -> category(text)));
    return calls.answer(
        host -> {
          List<AppCard> found =
              offered(host, call.caller()).stream()
                  .filter(card -> asked.q().map(card::has).orElse(true))
                  .filter(card -> category.map(card.category()::equals).orElse(true))
                  .filter(card -> asked.catalogue().map(card.catalogue()::equals).orElse(true))
                  .toList();
          return new Apps(
              found.size(),
              (asked.order().equals(Optional.of(Order.USE)) ? updates.byUse(found) : found)
                  .stream()
                      .skip(asked.offset())
                      .limit(asked.limit())
                      .map(card -> AppSummary.of(card, language))
                      .toList());
        });
  }

  private static List<AppCard> offered(ContainerHost host, Caller caller) {
    if (!caller.isTenant()) {
      return host.apps().shelf().list();
    }
    Tenancy tenancy = host.stacks().tenancy();
    return host.apps()
        .forTenants()
        .within(
            tenancy.find(caller.known().login()).map(Tenant::quota).orElse(tenancy.offer().each()));
  }

  private static String category(String text) {
    return Values.word(App.CATEGORIES.stream().sorted().toList(), text);
  }

  CompletableFuture<Reply> one(Call call) {
    OneAsked asked = call.query().as(OneAsked.class);
    Language language = language(asked.lang(), call);
    return calls.answer(
        host ->
            AppJson.of(
                host.apps().shelf().get(asked.place().catalogue(), id(call)),
                language,
                host.apps(),
                call.caller().isTenant()));
  }

  /** Answers with the icon, which a stranger drew: a page made of it may do nothing. */
  CompletableFuture<Reply> icon(Call call) {
    String catalogue = call.query().as(Place.class).catalogue();
    return calls.on(
        host -> {
          AppShelf.Offer offer = host.apps().shelf().get(catalogue, id(call));
          String name =
              offer
                  .app()
                  .icon()
                  .orElseThrow(
                      () -> new ApiException(ProblemCode.NOT_FOUND, Message.of("app-has-no-icon")));
          String type = HostTiles.iconType(name);
          return new Reply(200, type, offer.folder().file(name).orElseThrow())
              .with("Content-Security-Policy", "default-src 'none'; sandbox");
        });
  }

  CompletableFuture<Reply> install(Call call) {
    AppId id = id(call);
    AppInstall asked = call.body().as(AppInstall.class);
    List<Grant> allow = StackBody.allowed(asked.allow(), call.caller());
    String catalogue = asked.place().catalogue();
    return calls
        .on(
            host -> {
              Audience audience =
                  asked.audience().orElseGet(() -> usualAudience(host, catalogue, id));
              AppInstaller.Order order =
                  new AppInstaller.Order(
                      catalogue, id, asked.name(), asked.values(), asked.byDoor(), allow, audience);
              // Pages follow the job to its object, which must not be the first instance of this
              // app.
              String name =
                  asked
                      .name()
                      .orElseGet(
                          () ->
                              host.stacks().keeps(id.value()) ? nextName(host, order) : id.value());
              StackBody.requireUnused(host, name, asked.reuse());
              return Map.entry(name, order);
            })
        .thenCompose(named -> install(call, named.getValue(), named.getKey()));
  }

  private static Audience usualAudience(ContainerHost host, String catalogue, AppId id) {
    try {
      return host.apps().installer().usualAudience(catalogue, id);
    } catch (RefusedException e) {
      // It may be on a stick that the job has yet to read.
      return Audience.HOUSEHOLD;
    }
  }

  private static String nextName(ContainerHost host, AppInstaller.Order order) {
    try {
      return host.apps().installer().name(order);
    } catch (RefusedException e) {
      // The job tells of that.
      return order.id().value();
    }
  }

  private CompletableFuture<Reply> install(Call call, AppInstaller.Order order, String name) {
    String by = call.caller().signature();
    AppsHost apps = calls.host().apps();
    return jobs.start(
        call.caller(),
        "app.install",
        name,
        progress -> {
          apps.sticks().load(order.catalogue(), order.id(), progress);
          RootGrantGuard.check(calls.host().stacks(), call.caller(), apps.installer().name(order));
          List<String> notes = new ArrayList<>();
          String stack =
              apps.installer()
                  .install(
                      order,
                      by,
                      account(people, call.caller()),
                      StacksEndpoint.noting(progress, notes));
          return new InstalledApp(
              stack,
              apps.schedules().cover(stack).map(Schedule::at),
              !HostTiles.signingIn(apps.installer().app(stack)).isEmpty(),
              notes);
        });
  }

  /** A user of the socket is no account, whatever their name. */
  static List<String> account(HostPeople people, Caller caller) {
    return caller
        .person()
        .filter(it -> it.means() != Person.Means.SOCKET)
        .map(it -> people.portable(people.reference(it.login())))
        .stream()
        .toList();
  }

  record AppCarry(
      @Flat Place place,
      @Doc(value = "Where the disk is mounted.", pattern = "/[^\\x00-\\x1f]*") String to) {}

  CompletableFuture<Reply> carry(Call call) {
    AppId id = id(call);
    AppCarry asked = call.body().as(AppCarry.class);
    AppsHost apps = calls.host().apps();
    return jobs.start(
        call.caller(),
        "app.carry",
        id.value(),
        progress -> {
          apps.sticks()
              .carry(
                  apps.shelf().get(asked.place().catalogue(), id),
                  Path.of(asked.to()).normalize(),
                  progress);
          return new Doc.Nothing();
        });
  }

  CompletableFuture<Reply> update(Call call) {
    String stack = call.at("name");
    AppUpdate asked = call.body().as(AppUpdate.class);
    List<Grant> allow = StackBody.allowed(asked.allow(), call.caller());
    String by = call.caller().signature();
    AppsHost apps = calls.host().apps();
    return new StackJobs(jobs)
        .start(
            calls.host().stacks(),
            call.caller(),
            "app.update",
            stack,
            progress -> {
              apps.installer()
                  .standing(calls.host().stacks().get(stack))
                  .map(AppInstaller.Standing::installed)
                  .ifPresent(app -> apps.sticks().load(app.catalogue(), app.app().id(), progress));
              String version =
                  apps.installer()
                      .update(
                          stack,
                          asked.values(),
                          asked.force(),
                          allow,
                          by,
                          () -> apps.saving(stack, asked.backup(), progress),
                          progress);
              return new UpdatedApp(
                  stack, version, apps.running().version(stack, apps.installer().app(stack)));
            });
  }

  CompletableFuture<Reply> setPorts(Call call, boolean open) {
    call.body().end();
    String stack = call.at("name");
    String by = call.caller().signature();
    AppsHost apps = calls.host().apps();
    return new StackJobs(jobs)
        .start(
            calls.host().stacks(),
            call.caller(),
            "stack.update",
            stack,
            progress -> {
              Saving saving = apps.saving(stack, false, progress);
              if (open) {
                apps.installer().openPorts(stack, by, saving, progress);
              } else {
                apps.installer().closePorts(stack, by, saving, progress);
              }
              return new Doc.Nothing();
            });
  }

  CompletableFuture<Reply> catalogues(Call call) {
    return calls.answer(
        host -> {
          Stream<CatalogueJson> signed =
              host.apps().catalogues().list().stream().map(CatalogueJson::of);
          Stream<CatalogueJson> stores =
              host.apps().stores().list().stream().map(CatalogueJson::of);
          return new CatalogueList(Stream.concat(signed, stores).toList());
        });
  }

  CompletableFuture<Reply> catalogue(Call call) {
    String name = call.at("name");
    return calls.answer(
        host -> {
          AppsHost apps = host.apps();
          return apps.catalogues()
              .get(name)
              .map(CatalogueJson::of)
              .or(() -> apps.stores().get(name).map(CatalogueJson::whole))
              .orElseThrow(AppsEndpoint::noCatalogue);
        });
  }

  private static ApiException noCatalogue() {
    return new ApiException(ProblemCode.NOT_FOUND, Message.of("catalogue-not-known"));
  }

  CompletableFuture<Reply> addCatalogue(Call call) {
    CatalogueAdd asked = call.body().as(CatalogueAdd.class);
    return take(call, "catalogue.add", asked.source(), asked.name());
  }

  CompletableFuture<Reply> refreshCatalogue(Call call) {
    call.body().end();
    String name = call.at("name");
    return calls
        .on(
            host ->
                host.apps()
                    .catalogues()
                    .get(name)
                    .map(Catalogues.Installed::source)
                    .or(() -> host.apps().stores().get(name).map(KeptStore::source)))
        .thenCompose(
            source ->
                take(
                    call,
                    "catalogue.refresh",
                    source.orElseThrow(AppsEndpoint::noCatalogue),
                    Optional.of(name)));
  }

  private CompletableFuture<Reply> take(
      Call call, String action, String source, Optional<String> name) {
    AppsHost apps = calls.host().apps();
    boolean isSigned =
        name.flatMap(apps.catalogues()::get).isPresent() || !AppsHost.isStore(source);
    return jobs.start(
        call.caller(),
        action,
        source,
        progress -> {
          progress.report(Message.of("step-fetch-catalogue"), 0, -1);
          return isSigned
              ? CatalogueJson.of(apps.addCatalogue(source))
              : CatalogueJson.of(apps.addStore(source, name, progress));
        });
  }

  CompletableFuture<Reply> removeCatalogue(Call call) {
    call.body().end();
    String name = call.at("name");
    return calls.answer(
        host -> {
          if (!host.apps().removeStore(name)) {
            host.apps().catalogues().remove(name);
          }
          return new CatalogueName(Printable.of(name));
        });
  }

  private static AppId id(Call call) {
    try {
      return new AppId(call.at("id"));
    } catch (IllegalArgumentException e) {
      throw new ApiException(ProblemCode.NOT_FOUND, Message.of("app-not-known"));
    }
  }

  private static Language language(Optional<Language> asked, Call call) {
    return asked.or(() -> call.language().flatMap(Language::accepted)).orElse(Language.EN);
  }
}
