package io.sentinelha.resp;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Enforces the allowed dependencies between the module's packages. */
final class ArchitectureTest {

  private static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.sentinelha.resp");

  @Test
  void moduleDependsOnlyOnTheJdkNettyAndSlf4j() {
    classes()
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "java..",
            "javax.crypto..",
            "javax.net.ssl",
            "javax.naming..",
            "javax.security.auth.x500",
            "io.netty..",
            "org.slf4j..",
            "org.jspecify..",
            "io.sentinelha.resp..")
        .check(OURS);
  }

  @Test
  void codecDependsOnNoOtherPackage() {
    assertUses("io.sentinelha.resp", List.of());
    assertUses("io.sentinelha.resp.config", List.of("io.sentinelha.resp"));
  }

  /**
   * {@code acl} and {@code net} use {@code server}, {@code command} uses {@code acl}, and no
   * package uses {@code command}.
   */
  @Test
  void packageDependenciesAreLayered() {
    List<String> below = List.of("io.sentinelha.resp", "io.sentinelha.resp.config");
    assertUses("io.sentinelha.resp.server..", with(below, "io.sentinelha.resp.server.."));
    List<String> server = with(below, "io.sentinelha.resp.server..");
    List<String> files = with(with(server, "io.sentinelha.resp.lines"), "io.sentinelha.resp.file");
    assertUses("io.sentinelha.resp.acl", files);
    List<String> certificates = with(with(files, "javax.naming.."), "javax.security.auth.x500");
    assertUses(
        "io.sentinelha.resp.net", with(with(certificates, "javax.net.ssl"), "javax.crypto.."));
    assertUses("io.sentinelha.resp.command", with(files, "io.sentinelha.resp.acl"));
  }

  private static List<String> with(List<String> packages, String more) {
    List<String> all = new ArrayList<>(packages);
    all.add(more);
    return all;
  }

  /** Asserts that the packages use only themselves, libraries and {@code others}. */
  private static void assertUses(String packages, List<String> others) {
    List<String> allowed = with(others, packages);
    allowed.addAll(List.of("java..", "io.netty..", "org.slf4j..", "org.jspecify.."));
    classes()
        .that()
        .resideInAPackage(packages)
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(allowed.toArray(String[]::new))
        .check(OURS);
  }

  @Test
  void theCodecPerformsNoInputOrOutput() {
    noClasses()
        .that()
        .resideInAPackage("io.sentinelha.resp")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.netty.channel..", "java.net..", "org.slf4j..")
        .check(OURS);
  }

  @Test
  void serverLogicDoesNotUseNetty() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.sentinelha.resp.command", "io.sentinelha.resp.server..", "io.sentinelha.resp.acl")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.netty..")
        .check(OURS);
  }

  @Test
  void staticFieldsAreFinal() {
    noFields().that().areStatic().should().notBeFinal().check(OURS);
  }
}
