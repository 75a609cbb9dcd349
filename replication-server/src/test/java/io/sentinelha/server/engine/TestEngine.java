package io.sentinelha.server.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.RequestReader;
import io.sentinelha.server.command.CommandFamilies;
import io.sentinelha.server.keyspace.PropagationSink;
import io.sentinelha.server.net.MigrateCommand;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.replication.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** An engine without sockets and with a manual clock, which records what it propagates. */
public final class TestEngine {

  public final ManualClock clock = new ManualClock();
  public final DataEngine engine;

  /** The propagated commands, without SELECT. */
  public final List<String> stream = new ArrayList<>();

  public TestEngine(List<CommandFamily> families) {
    List<CommandFamily> all = new ArrayList<>(families);
    all.add(registry -> registry.propagation(new Recorder()));
    engine = new DataEngine(clock, new SplittableRandom(7), clock);
    engine.register(all);
    engine.open();
  }

  public TestClient client() {
    return new TestClient(engine);
  }

  /** Advances the time and runs the engine's timers. */
  public void pass(long millis) {
    clock.pass(millis);
    engine.updateTime();
  }

  private final class Recorder implements PropagationSink {
    @Override
    public boolean isActive() {
      return true;
    }

    @Override
    public void write(int db, int lastDb, byte[] bytes, int from, int length) {
      RequestReader reader = new RequestReader();
      int at = from;
      try {
        while (at < from + length) {
          at = reader.read(bytes, at, from + length, Integer.MAX_VALUE, true);
          List<String> words = new ArrayList<>();
          for (int i = 0; i < reader.args().count(); i++) {
            words.add(new String(reader.args().bytes(i), ISO_8859_1));
          }
          stream.add(String.join(" ", words));
        }
      } catch (io.sentinelha.resp.ProtocolException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Every command of the server, also those that need files or sockets. */
  public static List<CommandFamily> allFamilies() {
    List<CommandFamily> families = new ArrayList<>(CommandFamilies.all());
    families.add(MigrateCommand::register);
    families.add(registry -> {
      Persistence persistence = new Persistence(registry.engine(), Runnable::run, Runnable::run);
      new Replication(persistence).register(registry);
      persistence.register(registry);
    });
    return families;
  }
}
