package io.sentinelha.it.clients;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.sentinelha.group.GroupSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * Adapts both kinds of Lettuce connection: the plain one, which asks a supervisor on each
 * reconnect, and the master-replica one, which subscribes to every supervisor's events.
 */
final class LettuceSentinel {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private LettuceSentinel() {}

  static SentinelClient connect(ClientSetup setup) {
    RedisClient client = RedisClient.create();
    setup
        .encryption()
        .ifPresent(e ->
            client.setOptions(
                ClientOptions.builder()
                    .sslOptions(SslOptions.builder().trustManager(e.trust()).build())
                    .build()));
    var connection =
        setup.readFrom() == ReadFrom.PRIMARY
            ? client.connect(uri(setup))
            : readingFromReplicas(client, setup);
    Runnable shutdown =
        () -> {
          connection.close();
          client.shutdown(Duration.ZERO, TIMEOUT);
        };
    return new JavaClient(connection.sync()::set, connection.sync()::get, shutdown);
  }

  private static StatefulRedisConnection<String, String> readingFromReplicas(
      RedisClient client, ClientSetup setup) {
    StatefulRedisMasterReplicaConnection<String, String> both =
        MasterReplica.connect(client, StringCodec.UTF8, uri(setup));
    both.setReadFrom(io.lettuce.core.ReadFrom.REPLICA);
    return both;
  }

  private static RedisURI uri(ClientSetup setup) {
    RedisURI.Builder builder =
        RedisURI.builder().withSentinelMasterId(setup.name()).withTimeout(TIMEOUT);
    for (int port : setup.supervisors()) {
      RedisURI.Builder supervisor =
          RedisURI.builder().withHost(setup.host()).withPort(port).withTimeout(TIMEOUT);
      logIn(supervisor, setup, setup.secrets().map(GroupSettings.Secrets::supervisor));
      builder.withSentinel(supervisor.build());
    }
    logIn(builder, setup, setup.secrets().map(GroupSettings.Secrets::server));
    return builder.build();
  }

  private static void logIn(RedisURI.Builder to, ClientSetup setup, Optional<String> password) {
    setup.encryption().ifPresent(e -> to.withSsl(true).withVerifyPeer(SslVerifyMode.CA));
    password.ifPresent(word ->
        setup
            .encryption()
            .ifPresentOrElse(
                e -> to.withAuthentication(e.user(), word),
                () -> to.withPassword(word.toCharArray())));
  }
}
