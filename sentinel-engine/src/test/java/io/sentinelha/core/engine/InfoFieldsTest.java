package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class InfoFieldsTest {

  private final InfoFields fields =
      new InfoFields("# Server\r\nrole:a\r\nmode:::1\n:x\rjunk\r\n\r\nroles:\r\nrole:b");

  @Test
  void findsTheLastFieldWithExactlyThatName() {
    assertThat(fields.find("role")).contains("b");
    assertThat(fields.find("mode")).contains("::1");
    assertThat(fields.find("roles")).contains("");
    assertThat(List.of("rol", "rule", "junk")).allMatch(name -> fields.find(name).isEmpty());
  }

  @Test
  void charactersBeyondAsciiDoNotShiftOrEndAField() {
    // The low bytes of the second and third character are a line feed and a colon.
    String path = "/éĊĺ" + Character.toString(0x1f600) + Character.toString(0xdc80);
    InfoFields parsed = new InfoFields("config_file:" + path + "\r\nrole:master");

    assertThat(parsed.find("config_file")).contains(path);
    assertThat(parsed.find("role")).contains("master");
  }

  @Test
  void listsTheFieldsOfAPrefixInOrder() {
    List<String> listed = new ArrayList<>();

    fields.forEach("ro", (name, value) -> listed.add(name + "=" + value));

    assertThat(listed).containsExactly("role=a", "roles=", "role=b");
  }
}
