package io.sentinelha.server;

import io.sentinelha.server.config.ServerConfig;
import java.util.List;

/** Runs the bundled server in a child JVM, for tests that kill it. */
public final class ServerMain {

  private ServerMain() {}

  public static void main(String[] args) throws Exception {
    DataServer.start(ServerConfig.of(List.of(args)), status -> Runtime.getRuntime().halt(status));
    Thread.currentThread().join();
  }
}
