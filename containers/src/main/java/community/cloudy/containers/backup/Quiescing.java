package community.cloudy.containers.backup;

import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.lifecycle.Undo;
import community.cloudy.containers.stacks.Quiesce;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.util.Optional;

/**
 * How one backup has its stack's controller keep the data consistent.
 *
 * @param first is run once they are, ahead of the copying
 */
public record Quiescing(
    Stacks stacks, String stack, Quiesce how, Progress progress, Quiesce.Copying<?> first) {
  /** Returns the app's own commands if it has any, or else {@code otherwise}. */
  public static Quiesce how(Optional<App> app, Quiesce otherwise) {
    return app.flatMap(
            it ->
                it.backup()
                    .before()
                    .<Quiesce>map(
                        before ->
                            new Quiesce.Hooks(
                                hook(before), it.backup().after().map(Quiescing::hook))))
        .orElse(otherwise);
  }

  private static Undo.Hook hook(App.Hook hook) {
    return new Undo.Hook(hook.service(), hook.command());
  }

  public <T> T during(Quiesce.Copying<T> copying) throws IOException {
    return stacks
        .forBackups()
        .whileQuiesced(
            stack,
            how,
            progress,
            () -> {
              Object unused = first.run();
              return copying.run();
            });
  }
}
