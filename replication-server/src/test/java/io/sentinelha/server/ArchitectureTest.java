package io.sentinelha.server;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the allowed dependencies between the module's packages. */
final class ArchitectureTest {

  private static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.sentinelha.server");

  @Test
  void serverDoesNotDependOnTheSupervisor() {
    classes()
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..",
            "io.netty..",
            "org.slf4j..",
            "org.jspecify..",
            "io.sentinelha.quorum.view",
            "io.sentinelha.resp..",
            "io.sentinelha.server..")
        .check(OURS);
  }

  @Test
  void storeDependsOnlyOnTheJdkAndResp() {
    classes()
        .that()
        .resideInAPackage("io.sentinelha.server.store..")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..", "org.jspecify..", "io.sentinelha.resp", "io.sentinelha.server.store..")
        .check(OURS);
  }

  @Test
  void engineAndCommandsSeeNothingOfNettyFilesOrSockets() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "..server.keyspace",
            "..server.observe",
            "io.sentinelha.server.engine..",
            "io.sentinelha.server.command..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.netty..", "java.net..", "java.nio.file..", "java.nio.channels..")
        .check(OURS);
  }

  @Test
  void engineDoesNotDependOnCommandFamilies() {
    noClasses()
        .that()
        .resideInAnyPackage("io.sentinelha.server.engine..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.sentinelha.server.command..",
            "io.sentinelha.server.net..",
            "io.sentinelha.server.config..")
        .check(OURS);
  }

  @Test
  void allStaticFieldsAreFinal() {
    noFields().that().areStatic().should().notBeFinal().check(OURS);
  }

  @Test
  void packagesDoNotDependOnEachOtherInCircles() {
    slices().matching("io.sentinelha.(**)").should().beFreeOfCycles().check(OURS);
  }

  @Test
  void noPackageHasMoreThanTwentyFiveClasses() {
    assertThat(
            OURS.stream()
                .filter(
                    type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
                .collect(
                    Collectors.groupingBy(type -> type.getPackageName(), Collectors.counting())))
        .allSatisfy((name, count) -> assertThat(count).as(name).isLessThanOrEqualTo(25));
  }
}
