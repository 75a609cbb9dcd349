package io.sentinelha.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.machine.Protocols;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What may depend on what: the engine decides and knows nothing of the world around it. */
final class ArchitectureTest {

  private static final String CORE = "io.sentinelha.core.";
  private static final String ENGINE = CORE + "engine..";

  private static final String ASYNC = CORE + "engine.async";
  private static final String STOCK = CORE + "engine.stock";
  private static final String BUNDLED = CORE + "engine.bundled";

  /** With the nested class that javac generates for its switch. */
  private static final String PROTOCOL_CHOICE = Protocols.class.getName() + "(\\$.*)?";

  private static final String WHATIF = CORE + "whatif..";
  private static final String FORECAST = CORE + "forecast..";
  private static final String STATUS = CORE + "status";
  private static final String LIFECYCLE = CORE + "lifecycle..";

  /** Of java.lang: what waits, starts something, or tells the time or where the process runs. */
  private static final Set<String> WORLD =
      Set.of(
          "java.lang.Thread",
          "java.lang.ThreadLocal",
          "java.lang.Process",
          "java.lang.ProcessBuilder",
          "java.lang.ProcessHandle",
          "java.lang.Runtime",
          "java.util.Random",
          "java.util.SplittableRandom",
          "java.util.Scanner",
          "java.util.Timer",
          "java.util.TimerTask");

  private static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.sentinelha.core");

