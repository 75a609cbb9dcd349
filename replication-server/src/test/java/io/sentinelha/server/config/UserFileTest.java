package io.sentinelha.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.DataServer;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines of an aclfile that look alike are read once; each still means what its rules say. */
final class UserFileTest {

  private static final String OK = "+OK\r\n";

  /** In each row rules that look alike, of which some are special or wrong. */
  private static final List<List<String>> RULES =
      List.of(
          List.of(">a", ">b", ">", ">a)", "<a", "nopass"),
          List.of("#" + "a".repeat(64), "#" + "b".repeat(64), "#" + "A".repeat(64), "#a", "#"),
          List.of("~a", "~b*", "~*", "~", "~a\tb", "~a)"),
          List.of("%R~a", "%R~*", "%W~a", "%X~a", "%R", "%~a"),
          List.of("&a", "&b", "&*", "&"),
          List.of("(+get", "(~a)", "reset", "on", "+@all", "+nosuch"));

  private Path file;
  private DataServer server;
  private RawClient client;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    file = Files.createFile(folder.resolve("users.acl"));
    List<String> words = List.of("--port", "0", "--dir", "" + folder, "--aclfile", "" + file);
    server = DataServer.start(ServerConfig.of(words), status -> {});
    client = new RawClient(server.listen());
  }

  @AfterEach
  void stop() throws Exception {
    client.close();
    server.close();
  }

  @Test
  @Slow
  void aLineMeansWhatAclSetuserMakesOfIt() throws IOException {
    Random random = new Random(1);
    List<String> right = new ArrayList<>();
    List<String> wrong = new ArrayList<>();
    for (int i = 0; i < 3_000; i++) {
      List<String> words = new ArrayList<>(List.of("ACL", "SETUSER", "u" + i));
      Stream.generate(() -> RULES.get(random.nextInt(RULES.size())))
          .limit(2)
          .forEach(alike -> words.add(alike.get(random.nextInt(alike.size()))));
      String line = "user " + String.join(" ", words.subList(2, words.size()));
      (client.call(words.toArray(String[]::new)).equals(OK) ? right : wrong).add(line);
    }
    String wanted = client.call("ACL", "LIST");

    assertThat(load(right)).isEqualTo(OK);
    assertThat(client.call("ACL", "LIST")).isEqualTo(wanted);

    String refusal = load(Stream.concat(right.stream(), wrong.stream()).toList());
    assertThat(refusal.split("users\\.acl:", -1)).hasSize(wrong.size() + 1);
    assertThat(wrong).hasSizeGreaterThan(500);
  }

  @Test
  void eachKeepsItsOwnPasswordAndKeysAndTheChannelsOfItsTime() throws IOException {
    assertThat(load(List.of("user a on >pa ~a:* +@all", "user b on >pb ~b:* +@all"))).isEqualTo(OK);
    client.call("CONFIG", "SET", "acl-pubsub-default", "allchannels");

    assertThat(client.call("AUTH", "b", "pa")).startsWith("-WRONGPASS");
    assertThat(client.call("AUTH", "b", "pb")).isEqualTo(OK);
    assertThat(client.call("SET", "b:1", "x")).isEqualTo(OK);
    assertThat(client.call("SET", "a:1", "x")).startsWith("-NOPERM");
    assertThat(client.call("PUBLISH", "news", "x")).startsWith("-NOPERM");
  }

  private String load(List<String> lines) throws IOException {
    Files.write(file, lines);
    return client.call("ACL", "LOAD");
  }
}
