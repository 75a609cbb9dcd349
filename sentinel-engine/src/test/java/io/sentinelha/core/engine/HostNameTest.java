package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostNameTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "redis-1",
        "redis_1.network",
        "3f2a9c",
        "Redis-0.redis.default.svc.cluster.local",
        "example.org."
      })
  void aName(String text) {
    assertThat(HostName.isName(text)).isTrue();
    assertThat(HostName.canonical(text)).contains(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ".",
        "a..b",
        "127.1",
        "10.0.0.256",
        "010.0.0.1",
        "6379",
        "a b",
        "a/b",
        "a:1",
        "-a",
        "a-",
        "[::1]",
        "fe80::1%lo",
        "caf\u00e9",
        "${HOST}"
      })
  void neitherNameNorAddress(String text) {
    assertThat(HostName.canonical(text)).isEmpty();
  }

  @Test
  void longInvalidNamesAreRejectedQuickly() {
    assertThat(HostName.isName("a".repeat(252) + "!")).isFalse();
    assertThat(HostName.isName("a.".repeat(126) + "!")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1", "::1"})
  void anAddressIsNoName(String text) {
    assertThat(HostName.isName(text)).isFalse();
    assertThat(HostName.canonical(text)).contains(text);
  }
}
