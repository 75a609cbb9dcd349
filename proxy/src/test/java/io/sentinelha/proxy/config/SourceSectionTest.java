package io.sentinelha.proxy.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.proxy.link.SourceSection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SourceSectionTest {

  private static final String LINK = "--standby-port 6390 --source-server old:1 ";

  private static ProxyConfig config(String options) throws ProxyConfigException {
    return ProxyConfig.of(List.of(("--master a --sentinels s:1 " + options).split(" ")));
  }

  private static SourceSection source(String options) throws ProxyConfigException {
    return config(options).masters.get(0).source;
  }

  @Test
  void namesALoneServerOrSentinels() throws Exception {
    assertThat(source("").isConfigured()).isFalse();
    assertThat(source(LINK).server().orElseThrow()).hasToString("old:1");
    assertThat(
            source("--standby-port 1 --source-sentinels x:1,y:2 --source-master m").supervisors())
        .hasToString("[x:1, y:2]");
  }

  @Test
  void sendsAUserNameOnlyIfOneIsSetAndNeverTheGroupsOwnLogin() throws Exception {
    assertThat(source(LINK + "--masterauth own").serverLogin()).isEmpty();
    assertThat(source(LINK + "--source-pass p").serverLogin()).containsExactly("AUTH", "p");
    assertThat(source(LINK + "--source-pass p --sentinel-pass own").supervisorLogin()).isEmpty();
    assertThat(source(LINK + "--source-sentinel-user u --source-sentinel-pass p").supervisorLogin())
        .containsExactly("AUTH", "u", "p");
  }

  @ParameterizedTest
  @CsvSource({
    "--standby-port 6390, the link has no source",
    "--source-forward yes, the link has no source",
    "--source-server old:1, the link has no port",
    "--standby-port 6390 --source-sentinels x:1, belong together",
    "--standby-port 6390 --source-server old:port, source-server",
    "--standby-port 6379 --source-server old:1, standby-port 6379 is also the port of master a",
    LINK + "--source-master m, belong together",
    LINK + "--source-sentinels x:1 --source-master m, exclude each other",
    LINK + "--source-forward yes --wait-replicas 1, wait-replicas cannot confirm",
    LINK + "--source-tls yes, needs source-tls-ca-cert-file",
    LINK + "--source-tls yes --source-tls-ca-cert-file /no/such.crt, /no/such.crt"
  })
  void refusesAndShowsNoPassword(String options, String message) {
    assertThatThrownBy(() -> config(options + " --source-pass hunter2"))
        .isInstanceOf(ProxyConfigException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void reloadChangesTheLoginButNotTheSource() throws Exception {
    ProxyConfig running = config(LINK + "--source-pass one");

    ConfigReload.apply(
        running, config("--standby-port 6390 --source-server new:1 --source-pass two"));

    SourceSection source = running.masters.get(0).source;
    assertThat(source.serverLogin()).containsExactly("AUTH", "two");
    assertThat(source.server().orElseThrow()).hasToString("old:1");
  }
}
