package io.sentinelha.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostResolverTest {

  private static final int PATIENCE_SECONDS = 30;

  private final BlockingQueue<Optional<String>> news = new LinkedBlockingQueue<>();

  private Optional<String> find(HostResolver lookups, String name) throws Exception {
    return lookups.find(name).toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void anAddressIsTakenAsItIs() throws Exception {
    try (HostResolver lookups =
        new HostResolver(HostResolver::bySystem, Map.of(), (n, a) -> news.add(a))) {
      assertThat(find(lookups, "::1")).contains("::1");
      assertThat(news).isEmpty();
    }
  }

  @Test
  void anAddressHasOneSpelling() throws Exception {
    assertThat(HostResolver.bySystem("0:0:0:0:0:0:0:1")).containsExactly("::1");
    assertThat(HostResolver.bySystem("fe80::1%1")).containsExactly("fe80::1");
  }

  @Test
  void resolvesLocalhost() throws Exception {
    try (HostResolver lookups =
        new HostResolver(HostResolver::bySystem, Map.of(), (n, a) -> news.add(a))) {
      assertThat(find(lookups, "localhost")).contains("127.0.0.1");
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains("127.0.0.1");
    }
  }

  @Test
  void anAddressThatStillHoldsIsKept() throws Exception {
    try (HostResolver lookups =
        new HostResolver(
            name -> List.of("10.0.0.1", "10.0.0.2"),
            Map.of("a", "10.0.0.2"),
            (n, a) -> news.add(a))) {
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
    try (HostResolver lookups =
        new HostResolver(broken, Map.of("a", "10.0.0.1"), (n, a) -> news.add(a))) {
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
    try (HostResolver lookups = new HostResolver(broken, Map.of(), (n, a) -> news.add(a))) {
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
    try (HostResolver lookups =
        new HostResolver(slow, Map.of("a", "10.0.0.1"), (n, a) -> news.add(a))) {
      assertThat(find(lookups, "a")).contains("10.0.0.1");
      assertThat(news).isEmpty();

      dns.put(List.of("10.0.0.2"));

      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains("10.0.0.2");
      assertThat(find(lookups, "a")).contains("10.0.0.2");
    }
  }

  @Test
  void aNameIsGivenUpOnlyIfAnotherOfItsDomainIsFound() throws Exception {
    HostResolver.Resolver dns =
        name -> {
          if (!name.equals("a.here")) {
            throw new UnknownHostException(name + ": Name or service not known");
          }
          return List.of("10.0.0.1");
        };
    Map<String, String> known =
        Map.of("a.here", "10.0.0.1", "gone.here", "10.0.0.2", "gone.there", "10.0.0.3");
    try (HostResolver lookups = new HostResolver(dns, known, (n, a) -> news.add(a))) {
      find(lookups, "gone.here");
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isEmpty();
      assertThat(find(lookups, "gone.here")).isEmpty();
      lookups.resolveAndReport("gone.here");
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).as("asked again").isEmpty();
    }
    BlockingQueue<Optional<String>> others = new LinkedBlockingQueue<>();
    try (HostResolver lookups = new HostResolver(dns, known, (n, a) -> others.add(a))) {
      find(lookups, "gone.there");
      assertThat(others.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).contains("10.0.0.3");
    }
  }

  @ParameterizedTest
  @CsvSource({
    ": Name or service not known, : Name or service not known, false",
    ": Name or service not known, : No address associated with hostname, false",
    ": Name or service not known, : Temporary failure in name resolution, true",
    ": Name or service not known, : System error, true",
    ": Name or service not known, '', true",
    ": Nome o servizio sconosciuto, : Nome o servizio sconosciuto, false",
    ": Nome o servizio sconosciuto, : Errore temporaneo nella risoluzione del nome, true"
  })
  void theNamesOfADeletedNamespaceHaveNoAddress(String unknownName, String error, boolean isKept)
      throws Exception {
    HostResolver.Resolver dns =
        name -> {
          if (name.endsWith(".invalid")) {
            throw new UnknownHostException(name + unknownName);
          }
          if (name.contains(".shop.")) {
            throw new UnknownHostException(name + error);
          }
          return List.of("10.0.0.1");
        };
    Map<String, String> known =
        Map.of(
            "a.platform.svc.local",
            "10.0.0.1",
            "a.shop.svc.local",
            "10.0.0.2",
            "b.shop.svc.local",
            "10.0.0.3");
    try (HostResolver lookups = new HostResolver(dns, known, (n, a) -> news.add(a))) {
      find(lookups, "a.shop.svc.local");
      assertThat(news.poll(PATIENCE_SECONDS, TimeUnit.SECONDS)).isNotNull();

      assertThat(find(lookups, "a.shop.svc.local").isPresent()).isEqualTo(isKept);
    }
  }
}
