package io.sentinelha.core.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.core.sim.SimulatedSupervisor;
import io.sentinelha.core.sim.SimulationRun;
import io.sentinelha.core.status.Overview;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.NullTransport;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.SplittableRandom;

/** The command server of a simulated supervisor, and clients of it. */
final class SupervisorUnderTest {

  final SentinelServer server;

  SupervisorUnderTest(SimulationRun world, SimulatedSupervisor supervisor) {
    server =
        new SentinelServer(
            new SplittableRandom(1),
            (millis, task) -> {
              world.scheduler.in(millis, task);
              return () -> {};
            },
            new SentinelCommands(
                supervisor::view,
                world.scheduler::now,
                unused(EngineGateway.class),
                unused(ProcessAccess.class),
                unused(Overview.class),
                Optional::empty),
            registry -> {},
            reason -> {});
  }

  static <T> T unused(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              throw new AssertionError("unexpected call of " + method);
            }));
  }

  Client connect() {
    return new Client("127.0.0.1:50000");
  }

  Client connectFrom(String address) {
    return new Client(address);
  }

  /** One connection. */
  final class Client {
    private final StringBuilder received = new StringBuilder();
    private final ServerClient client;

    private Client(String address) {
      client =
          server
              .clients()
              .open(
                  new NullTransport() {
                    @Override
                    public void write(byte[] bytes, int from, int length) {
                      received.append(new String(bytes, from, length, UTF_8));
                    }

                    @Override
                    public String remote() {
                      return address;
                    }
                  });
    }

    Client send(String command) {
      server.dispatcher().execute(client, Args.of(command.split(" ", -1)));
      return this;
    }

    /** The words of the replies and messages since the last call. */
    String take() {
      client.reply().drain();
      String words = received.toString().replaceAll("\r\n(\\$\\d+\r\n)?", " ");
      received.setLength(0);
      return words;
    }
  }
}
