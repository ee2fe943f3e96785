package community.cloudy.agent.health;

import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.modules.ModuleState;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.PathTrouble;
import community.cloudy.containers.stacks.Stack;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.PathUse;
import community.cloudy.services.spi.RunMode;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.Subject.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tries the folders and devices that the configuration and adopted stacks name. Thread-safe. */
final class PathCheck {
  private final Node node;

  /** A file is written once in each; later checks only ask the kernel, so that disks can sleep. */
  private final Set<Path> written = ConcurrentHashMap.newKeySet();

  PathCheck(Node node) {
    this.node = node;
  }

  List<Finding> run(List<ModuleState> modules, List<Stack> stacks, Instant now) {
    List<Issue> all = new ArrayList<>();
    node.containers()
        .filter(host -> host.apps().backups().disk().missing().isEmpty())
        .flatMap(host -> node.config().containers().apps().backups())
        .map(folder -> new PathUse(folder, true, "containers.backups.folder"))
        .flatMap(use -> issue(use, Message.of("path-of-setting", use.setting()), true, now))
        .ifPresent(all::add);
    for (ModuleState module : modules) {
      String id = module.descriptor().id();
      List<PathUse> uses =
          module
              .config()
              .filter(it -> it.run() != RunMode.EXTERNAL)
              .map(it -> paths(node.modules().module(id), it.settings()))
              .orElse(List.of());
      for (PathUse use : uses) {
        Message whose = Message.of("path-of-setting", "services." + id + "." + use.setting());
        issue(use, whose, false, now).ifPresent(all::add);
      }
    }
    for (Stack stack : stacks) {
      stack
          .folder()
          .filter(it -> stack.managed() && !it.startsWith(node.config().node().data()))
          .filter(it -> !PathTrouble.reading(it).filter(PathTrouble::isAbsence).isPresent())
          .map(folder -> new PathUse(folder, true, ""))
          .flatMap(use -> issue(use, Message.of("path-of-stack", stack.name()), false, now))
          .ifPresent(all::add);
    }
    return Finding.ofAll(all);
  }

  private static <C extends Record> List<PathUse> paths(
      ServiceModule<C, ?> module, Record settings) {
    return module.paths(module.settings().cast(settings));
  }

  private Optional<Issue> issue(PathUse use, Message whose, boolean fails, Instant now) {
    Path path = use.path();
    return (use.writes()
            ? PathTrouble.writing(path).or(() -> write(path))
            : PathTrouble.reading(path))
        .map(
            trouble ->
                new Issue(
                    trouble.cause().code(),
                    Kind.PATH.of(Printable.of(path.toString())).toString(),
                    fails ? Issue.Severity.FAILING : Issue.Severity.WARNING,
                    Message.join(": ", List.of(whose, trouble.cause())),
                    now,
                    Optional.of(Message.of("part-sentence", trouble.fix()))));
  }

  /** A network file system may refuse what the kernel's check allows. */
  private Optional<PathTrouble> write(Path folder) {
    try {
      if (!written.contains(folder) && Files.isDirectory(folder)) {
        Files.delete(Files.createTempFile(folder, ".cloudy-", ".tmp"));
        written.add(folder);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          new PathTrouble(Message.of("path-not-written", folder), FileTrouble.clauseMessage(e)));
    }
  }
}
