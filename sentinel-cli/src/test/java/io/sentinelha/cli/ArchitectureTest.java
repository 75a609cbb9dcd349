package io.sentinelha.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.sentinelha.core.engine.NodeInfo;
import org.junit.jupiter.api.Test;

/** Checks that dependencies between modules point one way, with the command line on top. */
final class ArchitectureTest {

  private static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.sentinelha");

  @Test
  void modulesDependOnThoseBelowThemAlone() {
    layeredArchitecture()
        .consideringOnlyDependenciesInAnyPackage("io.sentinelha..")
        .layer("cli")
        .definedBy("io.sentinelha.cli..")
        .layer("group")
        .definedBy("io.sentinelha.group..")
        .layer("metrics")
        .definedBy("io.sentinelha.metrics..")
        .layer("server")
        .definedBy("io.sentinelha.server..")
        .layer("proxy")
        .definedBy("io.sentinelha.proxy..")
        .layer("core")
        .definedBy("io.sentinelha.core..")
        .layer("resp")
        .definedBy("io.sentinelha.resp..")
        .layer("quorum")
        .definedBy("io.sentinelha.quorum..")
        .whereLayer("cli")
        .mayNotBeAccessedByAnyLayer()
        .whereLayer("metrics")
        .mayOnlyBeAccessedByLayers("cli")
        .whereLayer("server")
        .mayOnlyBeAccessedByLayers("cli", "group")
        .whereLayer("proxy")
        .mayOnlyBeAccessedByLayers("cli", "group", "metrics")
        .whereLayer("core")
        .mayOnlyBeAccessedByLayers("cli", "group", "metrics")
        .whereLayer("resp")
        .mayOnlyBeAccessedByLayers("cli", "group", "core", "server", "proxy")
        .whereLayer("quorum")
        .mayOnlyBeAccessedByLayers("cli", "metrics", "core", "server", "proxy")
        .check(OURS);
  }

  @Test
  void theCommandLineAloneKnowsPicocliAndLogback() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.sentinelha.cli..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("picocli..", "ch.qos.logback..")
        .check(OURS);
  }

  @Test
  void onlyTheMetricsModuleUsesMetricsLibraries() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.sentinelha.metrics..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.micrometer..", "io.prometheus..")
        .check(OURS);
  }

  /** All other classes ask {@code NodeFacts}. */
  @Test
  void onlyInfoCacheReadsTheTextOfInfo() {
    noClasses()
        .that(
            describe(
                "do not answer INFO-CACHE", c -> !c.getSimpleName().equals("InspectionCommands")))
        .should()
        .accessTargetWhere(
            describe("gets the text of an INFO reply", ArchitectureTest::getsInfoText))
        .check(OURS);
  }

  private static boolean getsInfoText(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    boolean isText = owner.isEquivalentTo(NodeInfo.class) && access.getName().equals("text");
    return isText && !owner.equals(access.getOriginOwner());
  }

  @Test
  void staticFieldsAreFinal() {
    noFields().that().areStatic().should().notBeFinal().check(OURS);
  }
}
