package io.sentinelha.resp.lines;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests line ends and the limits that protect the heap. */
final class ConfigLinesTest {

  private static final long HEAP = 128 << 20;

  private static List<String> read(String text) throws IOException {
    return ConfigLines.read(new ByteArrayInputStream(text.getBytes(ISO_8859_1)), HEAP);
  }

  private static InputStream endless(String text) {
    return new InputStream() {
      private int position;

      @Override
      public int read() {
        return text.charAt(position++ % text.length());
      }

      @Override
      public int read(byte[] into, int from, int length) {
        for (int i = 0; i < length; i++) {
          into[from + i] = (byte) read();
        }
        return length;
      }
    };
  }

  @Test
  void linesEndInLfOrCrLf() throws IOException {
    assertThat(read("a\nb \r\nc\r\r\nd\n\ne\r")).containsExactly("a", "b", "c", "d", "", "e");
    assertThat(read("")).isEmpty();
    assertThatThrownBy(() -> read("a\n# b\rc\n"))
        .hasMessageStartingWith("line 2 has CR line endings");
    String upToBufferEnd = "x".repeat(8191);
    assertThat(read(upToBufferEnd + "\r\nb")).containsExactly(upToBufferEnd, "b");
  }

  @Test
  void aHugeLineIsRefusedBeforeItIsReadWhole() {
    assertThatThrownBy(() -> ConfigLines.read(endless("x"), HEAP))
        .isInstanceOf(UnreadableTextException.class)
        .hasMessageStartingWith("line 1 is longer than 1 MiB");
  }

  @Test
  void aHugeFileIsRefusedBeforeItIsReadWhole() {
    assertThatThrownBy(() -> ConfigLines.read(endless("a\n"), HEAP))
        .hasMessageMatching("line \\d+ makes the file too large for a heap of 128 MiB.*");
  }
}
