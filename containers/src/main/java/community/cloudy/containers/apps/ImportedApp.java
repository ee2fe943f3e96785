package community.cloudy.containers.apps;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException.Code;
import java.util.Map;
import java.util.Optional;

/**
 * What an export says of its app. Nothing in it is signed, so it only selects a template.
 *
 * @param edited whether somebody has changed the template's files
 */
public record ImportedApp(String catalogue, AppId id, String version, boolean edited) {
  /** Returns the app of a stack with these files, if it is of one. */
  public static Optional<ImportedApp> among(Map<String, byte[]> files) {
    return InstalledApp.among(files)
        .map(
            it ->
                new ImportedApp(
                    it.catalogue(), it.app().id(), it.app().version(), isEdited(it, files)));
  }

  private static boolean isEdited(InstalledApp app, Map<String, byte[]> files) {
    return app.hashes().isEmpty()
        || files.entrySet().stream()
            .anyMatch(
                it ->
                    app.hashes().containsKey(it.getKey())
                        && !AppFolder.hash(it.getValue()).equals(app.hashes().get(it.getKey())));
  }

  /**
   * Returns the template with which a tenant's data run here; empty if the export's own files do.
   *
   * @param compose whether tenants may run their own Compose files
   * @throws AppException if neither may run
   */
  public Optional<AppShelf.Offer> template(AppShelf shelf, boolean compose) {
    Optional<AppShelf.Offer> offer = shelf.find(catalogue, id);
    if (compose) {
      return offer.filter(it -> !edited && VersionOrder.isOlder(version, it.app().version()));
    }
    String here = offer.orElseThrow(ImportedApp::notInCatalogue).app().version();
    if (VersionOrder.isOlder(here, version)) {
      throw new AppException(
          Code.CONFLICT, Message.of("tenant-import-newer", id, Printable.of(version), here));
    }
    return offer;
  }

  /** Returns the refusal of a host of catalogue apps for anything else. */
  public static AppException notInCatalogue() {
    return new AppException(Code.FORBIDDEN, Message.of("tenant-import-catalogue"));
  }

  /** Returns the first version of {@code template} that its data must run with. */
  AppShelf.Offer firstStep(AppShelf.Offer template) {
    return AppChanges.steps(version, Optional.empty(), template.app()).stream()
        .findFirst()
        .map(template::at)
        .orElse(template);
  }
}
