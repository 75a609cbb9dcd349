package io.sentinelha.core.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When the notification and client reconfiguration scripts are run, and with which arguments. */
final class OperatorScriptTest {

  private final EngineFixture subject = EngineFixture.fresh();

  private List<List<String>> scripts() {
    return subject.effects.stream()
        .filter(Effect.RunScript.class::isInstance)
        .map(effect -> ((Effect.RunScript) effect).command())
        .toList();
  }

  private void set(String option, String path) {
    subject.ask(id -> new Event.Set(id, EngineFixture.NAME, List.of(option, path)));
  }

  @Test
  void aWarningRunsTheNotificationScript() {
    set("notification-script", "/n");
    subject.alone().advance(1_100);

    String at = "master p 10.0.0.1 6379";
    assertThat(scripts())
        .containsExactly(
            List.of("/n", "+set", at + " notification-script /n"), List.of("/n", "+sdown", at));
  }

  @Test
  void anEmptyPathDisablesTheScript() {
    set("notification-script", "/n");
    set("notification-script", "");
    subject.alone().advance(1_100);

    assertThat(scripts()).hasSize(1);
  }

  @Test
  void aPeersFailoverRunsTheReconfigScript() {
    set("client-reconfig-script", "/c");
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(EngineFixture.MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379");
    String hello = "10.0.0.9,26379," + "f".repeat(40) + ",5,p,10.0.0.2,6379,5";
    subject.feed(new Event.HelloTold(hello));

    assertThat(scripts())
        .containsExactly(
            List.of("/c", "p", "observer", "start", "10.0.0.1", "6379", "10.0.0.2", "6379"));
  }
}
