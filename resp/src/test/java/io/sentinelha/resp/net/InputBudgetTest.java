package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients that share 100 bytes. */
final class InputBudgetTest {

  private final List<String> events = new ArrayList<>();
  private boolean isHeapFull;
  private final List<Client> clients = new ArrayList<>();
  private final InputBudget budget = new InputBudget(100, () -> isHeapFull, clients::stream);

  private final class Client implements InputBudget.Holder {

    private final String name;
    private final long bytes;

    Client(String name, long bytes) {
      this.name = name;
      this.bytes = bytes;
      events.add(name + (budget.reserve(this, bytes) ? " reads" : " waits"));
    }

    @Override
    public long heldBytes() {
      return bytes;
    }

    @Override
    public void resumeReading() {
      events.add(name + " resumes");
    }

    @Override
    public void evict() {
      events.add(name + " is evicted");
      budget.resized(-bytes);
    }
  }

  private Client arrive(String name, long bytes) {
    Client client = new Client(name, bytes);
    clients.add(client);
    return client;
  }

  @Test
  void aSmallerRequestDoesNotOvertakeOneThatWaits() {
    Client first = arrive("first", 60);
    Client large = arrive("large", 500);
    arrive("small", 10);
    budget.release(first);
    assertThat(events)
        .containsExactly("first reads", "large waits", "small waits", "large resumes");

    budget.release(large);
    assertThat(events).endsWith("small resumes");
  }

  @Test
  void aRequestThatHasBegunMayGrowWhileOthersWait() {
    Client first = arrive("first", 60);
    arrive("second", 60);

    assertThat(budget.reserve(first, 200)).isTrue();
  }

  @Test
  void aStalledClientDelaysTheOthersOnceAndKeepsItsConnection() {
    Client stalled = arrive("stalled", 100);
    Client second = arrive("second", 60);
    arrive("third", 60);
    for (int i = 0; i < InputBudget.CHECKS_UNTIL_STALLED; i++) {
      assertThat(events).endsWith("third waits");
      budget.checkProgress();
    }
    assertThat(events).endsWith("second resumes");

    budget.release(second);
    budget.enforce();

    assertThat(events).endsWith("third resumes");
    assertThat(budget.reserve(stalled, 100)).isTrue();
  }

  @Test
  void aFullHeapCostsTheClientThatHoldsMostItsConnection() {
    isHeapFull = true;
    arrive("small", 30);
    arrive("large", 70);
    budget.enforce();
    arrive("third", 30);
    budget.enforce();

    assertThat(events)
        .containsExactly("small reads", "large reads", "third waits", "large is evicted");
  }

  @Test
  void aFullHeapCostsSeveralClientsTheirConnectionAtOnce() {
    isHeapFull = true;
    for (int i = 1; i <= 10; i++) {
      arrive("client " + i, 10 + i);
      budget.resized(10 + i);
    }
    events.clear();

    budget.enforce();

    assertThat(events)
        .containsExactly("client 10 is evicted", "client 9 is evicted", "client 8 is evicted");
  }
}
