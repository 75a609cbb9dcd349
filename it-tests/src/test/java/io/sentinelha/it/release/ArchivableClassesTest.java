package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.testkit.FirstTier;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** The build converts picocli's classes, so that a class data archive can hold them. */
@FirstTier
final class ArchivableClassesTest {

  private static final short JAVA_8 = 52;

  @Test
  void everyClassOfPicocliIsConvertedAndPassesVerification()
      throws IOException, ClassNotFoundException {
    Path file = CheckedCommand.ROOT.resolve("sentinel-cli/target/sentinel.jar");
    try (ZipFile jar = new ZipFile(file.toFile());
        URLClassLoader loader =
            new URLClassLoader(
                new URL[] {file.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      List<? extends ZipEntry> classes =
          jar.stream().filter(entry -> entry.getName().matches("picocli/.*[.]class")).toList();
      assertThat(classes).isNotEmpty();
      for (ZipEntry entry : classes) {
        short version = ByteBuffer.wrap(jar.getInputStream(entry).readNBytes(8)).getShort(6);
        assertThat(version).as(entry.getName()).isGreaterThanOrEqualTo(JAVA_8);
        Class.forName(entry.getName().replace(".class", "").replace('/', '.'), true, loader);
      }
    }
  }
}
