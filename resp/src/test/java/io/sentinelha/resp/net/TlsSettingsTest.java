package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.SslContext;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.Dispatcher;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.server.loop.ServerClock;
import io.sentinelha.resp.server.stats.CommandServerStats;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsSettingsTest {

  /** Building a context for each attempt to reach a dead node would keep a core busy. */
  @Test
  void outgoingConnectionsShareAContextUntilItsSourceChanges(@TempDir Path directory)
      throws Exception {
    Path authority = TestAuthority.root(directory, "root").certificateFile();
    TlsSettings tls = new TlsSettings();
    Settings settings = new SettingsOwner(tls).settings();
    settings.load("tls-ca-cert-file", List.of(authority.toString()));
    SslContext first = tls.clientContext();
    assertThat(tls.clientContext()).isSameAs(first);

    Files.setLastModifiedTime(authority, FileTime.fromMillis(0));
    SslContext second = tls.clientContext();
    assertThat(second).isNotSameAs(first).isSameAs(tls.clientContext());

    settings.load("tls-expected-peer-name", List.of("db.example"));
    assertThat(tls.clientContext()).isNotSameAs(second);
  }

  /** A server that has only the TLS directives, and is never started. */
  private static final class SettingsOwner extends CommandServer {
    SettingsOwner(TlsSettings tls) {
      super(
          ServerClock.SYSTEM, new Random(0), (millis, task) -> () -> {}, new CommandServerStats());
      tls.register(registry());
    }

    @Override
    public ServerIdentity identity() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Dispatcher dispatcher() {
      throw new UnsupportedOperationException();
    }
  }
}
