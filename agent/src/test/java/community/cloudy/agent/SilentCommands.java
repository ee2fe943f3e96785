package community.cloudy.agent;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import community.cloudy.services.spi.cli.Terminal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** Finds the commands from which no call leads to printing JSON. */
final class SilentCommands {
  private SilentCommands() {}

  /** Returns them as {@code Class.method}. */
  static List<String> among(JavaClasses classes) {
    return classes.stream()
        .flatMap(type -> type.getMethods().stream())
        .filter(SilentCommands::isCommand)
        .filter(method -> !prints(method, new HashSet<>()) && !onlyNamesItsSubcommands(method))
        .map(method -> method.getOwner().getSimpleName() + "." + method.getName())
        .distinct()
        .toList();
  }

  private static boolean isCommand(JavaMethod method) {
    return method.isAnnotatedWith(Command.class)
        || (method.getOwner().isAnnotatedWith(Command.class)
            && method.getName().matches("run|call")
            && method.getParameters().isEmpty());
  }

  private static boolean onlyNamesItsSubcommands(JavaMethod method) {
    return method.getName().equals("run")
        && method.getConstructorCallsFromSelf().stream()
            .anyMatch(it -> it.getTargetOwner().isEquivalentTo(ParameterException.class))
        && method.getMethodCallsFromSelf().size() == 1;
  }

  private static boolean prints(JavaCodeUnit code, Set<JavaCodeUnit> seen) {
    if (code.getOwner().isEquivalentTo(Terminal.class)
        && code.getName().matches("print(Json|Line)")) {
      return true;
    }
    return seen.add(code)
        && Stream.concat(
                code.getCallsFromSelf().stream(), code.getCodeUnitReferencesFromSelf().stream())
            .flatMap(access -> access.getTarget().resolveMember().stream())
            .anyMatch(
                next ->
                    next.getOwner().getName().startsWith("community.cloudy.")
                        && prints(next, seen));
  }
}
