package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsLinux;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs bin/sentinel in the layout of a release, with the classes of this build. */
@NeedsLinux
final class LauncherTest {

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(strings = {"", "LANG=xx_XX.UTF-8"})
  void argumentsAreUtf8WithoutAUsableLocale(String locale) throws Exception {
    for (String file : List.of("bin/sentinel", "deploy/java.options")) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.copy(Path.of("..", file), root.resolve(file));
    }
    writeJar(Files.createDirectory(root.resolve("lib")).resolve("sentinel.jar"));
    // The shell builds the argument, because this JVM may have no locale either.
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", locale + " sh bin/sentinel \"$(printf 'caf\\303\\251')\"")
            .directory(root.toFile())
            .redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.matches("LANG.*|LC_.*"));
    builder.environment().put("SENTINEL_JAVA", System.getProperty("java.home") + "/bin/java");
    Process process = builder.start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("Unknown command: 'caf\u00e9'");
    assertThat(process.waitFor()).isEqualTo(2);
  }

  private static void writeJar(Path jar) throws IOException {
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            Stream.of(classPath.split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" ")));
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
  }
}
