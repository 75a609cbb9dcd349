package io.sentinelha.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.sentinelha.resp.net.Addresses;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Checks that an allocated port can be used at once. */
final class PortsTest {

  @Test
  void portOfAListenerIsPassedOver() throws IOException {
    try (ServerSocket listener = listen(Ports.free(1).get(0))) {
      for (int i = 0; i < PortBlock.SIZE; i++) {
        assertThat(Ports.free(1)).doesNotContain(listener.getLocalPort());
      }
    }
  }

  @Test
  void portIsFreeWhileAnotherThreadStartsProcesses() throws Exception {
    FutureTask<Boolean> children = new FutureTask<>(PortsTest::startProcesses);
    new Thread(children).start();

    do {
      int port = Ports.free(1).get(0);
      assertThatCode(() -> listen(port).close()).as("port %d", port).doesNotThrowAnyException();
    } while (!children.isDone());

    assertThat(children.get()).isTrue();
  }

  private static boolean startProcesses() throws IOException, InterruptedException {
    boolean succeeded = true;
    for (int i = 0; i < 200; i++) {
      succeeded &= new ProcessBuilder("true").start().waitFor() == 0;
    }
    return succeeded;
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, Addresses.LOOPBACK);
  }
}
