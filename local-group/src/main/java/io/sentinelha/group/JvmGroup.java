package io.sentinelha.group;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.core.runtime.SupervisorObserver;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * A test group of bundled servers and supervisors that run in this JVM on real sockets. It needs
 * nothing installed, and logs through SLF4J.
 */
public final class JvmGroup extends LocalGroup<Node> {

  private final ScratchDirectory scratch;
  private final LoopbackFiles files;

  private JvmGroup(GroupSettings settings) throws IOException {
    super(settings);
    scratch = ScratchDirectory.create();
    files = new LoopbackFiles(scratch.directory(), settings, NODES);
  }

  public static JvmGroup start() throws IOException {
    return start(GroupSettings.DEFAULT);
  }

  /** Returns when the group is healthy. */
  public static JvmGroup start(GroupSettings settings) throws IOException {
    JvmGroup group = new JvmGroup(settings);
    group.open(NODES);
    return group;
  }

  @Override
  Node startServer(int index) throws IOException {
    LoopbackFiles.NodeFiles place = files.writeServer(index);
    String conf = place.conf().toString();
    return JvmNode.start(
        place.name(),
        place.port(),
        end -> DataServer.start(ServerConfig.of(List.of(conf)), status -> end.run())::close);
  }

  @Override
  Node startSupervisor(int index) throws IOException {
    LoopbackFiles.NodeFiles place = files.writeSupervisor(index);
    String conf = place.conf().toString();
    return JvmNode.start(
        place.name(),
        place.port(),
        end -> {
          ConfigFile file =
              ConfigFile.open(ConfigSource.fromArguments(List.of(conf)), Supervisor::newId);
          return Supervisor.start(file, SupervisorObserver.NONE, new Owner(end))::close;
        });
  }

  /** Stops only the supervisor where a daemon would exit the process. */
  private record Owner(Runnable end) implements Supervisor.Owner {
    @Override
    public String version() {
      return "embedded";
    }

    @Override
    public void shutDown() {
      end.run();
    }

    @Override
    public IntConsumer exit() {
      return status -> end.run();
    }

    @Override
    public Consumer<ServerSettings.LogLevel> logLevel() {
      return level -> {};
    }
  }

  @Override
  public void close() {
    super.close();
    scratch.close();
  }
}
