package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.compose.CommonForm;
import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.compose.EnvHistory;
import community.cloudy.containers.compose.EnvValues;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.compose.Variable;
import community.cloudy.containers.compose.Variables;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.Policy;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Scope;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.containers.policy.YamlWriter;
import community.cloudy.containers.stacks.deploy.SwarmFile;
import community.cloudy.containers.stacks.model.MountedFiles;
import community.cloudy.settings.TextFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * From what a person wrote to what is executed: a copy of the files is made where nobody else can
 * write, in words that any Compose knows; Compose resolves the copy, the policy judges that, and
 * what it allows is written out whole. So what was judged is what runs, whatever becomes of the
 * folder meanwhile.
 */
final class Resolver {
  /** The copy has all variables of the project in this file. */
  private static final String VARIABLES = ".cloudy-variables.env";

  private final Compose compose;
  private final Policy policy;

  Resolver(Compose compose, Policy policy) {
    this.compose = compose;
    this.policy = policy;
  }

  /**
   * What there is of a stack.
   *
   * @param main the Compose file's name
   * @param reader gives the folder's files
   * @param before the file of variables that the stack had
   * @param history which entries of its env files keep their values
   */
  record Written(
      String main,
      Function<String, Optional<byte[]>> reader,
      Optional<byte[]> before,
      EnvHistory history) {}

  /**
   * What came of it.
   *
   * @param files those it was made from
   * @param run what is executed; only if nothing is refused
   * @param variables those that the files refer to
   * @param otherNotes what the person should know, a sentence each
   */
  record Resolved(
      StackFiles files,
      List<Refusal> refusals,
      Optional<Yaml.Fields> run,
      List<Variable> variables,
      List<String> emptyFileNotes,
      List<String> otherNotes) {
    List<String> notes() {
      return Stream.concat(otherNotes.stream(), emptyFileNotes.stream()).toList();
    }

    /** Returns the text of what is executed, or throws the refusals. */
    String text() {
      return YamlWriter.write(run.orElseThrow(() -> new PolicyException(refusals)));
    }
  }

  /**
   * Resolves and judges.
   *
   * @param staging an empty folder for the copy
   * @param adapt makes of the resolved model what this stack is to have of it
   */
  Resolved resolve(
      Scope scope, Written written, StackFolder staging, UnaryOperator<Yaml.Fields> adapt) {
    Prepared prepared = prepare(scope, written);
    Compose.Project project = stage(scope.stack(), written.main(), staging, prepared);
    List<String> notes = new ArrayList<>(prepared.notes());
    List<Refusal> refusals = new ArrayList<>(prepared.variables().refusals());
    Optional<Yaml.Fields> run = Optional.empty();
    try {
      String config = compose.config(project, warning -> warn(notes, warning));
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
      StackFiles files,
      ProjectFile project,
      MergedModel source,
      Variables variables,
      List<String> emptyFileNotes,
      List<String> notes) {}

  private Prepared prepare(Scope scope, Written written) {
    Map<String, byte[]> read = new HashMap<>();
    Function<String, Optional<byte[]>> once =
        file -> {
          Optional<byte[]> bytes =
              Optional.ofNullable(read.get(file)).or(() -> written.reader().apply(file));
          bytes.ifPresent(b -> read.put(file, b));
          return bytes;
        };
    ProjectFile project = ProjectFile.read(written.main(), texts(once));
    String env = project.variablesFile();
    EnvValues envFiles = new EnvValues(written.history());
    Map<String, String> given = project.variables(texts(once), envFiles);
    Variables variables =
        new Variables(
            scope.stack(),
            scope.folder().orElseThrow(),
            given,
            before(written, env),
            Passwords::next,
            envFiles);
    CommonForm form =
        new CommonForm(
            scope.folder().orElseThrow(),
            scope.exceptions(),
            variables,
            HostFiles::mayExist,
            file -> file(written.reader(), file).isPresent(),
            compose.isClassic());
    MergedModel source = form.read(written.main(), texts(once));
    read.putAll(form.made());
    // One that another version has left in the folder must not count for this one.
    if (!envFiles.history().isEmpty() || written.reader().apply(EnvHistory.FILE).isPresent()) {
      read.put(EnvHistory.FILE, envFiles.history().getBytes(StandardCharsets.UTF_8));
    }
    if (!variables.added().isEmpty()) {
      read.put(env, completed(Optional.ofNullable(read.get(env)), variables.added()));
    }
    StackFiles files = new StackFiles(new TreeMap<>(read));
    List<String> notes = new ArrayList<>(form.notes());
    ProjectFile.discover(file -> false, given).stream()
        .filter(file -> !source.files().contains(file) && !ProjectFile.USUAL.contains(file))
        .forEach(
            file ->
                notes.add(Message.of("compose-file-not-merged", file, scope.stack()).toString()));
    return new Prepared(files, project, source, variables, form.emptyFileNotes(), notes);
  }

  private static Map<String, String> before(Written written, String file) {
    String text = written.before().map(bytes -> text(file, bytes)).orElse("");
    return new EnvValues(written.history()).ofProject(file, text, name -> Optional.empty());
  }

  /** The policy mounts configs itself, where Compose 1 would ignore them. */
  private static void warn(List<String> notes, String warning) {
    if (!warning.contains("use the 'configs' key")) {
      notes.add(warning);
    }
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
        run.map(
            it ->
                new MountedFiles(folder, reader)
                    .labelled(it, mounted -> StackFiles.NONE.with(mounted).hash())),
        prepared.variables().seen(),
        prepared.emptyFileNotes(),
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

  /** Returns what gives the same files as texts, however they were saved. */
  static Function<String, Optional<String>> texts(Function<String, Optional<byte[]>> reader) {
    return file -> reader.apply(file).map(bytes -> text(file, bytes));
  }

  /** Returns a file of variables with more in it. */
  static byte[] completed(Optional<byte[]> env, Map<String, String> added) {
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

  /** Writes the copy, in which the main file holds the whole model. */
  private static Compose.Project stage(
      String stack, String main, StackFolder staging, Prepared prepared) {
    // Compose reads only UTF-8.
    TreeMap<String, byte[]> decoded = new TreeMap<>(prepared.files().content());
    decoded.remove(main);
    decoded.replaceAll((file, bytes) -> text(file, bytes).getBytes(StandardCharsets.UTF_8));
    staging.write(new StackFiles(decoded));
    String variables = prepared.project().variablesText(texts(prepared.files()::read));
    staging.write(
        StackFiles.NONE
            .with(VARIABLES, variables)
            .with(main, YamlWriter.write(prepared.source().model())));
    CommonForm.contexts(prepared.source()).forEach(staging::createFolder);
    Path folder = staging.path();
    return new Compose.Project(stack, folder.resolve(main), folder, folder.resolve(VARIABLES));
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
