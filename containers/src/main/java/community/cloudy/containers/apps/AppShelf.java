package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What can be installed on this node: the apps that came with it and those of its catalogues. */
public final class AppShelf {
  /** The catalogue of the apps that come with Cloudy. */
  public static final String SHIPPED = "cloudy";

  private final Supplier<Map<AppId, AppFolder>> shipped;
  private final Catalogues catalogues;
  private final OtherApps others;
  private final InstantSource clock;

  /**
   * Creates the shelf of a node.
   *
   * @param shipped tells of the apps that came with it; not asked before somebody looks
   * @param others the catalogues that nobody signed
   */
  public AppShelf(
      Supplier<Map<AppId, AppFolder>> shipped,
      Catalogues catalogues,
      OtherApps others,
      InstantSource clock) {
    this.others = others;
    this.shipped = shipped;
    this.catalogues = catalogues;
    this.clock = clock;
  }

  /**
   * An app and where it comes from.
   *
   * @param catalogue its name
   * @param notes what was changed or left out when another system's app became this one
   */
  public record Offer(String catalogue, AppFolder folder, App app, List<String> notes) {
    /** Copies the list. */
    public Offer {
      notes = List.copyOf(notes);
    }

    Offer at(AppContract.Step step) {
      return new Offer(catalogue, folder.at(step), app.atStep(step.version()), notes);
    }

    /** Returns it with other images, by service, under another version. */
    Offer patched(String version, Map<String, String> images) {
      AppFolder files = folder.at(new AppContract.Step(version, images, Optional.empty()));
      return new Offer(catalogue, files, app.with(version, app.contract()), notes);
    }

    /** Returns one of our own format. */
    public static Offer of(String catalogue, AppFolder folder) {
      return new Offer(catalogue, folder, folder.app(), List.of());
    }
  }

  /** Returns all apps, by id; those of expired catalogues are not among them. */
  public List<AppCard> list() {
    List<AppCard> cards = new ArrayList<>(others.cards());
    bundled().values().forEach(folder -> cards.add(AppCard.of(SHIPPED, folder, folder.app())));
    for (Catalogues.Installed installed : catalogues.list()) {
      Catalogue catalogue = installed.catalogue();
      if (!catalogue.isExpired(clock.instant()) && !catalogue.name().equals(SHIPPED)) {
        catalogue
            .apps()
            .values()
            .forEach(folder -> cards.add(AppCard.of(catalogue.name(), folder, folder.app())));
      }
    }
    cards.sort(Comparator.comparing(AppCard::id).thenComparing(AppCard::catalogue));
    return cards;
  }

  /**
   * Returns one app.
   *
   * @param catalogue its name
   * @throws AppException if there is no such app there, or the catalogue has expired
   */
  public Offer get(String catalogue, AppId id) {
    if (!catalogue.equals(SHIPPED)) {
      Optional<Offer> other = others.find(catalogue, id);
      if (other.isPresent()) {
        return other.get();
      }
      Catalogue found =
          catalogues
              .get(catalogue)
              .orElseThrow(() -> missing(Message.of("no-app-in-catalogue", id, catalogue)))
              .catalogue();
      if (found.isExpired(clock.instant())) {
        throw new AppException(
            Code.UNTRUSTED, Message.of("catalogue-has-expired", catalogue, found.expires()));
      }
      AppFolder folder =
          found.app(id).orElseThrow(() -> missing(Message.of("no-app-in-source", id, catalogue)));
      return Offer.of(catalogue, folder);
    }
    AppFolder folder = bundled().get(id);
    if (folder == null) {
      throw missing(Message.of("no-shipped-app", id));
    }
    return Offer.of(SHIPPED, folder);
  }

  /** Returns one app, if it can be had. */
  public Optional<Offer> find(String catalogue, AppId id) {
    try {
      return Optional.of(get(catalogue, id));
    } catch (AppException e) {
      return Optional.empty();
    }
  }

  /**
   * Tells whether an app is installed closed. Imported stores do not say who becomes the admin of a
   * site, so an unsigned app counts as unclaimed unless it declares a contract.
   */
  public boolean needsClaim(Offer offer) {
    App app = offer.app();
    boolean signed =
        offer.catalogue().equals(SHIPPED) || catalogues.get(offer.catalogue()).isPresent();
    return app.contract().claim()
        || (!signed
            && app.contract().equals(AppContract.NONE)
            && app.announces().stream().anyMatch(it -> it.path().isPresent()));
  }

  /** A signed catalogue of the same name brings newer versions without a new package. */
  private Map<AppId, AppFolder> bundled() {
    Map<AppId, AppFolder> apps = new TreeMap<>(shipped.get());
    catalogues
        .get(SHIPPED)
        .map(Catalogues.Installed::catalogue)
        .filter(it -> !it.isExpired(clock.instant()))
        .ifPresent(
            it -> it.apps().forEach((id, folder) -> apps.merge(id, folder, AppShelf::newer)));
    return apps;
  }

  private static AppFolder newer(AppFolder own, AppFolder signed) {
    return Arrays.equals(
                own.files().get(AppFolder.METADATA), signed.files().get(AppFolder.METADATA))
            || !VersionOrder.isOlder(own.app().version(), signed.app().version())
        ? own
        : signed;
  }

  private static AppException missing(Message what) {
    return new AppException(Code.NOT_FOUND, Message.of("app-not-listed", what));
  }
}
