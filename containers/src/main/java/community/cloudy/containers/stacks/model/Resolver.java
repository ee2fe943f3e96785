package community.cloudy.containers.stacks.model;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.compose.CommonForm;
import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.compose.Variable;
import community.cloudy.containers.compose.Variables;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Scope;
import community.cloudy.containers.policy.Source;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.containers.policy.YamlWriter;
import community.cloudy.containers.stacks.Compose;
import community.cloudy.containers.stacks.StackException;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.StackFolder;
import community.cloudy.containers.stacks.deploy.SwarmFile;
import community.cloudy.settings.TextFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * From what a person wrote to what is executed: a copy of the files is made where nobody else can
 * write, in words that any Compose knows; Compose resolves the copy, the policy judges that, and
 * what it allows is written out whole. So what was judged is what runs, whatever becomes of the
 * folder meanwhile.
 */
public final class Resolver {
  private final Compose compose;
  private final Policy policy;

  public Resolver(Compose compose, Policy policy) {
    this.compose = compose;
    this.policy = policy;
  }

  /**
   * What there is of a stack.
   *
   * @param main the Compose file's name
   * @param reader gives the folder's files
   * @param before the file of variables that the stack had
   */
  public record Written(
      String main, Function<String, Optional<byte[]>> reader, Optional<byte[]> before) {}

  /**
   * What came of it.
   *
   * @param files those it was made from
   * @param run what is executed; only if nothing is refused
   * @param variables those that the files refer to
   * @param notes what the person should know, a sentence each
   */
  public record Resolved(
      StackFiles files,
      List<Refusal> refusals,
      Optional<Yaml.Fields> run,
      List<Variable> variables,
      List<String> notes) {
    /** Returns the text of what is executed, or throws the refusals. */
    public String text() {
      return YamlWriter.write(run.orElseThrow(() -> new PolicyException(refusals)));
    }
  }

  /** Resolves and judges like the other, and takes the model as Compose resolved it. */
  public Resolved resolve(Scope scope, Written written, StackFolder staging, Path empty) {
    return resolve(scope, written, staging, empty, UnaryOperator.identity());
  }

  /**
   * Resolves and judges.
   *
   * @param staging an empty folder for the copy
   * @param empty a file of no variables
   * @param adapt makes of the resolved model what this stack is to have of it
   */
  public Resolved resolve(
      Scope scope,
      Written written,
      StackFolder staging,
      Path empty,
      UnaryOperator<Yaml.Fields> adapt) {
    Prepared prepared = prepare(scope, written);
    stage(staging, prepared.files(), prepared.source());
    boolean variables = prepared.files().content().containsKey(StackFiles.ENV);
    Path env = variables ? staging.path().resolve(StackFiles.ENV) : empty;
    List<Path> layers = prepared.source().layers().stream().map(staging.path()::resolve).toList();
    Compose.Project project =
        new Compose.Project(scope.stack(), layers.get(0), staging.path(), env);
    List<String> notes = new ArrayList<>(prepared.notes());
    List<Refusal> refusals = new ArrayList<>(prepared.variables().refusals());
    Optional<Yaml.Fields> run = Optional.empty();
    try {
      String config = compose.config(project, layers.subList(1, layers.size()), notes::add);
      Yaml.Fields model = adapt.apply(YamlReader.read("the resolved model", config));
      Path folder = scope.folder().orElseThrow();
      Yaml moved = Policy.mapTexts(model, text -> moved(text, staging.path(), folder));
      Policy.Judgement judged = policy.judge((Yaml.Fields) moved, prepared.source(), scope);
      refusals.addAll(judged.refusals());
      run = refusals.isEmpty() ? Optional.of(judged.model()) : run;
    } catch (StackException e) {
      refusals.addAll(policy.unknown(prepared.source(), scope));
      if (refusals.isEmpty()) {
        throw e;
      }
    }
    run.map(SitePorts::warnings).ifPresent(notes::addAll);
    if (scope.swarm()) {
      run.map(SwarmFile::notes).ifPresent(notes::addAll);
    }
    return resolved(scope, written, prepared, run, refusals, notes);
  }

  /**
   * What Compose is given.
   *
   * @param files as they were written, with those that were made
   */
  private record Prepared(
      StackFiles files, Source source, Variables variables, List<String> notes) {}

