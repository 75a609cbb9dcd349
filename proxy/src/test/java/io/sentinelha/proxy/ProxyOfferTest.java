package io.sentinelha.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.config.ProxyConfigException;
import io.sentinelha.proxy.routing.HostPort;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The address that a proxy offers for applications. */
final class ProxyOfferTest {

  private static final long HOLD_MILLIS = 15_000;

  private static ProxyOffer listening(String options) throws ProxyConfigException {
    ProxyConfig config =
        ProxyConfig.of(List.of(("--master m --sentinels s:1 --port 7379 " + options).split(" ")));
    ProxyOffer offer = new ProxyOffer(config, config.masters.getFirst());
    offer.isListening = true;
    return offer;
  }

  private static String address(ProxyOffer offer, long now) {
    return offer.fields(now, HOLD_MILLIS).stream().skip(1).findFirst().orElse("");
  }

  @ParameterizedTest
  @CsvSource({
    "--bind *, 10.0.0.1, 10.0.0.2, 10.0.0.2:7379",
    "--bind 10.0.0.2, 10.0.0.1, 10.0.0.2, 10.0.0.2:7379",
    "--bind 127.0.0.1, 10.0.0.1, 10.0.0.2, ''",
    "--bind 127.0.0.1, 127.0.0.1, 127.0.0.1, 127.0.0.1:7379",
    "--bind *, db2, 127.0.0.1, ''",
    "--announce-ip lb --announce-port 6379, 10.0.0.1, 10.0.0.2, lb:6379"
  })
  void itIsOneThatOtherMachinesReach(String options, String master, String local, String expected)
      throws Exception {
    ProxyOffer offer = listening(options);
    offer.onServing(new HostPort(master, 6379), local, 0);

    assertThat(address(offer, 0)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.1.1", "10.0.0.2"})
  void aGroupWithHostNamesGetsTheNameOfThisMachine(String ownAddress) throws Exception {
    ProxyOffer offer = listening("--bind *");
    offer.onSupervisorConnected(
        new HostPort("db1", 26379), InetAddress.ofLiteral("10.0.0.1"), "10.0.0.2");
    offer.onSupervisorConnected(
        new HostPort("db2", 26379), InetAddress.ofLiteral(ownAddress), "10.0.0.2");
    offer.onServing(new HostPort("db1", 6379), "10.0.0.2", 0);

    assertThat(address(offer, 0)).isEqualTo("db2:7379");
  }

  @Test
  void itOutlastsAFailoverButNotTheHoldTimeoutOrItsPorts() throws Exception {
    ProxyOffer offer = listening("--bind *");
    offer.onServing(new HostPort("10.0.0.1", 6379), "10.0.0.2", 0);

    assertThat(address(offer, HOLD_MILLIS)).isNotEmpty();
    assertThat(address(offer, HOLD_MILLIS + 1)).isEmpty();
    offer.isListening = false;
    assertThat(address(offer, 0)).isEmpty();
  }
}
