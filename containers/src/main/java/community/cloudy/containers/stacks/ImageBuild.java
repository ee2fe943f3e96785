package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds a stack's images without touching what its containers run on. */
record ImageBuild(String stack, StackStore store, Compose compose) {
  private static final Logger log = LoggerFactory.getLogger(ImageBuild.class);

  // A larger context most likely has the app's data in it.
  private static final long MAX_BYTES = 512L << 20;
  private static final long BLOCK = 4096;

  /**
   * Builds {@code services} as if {@code files} were in the folder: in a copy of their contexts if
   * they are not.
   *
   * @return false if no copy could be made, and nothing was built
   */
  boolean run(Yaml.Fields model, List<String> services, StackFiles files, Progress progress) {
    StackFolder home = store.folder(stack, store.journal(stack));
    boolean inPlace =
        files.content().entrySet().stream()
            .allMatch(it -> Arrays.equals(it.getValue(), home.read(it.getKey()).orElse(null)));
    StackFolder staging = store.staging(stack);
    try {
      Path from = home.path().toAbsolutePath();
      Path to = inPlace ? from : staging.path().toAbsolutePath().resolve("files");
      Yaml.Fields built = new Yaml.Fields(0, Map.of());
      for (String service : services) {
        built = built.with(service, staged(model.object("services").object(service), from, to));
      }
      if (!inPlace) {
        new StackFolder(to).write(files);
      }
      Path file = staging.path().resolve("build.yaml");
      Files.writeString(file, YamlWriter.write(only(model, "version").with("services", built)));
      progress.report(Message.of("step-build-images"), 0, Progress.UNKNOWN);
      compose.build(new Compose.Project(stack, file, to, store.noVariables()));
      return true;
    } catch (IOException e) {
      if (inPlace) {
        throw StackStore.failed(Message.of("action-write"), staging.path(), e);
      }
      log.warn("images not built ahead stack={} reason={}", stack, e.getMessage());
      return false;
    } finally {
      staging.delete();
    }
  }

  private static Yaml.Fields only(Yaml.Fields all, String... keys) {
    Map<String, Yaml.Field> fields = new LinkedHashMap<>(all.fields());
    fields.keySet().retainAll(List.of(keys));
    return new Yaml.Fields(0, fields);
  }

  private static Yaml.Fields staged(Yaml.Fields service, Path from, Path to) throws IOException {
    Yaml.Fields plain = only(service, "image", "platform", "build");
    if (from.equals(to)) {
      return plain;
    }
    Yaml.Fields build = service.object("build");
    Path context = from.resolve(service.text("build").or(() -> build.text("context")).orElse("."));
    Yaml.Fields moved = build.with("context", copied(context, from, to));
    Optional<String> dockerfile = build.text("dockerfile");
    return plain.with(
        "build",
        dockerfile.isEmpty()
            ? moved
            : moved.with("dockerfile", copied(context.resolve(dockerfile.get()), from, to)));
  }

  /** Returns where Compose finds a path; one outside the stack's folder stays. */
  private static Yaml copied(Path written, Path from, Path to) throws IOException {
    Path path = written.normalize();
    if (!path.startsWith(from)) {
      return Yaml.quoted(path.toString());
    }
    Path copy = to.resolve(from.relativize(path));
    SafeFile.createFolder(to);
    if (Files.exists(path)) {
      if (!path.toRealPath().equals(from.toRealPath().resolve(from.relativize(path)))) {
        throw new IOException(path + " is behind a link");
      }
      Files.createDirectories(copy.resolveSibling(""));
      Files.walkFileTree(path, new Copier(from, to));
    }
    return Yaml.quoted(copy.toString());
  }

  private static final class Copier extends SimpleFileVisitor<Path> {
    private final Path from;
    private final Path to;
    private long room;

    Copier(Path from, Path to) throws IOException {
      this.from = from;
      this.to = to;
      room = Math.min(MAX_BYTES, Files.getFileStore(to).getUsableSpace() / 2);
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes about)
        throws IOException {
      return visitFile(folder, about);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes about) throws IOException {
      room -= about.size() + BLOCK;
      if (room < 0) {
        throw new IOException("the build context is too large to copy");
      }
      Path copy = to.resolve(from.relativize(file));
      if (!about.isOther() && !Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
        Files.copy(file, copy, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
      }
      return FileVisitResult.CONTINUE;
    }
  }
}