  private Prepared prepare(Scope scope, Written written) {
    Map<String, byte[]> read = new HashMap<>();
    Function<String, Optional<byte[]>> once =
        file -> {
          Optional<byte[]> bytes =
              Optional.ofNullable(read.get(file)).or(() -> written.reader().apply(file));
          bytes.ifPresent(b -> read.put(file, b));
          return bytes;
        };
    Variables variables = variables(scope, once.apply(StackFiles.ENV), written.before());
    CommonForm form =
        new CommonForm(
            scope.folder().orElseThrow(),
            scope.exceptions(),
            variables,
            Files::exists,
            file -> file(written.reader(), file).isPresent(),
            compose.isClassic());
    Source source =
        Source.read(
            written.main(),
            file -> once.apply(file).map(b -> text(file, b)),
            (file, tree) -> {
              String folder = file.substring(0, Math.max(0, file.lastIndexOf('/')));
              if (!folder.isEmpty()) {
                once.apply(folder + "/" + StackFiles.ENV)
                    .map(b -> EnvFile.read(text(file, b)))
                    .ifPresent(values -> variables.know(folder, values));
              }
              return form.of(file, tree);
            });
    for (String file : source.files()) {
      Optional<byte[]> unused = once.apply(file);
    }
    read.putAll(form.made());
    if (!variables.added().isEmpty()) {
      Optional<byte[]> env = Optional.ofNullable(read.get(StackFiles.ENV));
      read.put(StackFiles.ENV, completed(env, variables.added()));
    }
    return new Prepared(new StackFiles(new TreeMap<>(read)), source, variables, form.notes());
  }

  private static Resolved resolved(
      Scope scope,
      Written written,
      Prepared prepared,
      Optional<Yaml.Fields> run,
      List<Refusal> refusals,
      List<String> notes) {
    Path folder = scope.folder().orElseThrow();
    StackFiles files = prepared.files();
    // What was made now counts, not what was made before.
    Function<String, Optional<byte[]>> reader =
        file ->
            Optional.ofNullable(files.content().get(file)).or(() -> file(written.reader(), file));
    return new Resolved(
        run.map(model -> withNamedFiles(files, model, folder, reader)).orElse(files),
        refusals,
        run.map(new MountedFiles(folder, reader)::labelled),
        prepared.variables().seen(),
        notes);
  }

  /** Compose doubles each $ and has found files beside the copy; both are put back. */
  private static String moved(String text, Path staging, Path folder) {
    String plain = text.replace("$$", "$");
    boolean inside = plain.equals(staging.toString()) || plain.startsWith(staging + "/");
    return inside || plain.startsWith(staging + ":")
        ? folder + plain.substring(staging.toString().length())
        : plain;
  }

  /** Adds the files of secrets and configs: they are a part of the version, too. */
  private static StackFiles withNamedFiles(
      StackFiles files, Yaml.Fields model, Path folder, Function<String, Optional<byte[]>> reader) {
    StackFiles all = files;
    for (String part : List.of("secrets", "configs")) {
      Yaml.Fields declared = model.object(part);
      for (String name : declared.fields().keySet()) {
        Optional<Path> path = declared.object(name).text("file").map(Path::of);
        if (path.isPresent() && path.get().startsWith(folder)) {
          String file = folder.relativize(path.get()).toString();
          StackFiles before = all;
          all = reader.apply(file).map(bytes -> before.with(file, bytes)).orElse(all);
        }
      }
    }
    return all;
  }

  private static Variables variables(Scope scope, Optional<byte[]> env, Optional<byte[]> before) {
    Function<byte[], Map<String, String>> read = bytes -> EnvFile.read(text(StackFiles.ENV, bytes));
    return new Variables(
        scope.stack(),
        scope.folder().orElseThrow(),
        env.map(read).orElse(Map.of()),
        before.map(read).orElse(Map.of()),
        Passwords::next);
  }

  /** Returns a file of variables with more in it. */
  public static byte[] completed(Optional<byte[]> env, Map<String, String> added) {
    try {
      String text = env.map(bytes -> text(StackFiles.ENV, bytes)).orElse("");
      return EnvFile.with(text, added).getBytes(StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new StackException(Code.INVALID, Message.of("env-file-not-written", e), e);
    }
  }

  private static Optional<byte[]> file(Function<String, Optional<byte[]>> reader, String file) {
    try {
      return reader.apply(file);
    } catch (StackException e) {
      // A folder, or nothing that a stack can have.
      return Optional.empty();
    }
  }

  private static void stage(StackFolder staging, StackFiles files, Source source) {
    StackFiles staged = files;
    for (Map.Entry<String, Yaml.Fields> given : source.given().entrySet()) {
      staged = staged.with(given.getKey(), YamlWriter.write(given.getValue()));
    }
    staging.write(staged);
    source.folders().forEach(staging::createFolder);
  }

  private static String text(String file, byte[] bytes) {
    try {
      return TextFile.text(bytes);
    } catch (IllegalArgumentException e) {
      String reason = String.valueOf(e.getMessage()).replaceFirst("^it ", "");
      Refusal refusal =
          new Refusal("", file, 0, Message.uncoded(reason), Message.of("fix-then-retry"));
      PolicyException refused = new PolicyException(List.of(refusal));
      refused.initCause(e);
      throw refused;
    }
  }
}
