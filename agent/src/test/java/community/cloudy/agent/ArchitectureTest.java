package community.cloudy.agent;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The architecture: who may use whom. Think about the layering before changing this file. */
@AnalyzeClasses(
    packages = "community.cloudy",
    importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
final class ArchitectureTest {
  /** Leaves out what other modules lend to tests. */
  static final class NoTestJars implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }

  private static final String[] CORES = {
    "community.cloudy.gossip.serf.swim..",
    "community.cloudy.gossip.serf.cluster..",
    "community.cloudy.gossip.serf.coordinate..",
    "community.cloudy.gossip.serf.wire..",
    "community.cloudy.gossip.discovery.catalogue..",
    "community.cloudy.gossip.discovery.legacy..",
    "community.cloudy.gossip.discovery.witness..",
    "community.cloudy.containers.lifecycle..",
  };

  /** The others own single containers: a person's, the helper's and a module's. */
  @ArchTest
  static final ArchRule onlyTheRuntimeStartsAndStopsStacks =
      onlyThese(
          "StackRuntime|Deployment|Starter|Stopper|RestartPolicies|ContainerApi|Containers|Adopted|Carrier|ContainerBody",
          "ContainerApi\\.(start|stop|restart|pause|unpause|restartWhen)");

  @ArchTest
  static final ArchRule deploymentIsAStepOfTheRuntime =
      onlyThese(
          "StackRuntime|Deployment|Swarm",
          "(Deployment\\.(up|share|goOn|start|stop|restart|down)|Swarm\\.(deploy|restart|remove))");

  /** These methods remain for code that was written against a release. */
  @ArchTest
  static final ArchRule nobodyStopsOrResumesAStackOnItsOwn =
      onlyThese("Stacks", "(Stacks\\.(halt|haltToSave|goOn|orGoOn|giveUp)|Relief\\.(freeze|thaw))");

  @ArchTest
  static final ArchRule holdsAreCheckedInOnePlace =
      onlyThese("HoldCheck", "(Disks\\.missing|Moves\\.lost|Hold\\.<init>)");

  @ArchTest
  static final ArchRule stacksAreUsedThroughTheirFace =
      hidesItsSubpackages("community.cloudy.containers.stacks");

  @ArchTest
  static final ArchRule backupsAreUsedThroughTheirFace =
      hidesItsSubpackages("community.cloudy.containers.backup");

  /** A witness that asked the plan, or read what the plan is made of, would share its mistakes. */
  @ArchTest
  static final ArchRule theWitnessOfBackupsKnowsNoPlan =
      noClasses()
          .that()
          .haveNameMatching(".*[.](BackupWitness|MountSource|StackMounts)([$].*)?")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "community.cloudy.containers.(?!engine)(?!(.*[.])?(Carrier"
                  + "|BackupWitness|MountSource|StackMounts"
                  + "|ComposeLabels|HostFiles|Links|Manifest|Opened|Place|Script"
                  + "|SystemFolders|Tools|UnnamedVolumes)([$].*)?$).*");

  private static ArchRule hidesItsSubpackages(String face) {
    return noClasses()
        .that()
        .resideOutsideOfPackage(face + "..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(face + ".*..");
  }

  /** The two that do not are daemons, whose output is a log or Squid's protocol. */
  @ArchTest
  static void everyCommandPrintsJsonOnRequest(JavaClasses classes) {
    assertThat(SilentCommands.among(classes))
        .containsExactlyInAnyOrder("AgentCommand.call", "SquidAuthCommand.run");
  }

  private static ArchRule onlyThese(String classes, String methods) {
    Pattern guarded =
        Pattern.compile("community\\.cloudy\\.containers\\.[\\w.]+\\." + methods + "\\(.*");
    return noClasses()
        .that()
        .haveNameNotMatching(".*\\.(" + classes + ")(\\$.*)?")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                methods, access -> guarded.matcher(access.getTarget().getFullName()).matches()));
  }

  @ArchTest
  static final ArchRule serfKnowsNobody =
      noClasses()
          .that()
          .resideInAPackage("community.cloudy.gossip.serf..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("community.cloudy..")
                  .and(not(resideInAPackage("community.cloudy.gossip.serf.."))));

  @ArchTest
  static final ArchRule serfIsUsedByItsFaceOnly =
      noClasses()
          .that()
          .resideOutsideOfPackage("community.cloudy.gossip.serf..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("community.cloudy.gossip.serf.*..")
                  .and(not(nameMatching(".*\\.serf\\.rpc\\.RpcServer")))
                  .and(not(nameMatching(".*\\.serf\\.coordinate\\.Coordinate")))
                  .and(not(nameMatching(".*\\.serf\\.wire\\.Bytes")))
                  .and(not(nameMatching(".*\\.serf\\.transport\\.Endpoint")))
                  .and(not(nameMatching(".*\\.serf\\.transport\\.Scheduler(\\$Timer)?"))));

  @ArchTest
  static final ArchRule agentIsKnownByNobody =
      noClasses()
          .that()
          .resideOutsideOfPackage("community.cloudy.agent..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("community.cloudy.agent..");

  @ArchTest
  static final ArchRule discoveryKnowsSerfOnly =
      modulesUseOnly("gossip.discovery", "gossip.discovery", "gossip.serf");

  @ArchTest
  static final ArchRule containersStandOnDiscovery =
      modulesUseOnly("containers", "containers", "gossip.discovery", "gossip.serf", "settings");

  @ArchTest static final ArchRule authStandsAlone = modulesUseOnly("auth", "auth");

  @ArchTest static final ArchRule settingsStandAlone = modulesUseOnly("settings", "settings");

  @ArchTest static final ArchRule baseKnowsNobody = modulesUseOnly("base");

  @ArchTest
  static final ArchRule servicesStandOnContainersAndDiscovery =
      modulesUseOnly(
          "services", "services", "containers", "gossip.discovery", "gossip.serf", "settings");

  @ArchTest
  static final ArchRule moduleImplementationsDoNotKnowEachOther =
      slices()
          .matching("community.cloudy.services.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              resideInAPackage("community.cloudy.services.."),
              resideInAPackage("community.cloudy.services.spi.."))
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule onlyTheServerSeesJetty =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "community.cloudy.agent.api",
              "community.cloudy.agent.api.stream",
              "community.cloudy.services.spi.web")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.eclipse.jetty..");

  @ArchTest
  static final ArchRule listenersAreLent =
      noClasses().should().dependOnClassesThat().resideInAPackage("com.sun.net.httpserver..");

  @ArchTest
  static final ArchRule theAgentKnowsNoModule =
      noClasses()
          .that()
          .resideInAPackage("community.cloudy.agent..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("community.cloudy.services..")
                  .and(not(resideInAPackage("community.cloudy.services.spi.."))));

  @ArchTest
  static final ArchRule endpointsDoNotKnowTheServer =
      noClasses()
          .that()
          .resideInAPackage("community.cloudy.agent.api.*..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("community.cloudy.agent.api");

  @ArchTest
  static final ArchRule onlyContainersSeeDocker =
      noClasses()
          .that()
          .resideOutsideOfPackage("community.cloudy.containers..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.github.dockerjava..");

  @ArchTest
  static final ArchRule onlyTheAdapterCallsSerf =
      noClasses()
          .that()
          .resideInAPackage("community.cloudy.agent..")
          .and()
          .resideOutsideOfPackage("community.cloudy.agent.community..")
          .should()
          .dependOnClassesThat()
          .haveFullyQualifiedName("community.cloudy.gossip.serf.Serf");

  @ArchTest
  static final ArchRule theCommandLineKnowsNeitherServerNorGossip =
      noClasses()
          .that()
          .resideInAPackage("community.cloudy.agent.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "community.cloudy.agent",
              "community.cloudy.agent.api..",
              "community.cloudy.agent.community..",
              "community.cloudy.agent.identity..",
              "community.cloudy.gossip..");

  @ArchTest
  static final ArchRule coresTouchNoSocketsOrThreads =
      noClasses()
          .that()
          .resideInAnyPackage(CORES)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("java.net..", "java.nio.channels..", "java.nio.file..")
                  .or(
                      belongTo(
                          com.tngtech.archunit.core.domain.JavaClass.Predicates.type(Thread.class)))
                  .or(
                      com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo(
                          Executor.class)))
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule coresAreGivenTimeAndChance =
      noClasses()
          .that()
          .resideInAnyPackage(CORES)
          .should()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Instant.class, "now")
          .orShould()
          .callMethod(LocalDateTime.class, "now")
          .orShould()
          .callMethod(Clock.class, "systemUTC")
          .orShould()
          .callMethod(Math.class, "random")
          .orShould()
          .callConstructor(Random.class)
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(ThreadLocalRandom.class)
          .allowEmptyShould(true);

  // The faces of Serf, of discovery and of modules put their parts together and own the words they
  // share.
  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices()
          .matching("community.cloudy.(**)")
          .should()
          .beFreeOfCycles()
          .ignoreDependency(resideInAPackage("community.cloudy.gossip.serf"), alwaysTrue())
          .ignoreDependency(resideInAPackage("community.cloudy.gossip.discovery"), alwaysTrue())
          .ignoreDependency(resideInAPackage("community.cloudy.services.spi"), alwaysTrue());

  @ArchTest
  static final ArchRule nothingIsNamedAfterNothing =
      noClasses()
          .should()
          .haveNameMatching(".*(Utils?|Helpers?|Manager|Impl)")
          .orShould()
          .resideInAnyPackage("..util..", "..common..", "..impl..", "..manager..");

  /** The last three are blocked in calls that ignore an interrupt, and store nothing. */
  @ArchTest
  static final ArchRule whoInterruptsWorkersWaitsForThem =
      noClasses()
          .that()
          .haveNameNotMatching(
              ".*\\.(base.Workers|serf.HostResolver|discovery.Witnessing|snmp.Exporter)")
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "it is shutdownNow", access -> access.getName().equals("shutdownNow")))
          .because("a worker could write after the stop. Use TaskQueue.close or Workers.close");

  @ArchTest
  static final ArchRule waitsForWorkersShareOneDeadline =
      noClasses()
          .that()
          .resideOutsideOfPackage("..gossip.serf..")
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "it is awaitEnd", access -> access.getName().equals("awaitEnd")))
          .because("separate timeouts add up past systemd's. Use Workers.drain");

  @ArchTest
  static final ArchRule nobodyAsksForTheLocalHost =
      noClasses().should().callMethod(java.net.InetAddress.class, "getLocalHost");

  private static ArchRule modulesUseOnly(String module, String... used) {
    String[] packages =
        Stream.concat(Stream.of("base"), Stream.of(used))
            .map(name -> "community.cloudy." + name + "..")
            .toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAPackage("community.cloudy." + module + "..")
        .should()
        .dependOnClassesThat(
            resideInAPackage("community.cloudy..").and(not(resideInAnyPackage(packages))))
        .allowEmptyShould(true);
  }

  @ArchTest
  static final ArchRule refusalsHaveACode =
      noClasses()
          .that()
          .resideOutsideOfPackages("..services.example..")
          .should()
          .callCodeUnitWhere(
              DescribedPredicate.describe(
                  "a refusal is made of a String", ArchitectureTest::isUncoded))
          .because(
              "the dashboard cannot translate it. Pass Message.of(\"some-code\", values), and add the code to phrases.json, ca.json and es.json: SaidTest names the files");

  /** The overloads for a String remain for plug-ins; each has a twin that takes a Message. */
  private static boolean isUncoded(JavaCall<?> call) {
    List<JavaClass> given = call.getTarget().getRawParameterTypes();
    return !call.getOriginOwner().equals(call.getTargetOwner())
        && !call.getOriginOwner().isAssignableTo(RefusedException.class)
        && call.getTargetOwner()
            .getName()
            .matches("community.cloudy.*(Exception|Problem|Fault|Refusal|call.Body|call.Query)")
        && call.getTargetOwner().getCodeUnits().stream()
            .filter(twin -> twin.getName().equals(call.getName()))
            .map(JavaCodeUnit::getRawParameterTypes)
            .filter(types -> types.size() == given.size())
            .anyMatch(
                types ->
                    IntStream.range(0, types.size())
                        .anyMatch(
                            i ->
                                given.get(i).isEquivalentTo(String.class)
                                    && types.get(i).isEquivalentTo(Message.class)));
  }
}
