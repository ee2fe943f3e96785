package community.cloudy.agent.released;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The column headings of all commands, a line for each table: {@code TagsCommand.run | "TAG" |
 * "VALUE" |}. They are read from the sources, because most tables are only printed with servers.
 */
final class Headings extends TreeScanner<Void, String> {
  private static final Pattern TEXT = Pattern.compile("\"[^\"]*\"");

  private final SortedSet<String> tables = new TreeSet<>();

  /** The current method's list of that name, which a table with optional columns is made from. */
  private final List<String> titles = new ArrayList<>();

  private Headings() {}

  /** Reads the agent and the modules of the source tree at {@code root}. */
  static SortedSet<String> of(Path root) throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> agent = Files.walk(root.resolve("agent/src/main/java"));
        Stream<Path> modules = Files.walk(root.resolve("services"))) {
      for (Path file : Stream.concat(agent, modules).toList()) {
        if (file.toString().matches(".*/src/main/java/.*\\.java")) {
          String source = Files.readString(file);
          if (source.contains(".table(") && source.contains(".cli")) {
            files.add(file);
          }
        }
      }
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    Headings headings = new Headings();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      var sources = manager.getJavaFileObjectsFromPaths(files);
      headings.scan(
          ((JavacTask) compiler.getTask(null, manager, null, null, null, sources)).parse(), "");
    }
    return headings.tables;
  }

  @Override
  public Void visitClass(ClassTree type, String place) {
    return super.visitClass(type, place + type.getSimpleName() + ".");
  }

  @Override
  public Void visitMethod(MethodTree method, String place) {
    titles.clear();
    return super.visitMethod(method, place + method.getName());
  }

  @Override
  public Void visitVariable(VariableTree variable, String place) {
    if (variable.getName().contentEquals("titles")) {
      TEXT.matcher(variable.toString()).results().forEach(it -> titles.add(it.group()));
    }
    return super.visitVariable(variable, place);
  }

  @Override
  public Void visitMethodInvocation(MethodInvocationTree call, String place) {
    String method = call.getMethodSelect().toString();
    List<String> arguments = call.getArguments().stream().map(Object::toString).toList();
    if (method.equals("titles.add")) {
      int index = arguments.size() == 2 ? Integer.parseInt(arguments.get(0)) : titles.size();
      titles.add(index, arguments.get(arguments.size() - 1));
    } else if (method.endsWith(".table")) {
      List<String> columns =
          arguments.get(1).startsWith("titles.") ? titles : arguments.subList(1, arguments.size());
      if (columns.isEmpty() || !columns.stream().allMatch(TEXT.asPredicate())) {
        throw new IllegalStateException(
            place + ": pass literal headings, or a local list 'titles'");
      }
      tables.add(place + " | " + String.join(" | ", columns) + " |");
    }
    return super.visitMethodInvocation(call, place);
  }
}