  @Test
  void theEngineKnowsOnlyValuesOfTheJdkAndQuorum() {
    classes()
        .that()
        .resideInAnyPackage(ENGINE, WHATIF, FORECAST, LIFECYCLE)
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java.lang",
            "java.lang.annotation",
            "java.lang.invoke",
            "java.lang.runtime",
            "java.util",
            "java.util.function",
            "java.util.random",
            "java.util.regex",
            "java.util.stream",
            "org.jspecify..",
            "io.sentinelha.quorum..",
            ENGINE,
            WHATIF,
            FORECAST,
            LIFECYCLE)
        .check(OURS);
  }

  @Test
  void theEngineDoesNotKnowItsCopies() {
    noClasses()
        .that()
        .resideInAPackage(ENGINE)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(WHATIF, FORECAST)
        .check(OURS);
  }

  @Test
  void theEngineHasNoThreadsProcessesOrChanceOfItsOwn() {
    noClasses()
        .that()
        .resideInAnyPackage(ENGINE, WHATIF, FORECAST, LIFECYCLE)
        .should()
        .dependOnClassesThat(
            describe("touch the world", c -> WORLD.contains(c.getName()) || isExecutor(c)))
        .check(OURS);
  }

  private static boolean isExecutor(JavaClass c) {
    return c.getPackageName().startsWith("java.util.concurrent");
  }

  @Test
  void theEngineAsksNoClockAndMakesNothingUp() {
    noClasses()
        .that()
        .resideInAnyPackage(ENGINE, WHATIF, FORECAST, LIFECYCLE)
        .should()
        .callCodeUnitWhere(describe("ask for what only the shell may tell", this::asksTheWorld))
        .orShould()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .orShould()
        .accessField(System.class, "in")
        .check(OURS);
  }

  private boolean asksTheWorld(JavaCall<?> call) {
    String owner = call.getTargetOwner().getName();
    String method = call.getName();
    boolean harmless = Set.of("arraycopy", "identityHashCode", "lineSeparator").contains(method);
    boolean makesRandom = Set.of("of", "getDefault").contains(method);
    return (owner.equals("java.lang.System") && !harmless)
        || (owner.equals("java.util.UUID") && method.equals("randomUUID"))
        || (owner.equals("java.lang.Math") && method.equals("random"))
        || (owner.equals("java.util.Collections") && method.equals("shuffle"))
        || (owner.equals("java.util.random.RandomGenerator") && makesRandom)
        || method.equals("parallelStream");
  }

  @Test
  void onlyTheRuntimeKnowsMoreThanTheEngine() {
    layeredArchitecture()
        .consideringOnlyDependenciesInAnyPackage("io.sentinelha.core..")
        .layer("engine")
        .definedBy(ENGINE)
        .layer("whatif")
        .definedBy(WHATIF)
        .layer("forecast")
        .definedBy(FORECAST)
        .layer("lifecycle")
        .definedBy(LIFECYCLE)
        .layer("acl")
        .definedBy(CORE + "acl..")
        .layer("config")
        .definedBy(CORE + "config..")
        .layer("bus")
        .definedBy(CORE + "bus..")
        .layer("link")
        .definedBy(CORE + "link..")
        .layer("command")
        .definedBy(CORE + "command..")
        .layer("state")
        .definedBy(CORE + "state..")
        .layer("history")
        .definedBy(CORE + "history..")
        .layer("recorder")
        .definedBy(CORE + "recorder..")
        .layer("discovery")
        .definedBy(CORE + "discovery..")
        .layer("membership")
        .definedBy(CORE + "membership..")
        .layer("status")
        .definedBy(CORE + "status..")
        .layer("runtime")
        .definedBy(CORE + "runtime..")
        .whereLayer("runtime")
        .mayNotBeAccessedByAnyLayer()
        .whereLayer("config")
        .mayOnlyBeAccessedByLayers("membership", "runtime")
        .whereLayer("bus")
        .mayOnlyBeAccessedByLayers("membership", "runtime")
        .whereLayer("link")
        .mayOnlyBeAccessedByLayers("runtime")
        .whereLayer("command")
        .mayOnlyBeAccessedByLayers("runtime")
        .whereLayer("history")
        .mayOnlyBeAccessedByLayers("runtime")
        .whereLayer("forecast")
        .mayOnlyBeAccessedByLayers("status", "command", "runtime")
        .whereLayer("whatif")
        .mayOnlyBeAccessedByLayers("forecast", "lifecycle", "status", "command", "runtime")
        .whereLayer("lifecycle")
        .mayOnlyBeAccessedByLayers("command")
        .whereLayer("acl")
        .mayOnlyBeAccessedByLayers("config", "status", "runtime")
        .whereLayer("status")
        .mayOnlyBeAccessedByLayers("command", "runtime")
        .whereLayer("recorder")
        .mayOnlyBeAccessedByLayers("runtime")
        .whereLayer("state")
        .mayOnlyBeAccessedByLayers("config", "runtime")
        .whereLayer("discovery")
        .mayOnlyBeAccessedByLayers("membership", "runtime")
        .whereLayer("membership")
        .mayOnlyBeAccessedByLayers("command", "runtime")
        .check(OURS);
  }

  @Test
  void theVocabularyOfFindingsKnowsNoCheck() {
    layeredArchitecture()
        .consideringOnlyDependenciesInAnyPackage(STATUS + "..")
        .layer("vocabulary")
        .definedBy(STATUS)
        .layer("health")
        .definedBy(STATUS + ".health")
        .layer("nodeconfig")
        .definedBy(STATUS + ".nodeconfig")
        .layer("report")
        .definedBy(STATUS + ".report")
        .whereLayer("report")
        .mayNotBeAccessedByAnyLayer()
        .whereLayer("nodeconfig")
        .mayNotBeAccessedByAnyLayer()
        .whereLayer("health")
        .mayOnlyBeAccessedByLayers("report")
        .check(OURS);
  }

  @Test
  void packagesDoNotDependOnEachOtherInCircles() {
    slices().matching("io.sentinelha.core.(*)..").should().beFreeOfCycles().check(OURS);
  }

  /** The package above the others has the values, and knows none of them. */
  @Test
  void theEnginesPackagesDoNotDependOnEachOtherInCircles() {
    slices()
        .assignedFrom(
            new SliceAssignment() {
              @Override
              public SliceIdentifier getIdentifierOf(JavaClass type) {
                String name = type.getPackageName();
                return (name + ".").startsWith(CORE + "engine.")
                    ? SliceIdentifier.of(name)
                    : SliceIdentifier.ignore();
              }

              @Override
              public String getDescription() {
                return "packages of the engine";
              }
            })
        .should()
        .beFreeOfCycles()
        .check(OURS);
  }

  /**
   * There is one exception. A lossless group of stock servers chooses as an asynchronous one does
   * when an operator replaces a working master or accepts a loss, and inherits that code.
   */
  @Test
  void theProtocolsDoNotKnowEachOther() {
    slices()
        .matching(CORE + "engine.(*)")
        .that(
            describe(
                "are protocols",
                slice ->
                    Set.of(ASYNC, STOCK, BUNDLED)
                        .contains(CORE + "engine." + slice.getNamePart(1))))
        .should()
        .notDependOnEachOther()
        .check(OURS);
  }

  @Test
  void oneClassChoosesTheProtocolAndNoOtherKnowsOrAsksWhich() {
    noClasses()
        .that()
        .resideOutsideOfPackages(ASYNC, STOCK, BUNDLED)
        .and()
        .haveNameNotMatching(PROTOCOL_CHOICE)
        .and()
        .doNotBelongToAnyOf(Fencing.class)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(ASYNC, STOCK, BUNDLED)
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(Fencing.class)
        .check(OURS);
  }

  /** The model holds that state, saves it, and resets it when a node's process changes. */
  @Test
  void noSharedRuleTouchesTheStateOfTheStockProtocol() {
    noClasses()
        .that()
        .resideOutsideOfPackages(STOCK, CORE + "engine.model")
        .should()
        .accessField(MonitoredMaster.class, "stock")
        .orShould()
        .accessField(DataNode.class, "witness")
        .orShould()
        .accessField(DataNode.class, "file")
        .check(OURS);
  }

  @Test
  void linksAloneKnowLettuceAndFilesAndDiscoveryAloneAreJson() {
    noClasses()
        .that()
        .resideOutsideOfPackage(CORE + "link..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.lettuce..")
        .check(OURS);
    noClasses()
        .that()
        .resideOutsideOfPackages(
            CORE + "config..",
            CORE + "history..",
            CORE + "discovery..",
            CORE + "membership..",
            CORE + "recorder..",
            CORE + "status..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("tools.jackson..", "com.fasterxml..")
        .check(OURS);
  }

  @Test
  void theSupervisorKnowsNeitherMetricsNorTheCommandLine() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.micrometer..",
            "io.prometheus..",
            "picocli..",
            "ch.qos.logback..",
            "io.sentinelha.metrics..",
            "io.sentinelha.cli..")
        .check(OURS);
  }

  @Test
  void nothingStaticChanges() {
    noFields().that().areStatic().should().notBeFinal().check(OURS);
  }
}
