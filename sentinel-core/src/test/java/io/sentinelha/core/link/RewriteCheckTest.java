package io.sentinelha.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.ServerSetting;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether CONFIG REWRITE could add a line that the server also gets from elsewhere. */
final class RewriteCheckTest {
  private static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text;
  }

  @ParameterizedTest
  @CsvSource({
    "vectorset, 1, false",
    "lua, 1, false",
    "search, 1, true",
    "luajit, 1, true",
    "vectorset, 2, true"
  })
  void noSettingIsSavedIfModulesOrUsersMayBeDuplicated(String module, int users, boolean isRisky)
      throws Exception {
    List<String> heard = new CopyOnWriteArrayList<>();
    ScriptedServer.Behaviour server =
        ScriptedServer.answering(
            heard,
            request ->
                switch (request) {
                  case "INFO modules" -> bulk("# Modules\r\nmodule:name=" + module + ",ver=1\r\n");
                  case "CONFIG GET aclfile" -> "*2\r\n" + bulk("aclfile") + "\r\n" + bulk("");
                  case "ACL USERS" -> "*" + users + ("\r\n" + bulk("name")).repeat(users);
                  case "EXEC" -> "*0";
                  default -> "+OK";
                });
    List<ServerSetting> settings = List.of(ServerSetting.of("min-replicas-to-write", 0));
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer node = new ScriptedServer(server)) {
      links.open(node.address(), ChannelKind.COMMAND);
      links.next(Event.ChannelOpened.class);

      links.send(new LinkRequest.SetConfig(settings, true));
      links.next(Event.ConfigChanged.class);
      assertThat(heard).contains("CONFIG SET min-replicas-to-write 0");

      links.send(new LinkRequest.SaveConfig(settings, settings));
      assertThat(links.next(Event.ConfigSaved.class).isSaved()).isEqualTo(!isRisky);
      assertThat(heard).filteredOn("CONFIG REWRITE"::equals).hasSize(isRisky ? 0 : 2);
    }
  }
}
