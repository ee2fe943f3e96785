package community.cloudy.agent.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import community.cloudy.services.spi.ServiceModule;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A third party's module can do what ours do, and what the contract's signatures promise. */
final class ContractTest {
  private static final String SERVICES = "community.cloudy.services.";
  private static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(at -> !at.contains("-tests.jar") && !at.contains("/cloudy/agent/"))
          .importPackages("community.cloudy");

  private static boolean isOurs(JavaClass type) {
    return type.getName().startsWith("community.cloudy.");
  }

  @Test
  void ourModulesUseNothingElseOfTheNode() {
    List<String> used =
        ALL.stream()
            .filter(type -> type.getName().startsWith(SERVICES) && !Contract.has(type.getName()))
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .map(Dependency::getTargetClass)
            .filter(type -> isOurs(type) && !type.getName().startsWith(SERVICES))
            .map(JavaClass::getName)
            .distinct()
            .toList();

    assertThat(used).isNotEmpty().filteredOn(name -> !Contract.has(name)).isEmpty();
  }

  @Test
  void hasEveryTypeThatItsSignaturesLeadTo() {
    Set<String> reached = new HashSet<>();
    Deque<JavaClass> open = new ArrayDeque<>(List.of(ALL.get(ServiceModule.class)));
    while (!open.isEmpty()) {
      JavaClass type = open.pop().getBaseComponentType();
      if (isOurs(type) && reached.add(type.getName())) {
        type.getAllMembers().stream()
            .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
            .forEach(member -> open.addAll(member.getAllInvolvedRawTypes()));
      }
    }

    assertThat(reached)
        .contains("community.cloudy.containers.Progress")
        .filteredOn(name -> !Contract.has(name))
        .isEmpty();
  }
}
