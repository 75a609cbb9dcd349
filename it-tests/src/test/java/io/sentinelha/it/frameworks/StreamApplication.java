package io.sentinelha.it.frameworks;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.frameworks.ApplicationSetup.HOST;

import io.lettuce.core.ReadFrom;
import io.sentinelha.group.LocalGroup;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration.LettuceClientConfigurationBuilder;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamReadRequest;
import org.springframework.data.redis.stream.Subscription;

/**
 * Spring Data Redis: a template adds jobs to a stream, and a stream listener runs them. With
 * Sentinel support the template has {@code read-from}, which makes Lettuce follow events.
 */
final class StreamApplication implements Application {

  private static final String STREAM = "jobs";
  private static final String GROUP = "workers";

  /**
   * The listener opens a connection for each poll, and by default ends if the master is down just
   * then, under any supervisor. With long polls, an idle one is certain to be inside a poll.
   */
  private static final Duration LONG_POLL = Duration.ofSeconds(30);

  private final ApplicationSetup setup;
  private final JobLedger ledger;
  private final LettuceConnectionFactory templateConnections;
  private final LettuceConnectionFactory listenerConnections;
  private final StringRedisTemplate template;
  private final StreamMessageListenerContainer<String, MapRecord<String, String, String>> container;
  private @Nullable Subscription subscription;

  StreamApplication(ApplicationSetup setup, JobLedger ledger) {
    this.setup = setup;
    this.ledger = ledger;
    LettuceClientConfigurationBuilder client = client(setup);
    if (!setup.proxied()) {
      client.readFrom(ReadFrom.REPLICA_PREFERRED);
    }
    templateConnections = connect(setup, client);
    listenerConnections = connect(setup, client(setup));
    template = new StringRedisTemplate(templateConnections);
    new StringRedisTemplate(listenerConnections).opsForStream().createGroup(STREAM, GROUP);

    var options = StreamMessageListenerContainerOptions.builder();
    if (!setup.recipe() && !setup.timed()) {
      options.pollTimeout(LONG_POLL);
    }
    container = StreamMessageListenerContainer.create(listenerConnections, options.build());
    container.start();
  }

  private static LettuceClientConfigurationBuilder client(ApplicationSetup setup) {
    LettuceClientConfigurationBuilder client = LettuceClientConfiguration.builder();
    return setup.recipe() && !setup.proxied()
        ? client.commandTimeout(Duration.ofSeconds(3))
        : client;
  }

  private static LettuceConnectionFactory connect(
      ApplicationSetup setup, LettuceClientConfigurationBuilder client) {
    LettuceConnectionFactory factory = new LettuceConnectionFactory(servers(setup), client.build());
    factory.start();
    return factory;
  }

  private static RedisConfiguration servers(ApplicationSetup setup) {
    if (setup.proxied()) {
      var proxy = new RedisStandaloneConfiguration(HOST, setup.ports().get(0));
      proxy.setDatabase(setup.database());
      return proxy;
    }
    var supervisors = new RedisSentinelConfiguration().master(LocalGroup.NAME);
    setup.ports().forEach(port -> supervisors.sentinel(HOST, port));
    supervisors.setDatabase(setup.database());
    return supervisors;
  }

  @Override
  public void submit(long job) {
    template.opsForStream().size(STREAM); // A read, which read-from sends to a replica.
    template.opsForStream().add(STREAM, Map.of("job", Long.toString(job)));
  }

  @Override
  public void startWorker() throws InterruptedException {
    var request =
        StreamReadRequest.builder(StreamOffset.create(STREAM, ReadOffset.lastConsumed()))
            .consumer(Consumer.from(GROUP, "worker"))
            .errorHandler(this::onListenerError);
    if (setup.recipe()) {
      request.cancelOnError(error -> false);
    }
    Subscription started = container.register(request.build(), this::run);
    if (!started.await(Duration.ofMillis(WAIT_MILLIS))) {
      throw new IllegalStateException("the stream listener did not start");
    }
    subscription = started;
  }

  private void run(MapRecord<String, String, String> entry) {
    LockSupport.parkNanos(Duration.ofMillis(ApplicationSetup.JOB_MILLIS).toNanos());
    ledger.recordCompleted(Long.parseLong(entry.getValue().getOrDefault("job", "")));
  }

  private void onListenerError(Throwable error) {
    ledger.recordError("listener: " + error + ": " + error.getCause());
    // Otherwise a listener that is not cancelled polls in a tight loop while the master is down.
    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
  }

  @Override
  public boolean isWorkerRunning() {
    return subscription != null && subscription.isActive();
  }

  @Override
  public void close() {
    container.stop();
    templateConnections.destroy();
    listenerConnections.destroy();
  }
}
