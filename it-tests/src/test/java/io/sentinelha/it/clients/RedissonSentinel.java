package io.sentinelha.it.clients;

import io.sentinelha.group.GroupSettings;
import java.util.Optional;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.redisson.config.SentinelServersConfig;
import org.redisson.config.SslVerificationMode;

/** Adapts Redisson, which polls a supervisor for the topology once a second. */
final class RedissonSentinel {

  private RedissonSentinel() {}

  static SentinelClient connect(ClientSetup setup) {
    Config config = new Config();
    config.setCodec(StringCodec.INSTANCE);
    SentinelServersConfig servers = config.useSentinelServers().setMasterName(setup.name());
    String start = (setup.encryption().isPresent() ? "rediss://" : "redis://") + setup.host() + ":";
    setup.supervisors().forEach(port -> servers.addSentinelAddress(start + port));
    setup
        .encryption()
        .ifPresent(e -> {
          config.setSslTrustManagerFactory(e.trust());
          config.setSslVerificationMode(SslVerificationMode.CA_ONLY);
          config.setUsername(e.user());
          servers.setSentinelUsername(e.user());
        });
    servers.setReadMode(setup.readFrom() == ReadFrom.PRIMARY ? ReadMode.MASTER : ReadMode.SLAVE);
    Optional<GroupSettings.Secrets> secrets = setup.secrets();
    secrets.ifPresent(s -> servers.setSentinelPassword(s.supervisor()));
    secrets.ifPresent(s -> config.setPassword(s.server()));
    RedissonClient client = Redisson.create(config);
    return new JavaClient(
        (key, value) -> client.<String>getBucket(key).set(value),
        key -> client.<String>getBucket(key).get(),
        client::shutdown);
  }
}
