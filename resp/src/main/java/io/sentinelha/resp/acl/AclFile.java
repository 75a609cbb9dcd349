package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.UnreadableTextException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads and writes the lines of the {@code aclfile}, without parsing them. */
final class AclFile {

  private AclFile() {}

  /**
   * Reads the lines, one character per byte.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  static List<String> read(Path file) {
    try {
      return ConfigLines.read(file);
    } catch (UnreadableTextException e) {
      throw new IllegalArgumentException(
          file + (e.line() == 0 ? "" : ":" + e.line()) + ": " + e.rule(), e);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "Error loading ACLs, opening file '" + file + "': " + reason(e), e);
    }
  }

  static String reason(IOException e) {
    return e.getClass().getSimpleName().replace("Exception", "") + " " + e.getMessage();
  }

  static void write(Path file, List<String> lines) throws IOException {
    AtomicFile.save(file, (String.join("\n", lines) + "\n").getBytes(ISO_8859_1), true);
  }
}
