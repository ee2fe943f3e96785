package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Links;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.data.HostWrites;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The links that a backup has in the stack's folder, as far as the restored model mounts them. */
record RestoredLinks(Path home, Yaml.Fields run, Exceptions granted, LinkedFolders saved) {
  /** Returns where each mount is to lead on this box. */
  private Map<Path, Path> targets() {
    Map<Path, Path> targets = new TreeMap<>();
    DeclaredMounts model = new DeclaredMounts(run);
    Stream.concat(model.folders().stream(), model.secretFiles().stream())
        .forEach(mount -> saved.target(home, mount).ifPresent(it -> targets.put(mount, it)));
    return targets;
  }

  /** Returns those that the stack is granted. */
  LinkedFolders allowed() {
    Map<Path, Path> all = new TreeMap<>();
    targets()
        .forEach(
            (mount, target) -> {
              if (Links.passed(target).isEmpty()
                  && LinkedFolders.isGranted(granted, mount, target)) {
                all.put(home.relativize(mount), target);
              }
            });
    return new LinkedFolders(all);
  }

  /** Refuses now what the policy would refuse once the links are back. */
  void requireGrants() {
    List<Refusal> refusals = new ArrayList<>();
    targets()
        .forEach(
            (mount, target) -> {
              if (!Links.passed(target).isEmpty()) {
                throw new BackupException(
                    RefusedException.Code.CONFLICT, Message.of("restore-target-is-link", target));
              }
              if (!LinkedFolders.isGranted(granted, mount, target)) {
                Grant grant = new Grant(Grant.Kind.BIND, target.toString());
                refusals.add(
                    new Refusal(
                        "volumes",
                        "",
                        0,
                        Message.of(
                            "policy-path-outside", mount, Message.of("part-policy-link", target)),
                        Message.of(
                            "fix-or-ask-for-grant", Message.of("fix-use-named-volume"), grant),
                        List.of(grant)));
              }
            });
    if (!refusals.isEmpty()) {
      throw new PolicyException(refusals);
    }
  }

  /** Has the restored links lead to their targets: a relative one may be in another folder now. */
  void reconnect(Engine engine) throws IOException {
    for (Map.Entry<Path, Path> it : targets().entrySet()) {
      HostWrites.createFolder(engine, it.getValue());
      Path link = it.getKey();
      Path target = it.getValue();
      // In ./data/db, the link may be ./data.
      while (isBehindLink(link) && target.endsWith(link.getFileName())) {
        link = link.resolveSibling("");
        target = target.resolveSibling("");
      }
      if (Files.isSymbolicLink(link)
          && !isBehindLink(link)
          && !Links.followIfSeen(link).equals(target)) {
        HostWrites.link(engine, home, home.relativize(link), target);
      }
    }
  }

  private boolean isBehindLink(Path path) {
    return !Links.passed(home).containsAll(Links.passed(path.resolveSibling("")));
  }
}
