package community.cloudy.agent.api.stacks;

import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.AppImport;
import community.cloudy.containers.apps.AppShelf;
import community.cloudy.containers.apps.ImportedApp;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.tenants.TenantSandbox;
import java.util.Map;
import java.util.Optional;

/** Decides with which files a tenant's import runs, and upgrades it. For one import; blocks. */
final class TemplateImport {
  private final ContainerHost host;
  private final String stack;
  private Optional<AppImport> upgrade = Optional.empty();

  TemplateImport(ContainerHost host, String stack) {
    this.host = host;
    this.stack = stack;
  }

  /** Refuses an app that the stack's tenant cannot run here. */
  void check(Optional<ImportedApp> app) {
    TenantSandbox.of(host.engine(), host.stacks().tenancy(), stack)
        .ifPresent(
            sandbox ->
                sandbox.requireRoom(
                    template(app).map(host.apps().forTenants()::memory).orElse(0L)));
  }

  private Optional<AppShelf.Offer> template(Optional<ImportedApp> app) {
    boolean compose = host.stacks().tenancy().offer().compose();
    if (app.isEmpty() && !compose) {
      throw ImportedApp.notInCatalogue();
    }
    return app.flatMap(it -> it.template(host.apps().shelf(), compose));
  }

  /** Returns the files that replace the exported ones, if any do. */
  Optional<StackFiles> files(StackFiles exported, Map<String, String> values, Progress progress) {
    Optional<ImportedApp> found = ImportedApp.among(exported.content());
    Optional<AppShelf.Offer> template = template(found);
    if (template.isEmpty()) {
      return Optional.empty();
    }
    ImportedApp app = found.orElseThrow();
    AppImport importing = host.apps().installer().importing(stack, app, template.get());
    String version = template.get().app().version();
    if (!version.equals(app.version())) {
      upgrade = Optional.of(importing);
      progress.note(Message.of("import-upgraded", app.version(), version).toString());
    }
    if (app.edited()) {
      progress.note(Message.of("import-edits-dropped").toString());
    }
    return Optional.of(importing.files(exported.content(), values));
  }

  /** Runs the upgrade steps that are left once the data are restored. */
  void finish(String by, Progress progress) {
    upgrade.ifPresent(it -> it.upgrade(by, progress));
  }
}
