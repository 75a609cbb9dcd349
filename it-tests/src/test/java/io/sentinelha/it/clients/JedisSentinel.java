package io.sentinelha.it.clients;

import io.sentinelha.group.GroupSettings;
import java.util.Optional;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.SslOptions;

/** Adapts the Jedis pool, which subscribes to every supervisor and cannot read from replicas. */
final class JedisSentinel {

  private JedisSentinel() {}

  static SentinelClient connect(ClientSetup setup) {
    if (setup.readFrom() != ReadFrom.PRIMARY) {
      throw new IllegalArgumentException("Jedis reads from the master");
    }
    RedisSentinelClient client =
        RedisSentinelClient.builder()
            .masterName(setup.name())
            .sentinels(
                setup.supervisors().stream()
                    .map(port -> new HostAndPort(setup.host(), port))
                    .collect(Collectors.toSet()))
            .sentinelClientConfig(
                config(setup, setup.secrets().map(GroupSettings.Secrets::supervisor)))
            .clientConfig(config(setup, setup.secrets().map(GroupSettings.Secrets::server)))
            .build();
    return new JavaClient(
        client::set,
        client::get,
        client::close,
        port -> client.getCurrentMaster().getPort() == port);
  }

  private static JedisClientConfig config(ClientSetup setup, Optional<String> password) {
    DefaultJedisClientConfig.Builder builder = DefaultJedisClientConfig.builder();
    setup.encryption().ifPresent(e -> builder.sslOptions(trusting(e)).user(e.user()));
    password.ifPresent(builder::password);
    return builder.build();
  }

  private static SslOptions trusting(ClientSetup.Encryption encryption) {
    return SslOptions.builder()
        .trustStoreType("PKCS12")
        .truststore(encryption.trustStore(), ClientSetup.Encryption.PASSWORD.toCharArray())
        .build();
  }
}
