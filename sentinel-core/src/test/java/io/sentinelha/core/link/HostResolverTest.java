package io.sentinelha.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostResolverTest {

  private static final int PATIENCE_SECONDS = 30;
  private static final Endpoint SERVER = new Endpoint("a", 6379);
  private static final List<String> DUAL_STACK = List.of("fd00::1", "10.0.0.1");

  private final BlockingQueue<Optional<String>> news = new LinkedBlockingQueue<>();

  private final Set<String> accepting = ConcurrentHashMap.newKeySet();
  private final BlockingQueue<List<String>> probed = new LinkedBlockingQueue<>();

  private HostResolver resolver(HostResolver.Resolver dns, Map<String, String> remembered) {
    HostResolver.Prober prober =
        (addresses, port) -> {
          probed.add(addresses);
          return addresses.stream().filter(accepting::contains).findFirst();
        };
    return new HostResolver(dns, prober, remembered, result -> news.add(result.address()));
  }

  private static Optional<String> connectTo(HostResolver lookups, Endpoint target)
      throws Exception {
    return lookups.find(target).toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  private Optional<String> find(HostResolver lookups, String name) throws Exception {
    return lookups.find(name).toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void anAddressIsTakenAsItIs() throws Exception {
    try (HostResolver lookups =
        resolver(HostResolver.bySystem(List.of(), Optional.empty()), Map.of())) {
      assertThat(find(lookups, "::1")).contains("::1");
      assertThat(news).isEmpty();
    }
  }

  @Test
  void anAddressHasOneSpelling() throws Exception {
    assertThat(HostResolver.bySystem(List.of(), Optional.empty()).find("0:0:0:0:0:0:0:1"))
        .containsExactly("::1");
    assertThat(HostResolver.bySystem(List.of(), Optional.empty()).find("fe80::1%1"))
        .containsExactly("fe80::1");
  }

  @Test
  void resolvesLocalhost() throws Exception {
    try (HostResolver lookups =
        resolver(HostResolver.bySystem(List.of(), Optional.empty()), Map.of())) {
      assertThat(find(lookups, "localhost")).contains("127.0.0.1");
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains("127.0.0.1");
    }
  }

  @Test
  void anAddressThatStillHoldsIsKept() throws Exception {
    try (HostResolver lookups =
        resolver(name -> List.of("10.0.0.1", "10.0.0.2"), Map.of("a", "10.0.0.2"))) {
      assertThat(find(lookups, "a")).contains("10.0.0.2");
      assertThat(find(lookups, "b")).contains("10.0.0.1");
    }
  }

  @Test
  void anUnresolvableNameKeepsItsLastAddress() throws Exception {
    HostResolver.Resolver broken =
        name -> {
          throw new UnknownHostException(name);
        };
    try (HostResolver lookups = resolver(broken, Map.of("a", "10.0.0.1"))) {
      assertThat(find(lookups, "a")).contains("10.0.0.1");
      assertThat(find(lookups, "b")).isEmpty();
      assertThat(lookups.failures()).containsKey("b");
      assertThat(lookups.addresses()).isEqualTo(Map.of("a", "10.0.0.1"));
    }
  }

  @Test
  void aResolverExceptionCompletesTheLookup() throws Exception {
    HostResolver.Resolver broken =
        name -> {
          throw new IllegalArgumentException("cannot");
        };
    try (HostResolver lookups = resolver(broken, Map.of())) {
      assertThat(find(lookups, "a")).isEmpty();
    }
  }

  @Test
  void aSlowLookupFallsBackOnTheLastAddress() throws Exception {
    SynchronousQueue<List<String>> dns = new SynchronousQueue<>();
    HostResolver.Resolver slow =
        name -> {
          try {
            return dns.take();
          } catch (InterruptedException e) {
            throw new UnknownHostException("given up");
          }
        };
    try (HostResolver lookups = resolver(slow, Map.of("a", "10.0.0.1"))) {
      assertThat(find(lookups, "a")).contains("10.0.0.1");
      assertThat(news).isEmpty();

      dns.put(List.of("10.0.0.2"));

      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains("10.0.0.2");
      assertThat(find(lookups, "a")).contains("10.0.0.2");
    }
  }

  @Test
  void aNameKeepsItsAddressWhileAnotherOfItsDomainResolves() throws Exception {
    HostResolver.Resolver hostsFile =
        name -> {
          if (!name.equals("own.zone")) {
            throw new UnknownHostException(name + ": Name or service not known");
          }
          return List.of("10.0.0.1");
        };
    Map<String, String> known = Map.of("own.zone", "10.0.0.1", "other.zone", "10.0.0.2");
    try (HostResolver lookups = resolver(hostsFile, known)) {
      find(lookups, "other.zone");
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEmpty();

      assertThat(find(lookups, "other.zone")).contains("10.0.0.2");
      lookups.resolveAndReport("other.zone");
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).as("asked again").isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"fd00::1 10.0.0.1, fd00::1", "10.0.0.1, 10.0.0.1", "none, fd00::1"})
  void theFirstAddressThatAcceptsIsTheOnlyOneReported(String listening, String chosen)
      throws Exception {
    accepting.addAll(List.of(listening.split(" ")));
    try (HostResolver lookups = resolver(name -> DUAL_STACK, Map.of())) {
      assertThat(connectTo(lookups, SERVER)).contains(chosen);
      assertThat(news).containsExactly(Optional.of(chosen));
    }
  }

  @Test
  void aSavedAddressIsKeptUntilOnlyAnotherOneAccepts() throws Exception {
    accepting.addAll(DUAL_STACK);
    try (HostResolver lookups = resolver(name -> DUAL_STACK, Map.of("a", "10.0.0.1"))) {
      connectTo(lookups, SERVER);
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains("10.0.0.1");

      accepting.remove("10.0.0.1");
      lookups.missed(SERVER);

      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains("fd00::1");
      assertThat(connectTo(lookups, SERVER)).contains("fd00::1");
    }
  }

  @ParameterizedTest
  @CsvSource({"::1 10.0.0.1, 10.0.0.1", "::1, ::1", "none, ::1"})
  void aSavedLoopbackAddressIsKeptOnlyWhileNoOtherAccepts(String listening, String chosen)
      throws Exception {
    accepting.addAll(List.of(listening.split(" ")));
    try (HostResolver lookups = resolver(name -> List.of("10.0.0.1", "::1"), Map.of("a", "::1"))) {
      connectTo(lookups, SERVER);
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains(chosen);
    }
  }

  @Test
  void aNameOfSeveralMachinesStaysWithItsDeadServer() throws Exception {
    Endpoint later = new Endpoint("b", 6379);
    Map<String, List<String>> dns = Map.of("a", List.of("10.0.0.2", "10.0.0.3"), "b", DUAL_STACK);
    accepting.addAll(List.of("10.0.0.3", "fd00::1"));
    try (HostResolver lookups =
        resolver(
            name -> dns.getOrDefault(name, List.of()), Map.of("a", "10.0.0.2", "b", "10.0.0.1"))) {
      for (Endpoint target : List.of(SERVER, later)) {
        connectTo(lookups, target);
        news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        lookups.missed(target);
      }

      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains("fd00::1");
      assertThat(probed).noneMatch(addresses -> addresses.contains("10.0.0.3"));
    }
  }
}
