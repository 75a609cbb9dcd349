package io.sentinelha.resp.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFileTest {

  @TempDir private Path folder;

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  @Test
  void keepsTheModeOfAnExistingFile() throws IOException {
    Path file = Files.writeString(folder.resolve("users"), "old");
    for (String mode : new String[] {"rw-------", "rw-r-----", "r--------"}) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
      AtomicFile.save(file, new byte[] {'n', 'e', 'w'});
      assertThat(mode(file)).isEqualTo(mode);
    }
    assertThat(file).hasContent("new");
    assertThat(folder).isDirectoryNotContaining(other -> !other.equals(file));
  }

  @Test
  void createsANewFileReadableOnlyByItsOwner() throws IOException {
    AtomicFile.save(folder.resolve("users"), new byte[0]);
    assertThat(mode(folder.resolve("users"))).isEqualTo("rw-------");
  }

  @Test
  void replacesTheTargetOfASymbolicLink() throws IOException {
    Path file = Files.writeString(folder.resolve("users"), "old");
    Path link = Files.createSymbolicLink(folder.resolve("link"), file);
    AtomicFile.save(link, new byte[] {'n', 'e', 'w'});
    assertThat(link).isSymbolicLink();
    assertThat(file).hasContent("new");
  }
}
