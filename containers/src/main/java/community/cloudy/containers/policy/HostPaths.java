package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import community.cloudy.containers.policy.Grant.Kind;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Says which files of the node a container may have: its stack's folder, and what was granted. */
public final class HostPaths {
  /** What tells nobody anything new: any container may read it. */
  private static final Set<Path> PUBLIC =
      Set.of(
          Path.of("/etc/localtime"),
          Path.of("/etc/timezone"),
          Path.of("/usr/share/zoneinfo"),
          Path.of("/lib/modules"),
          Path.of("/usr/lib/modules"));

  private final Settings settings;
  private final Scope scope;

  HostPaths(Settings settings, Scope scope) {
    this.settings = settings;
    this.scope = scope;
  }

  /** Tells whether every container may read {@code path}, as long as it cannot write there. */
  public static boolean isPublic(Path path) {
    return PUBLIC.contains(path);
  }

  /**
   * Refuses {@code text} at {@code key} unless it is a path a container may have.
   *
   * @return where it leads; empty if that cannot be told
   */
  Optional<Path> judge(Findings findings, Key key, String text, boolean readOnly) {
    Optional<Path> path = absolute(text);
    if (path.isEmpty()) {
      findings.malformed(key, Message.of("expected-absolute-path"));
      return path;
    }
    Path real;
    try {
      real = scope.real().apply(path.get());
    } catch (UncheckedIOException e) {
      Message remedy =
          e instanceof Message.Source why
              ? Message.of("fix-unseen-path", why.message())
              : Message.of("fix-use-named-volume");
      findings.refuse(key, Message.of("policy-path-unreadable", path.get()), remedy);
      return Optional.empty();
    }
    if (!readOnly || !isPublic(path.get())) {
      judge(findings, key, path.get(), real);
    }
    return Optional.of(real);
  }

  private void judge(Findings findings, Key key, Path path, Path real) {
    if (reachesEngine(path) || reachesEngine(real)) {
      Message reason = Message.of("policy-engine-socket");
      findings.refuseUngranted(key, reason, Kind.ENGINE_SOCKET, "");
    }
    boolean socket = real.equals(scope.real().apply(settings.engineSocket()));
    if (!socket && !inFolder(path, real) && !granted(path, real)) {
      Message link = real.equals(path) ? Message.EMPTY : Message.of("part-policy-link", real);
      findings.refuseUngranted(
          key,
          Message.of("policy-path-outside", path, link),
          Message.of("fix-use-named-volume"),
          Kind.BIND,
          real.toString());
    }
  }

  /** Returns {@code text} as a path, if it is absolute and goes nowhere up. */
  static Optional<Path> absolute(String text) {
    if (!text.startsWith("/") || text.indexOf('\0') >= 0 || text.length() > 4096) {
      return Optional.empty();
    }
    Path path = Path.of(text);
    return path.equals(path.normalize()) ? Optional.of(path) : Optional.empty();
  }

  private boolean inFolder(Path path, Path real) {
    return scope.folder().stream()
        .anyMatch(f -> path.startsWith(f) && real.startsWith(scope.real().apply(f)));
  }

  private boolean granted(Path path, Path real) {
    return scope.exceptions().values(Kind.BIND).stream()
        .map(Path::of)
        .anyMatch(g -> path.startsWith(g) && real.startsWith(scope.real().apply(g)));
  }

  private boolean reachesEngine(Path path) {
    Path socket = settings.engineSocket();
    return socket.startsWith(path) || scope.real().apply(socket).startsWith(path);
  }
}
