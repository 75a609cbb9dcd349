package io.sentinelha.it.checker.compare;

import io.sentinelha.group.Await;
import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.compare.ComparedScenario.Persistence;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A data node of a run: its process, its files, and what the incidents have done to it. */
final class ComparedServer {

  private static final int SHUTDOWN_SECONDS = 3;

  final ServerProcess process;
  final int port;

  /** Whether an unrelated server has taken its address. */
  boolean isReplaced;

  /** Whether the operator has made it a node of a new group. */
  boolean isSplitOff;

  /** Whether a changed monitor line names it, which the supervisors read only after a power cut. */
  boolean isInChangedLine;

  /**
   * Whether the operator has promoted it, and the former master was back with a replica when the
   * supervisors started.
   */
  boolean isContested;

  /** The REPLICAOF commands that the operator has sent to the present process. */
  int operatorCommands;

  /** Whether the operator has asked for another server of the group to take its place. */
  boolean isDemotedByOperator;

  private final Path home;
  private final ComparedScenario scenario;
  private boolean isHung;
  private boolean hasLostData;
  private long startNanos;

  ComparedServer(ServerProcess process, Path directory, ComparedScenario scenario) {
    this.process = process;
    this.port = process.port;
    this.home = directory.resolve(process.name());
    this.scenario = scenario;
  }

  boolean isRunning() {
    return process.isAlive() && !isHung;
  }

  /**
   * Whether the files that it last started from lacked a part of its replication stream. Offsets do
   * not show whether that part had writes, or only pings and hellos.
   */
  boolean hasLostData() {
    return hasLostData;
  }

  long startNanos() {
    return startNanos;
  }

  void hang() throws IOException, InterruptedException {
    process.pause();
    isHung = true;
  }

  /** Also kills a child that writes a snapshot. */
  void kill() {
    if (process.isAlive()) {
      process.close();
      hasLostData = persistence() == Persistence.RDB;
    }
    isHung = false;
  }

  /** As a service manager does: SIGKILL follows if the server does not exit. */
  void stop() throws InterruptedException {
    if (!isRunning()) {
      kill();
      return;
    }
    try {
      process.terminate(SHUTDOWN_SECONDS);
      hasLostData = false;
    } catch (IllegalStateException stillRunning) {
      kill();
    }
  }

  void eraseDisk() throws IOException {
    repairDisk();
    Files.deleteIfExists(snapshot());
    new ScratchDirectory(home.resolve("appendonlydir")).close();
    hasLostData = true;
  }

  void forgetMaster() throws IOException {
    Path file = home.resolve("server.conf");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(line -> line.matches("(replicaof|slaveof) .*"));
    Files.write(file, lines);
  }

  /** Puts a directory where the snapshot belongs, so that every save fails. */
  void breakDisk() throws IOException {
    if (!Files.isDirectory(snapshot())) {
      if (Files.exists(snapshot())) {
        Files.move(snapshot(), lastSnapshot());
      }
      Files.createDirectory(snapshot());
    }
  }

  void repairDisk() throws IOException {
    if (Files.isDirectory(snapshot())) {
      Files.delete(snapshot());
      if (Files.exists(lastSnapshot())) {
        Files.move(lastSnapshot(), snapshot());
      }
    }
  }

  /** Resumes or restarts the server, whichever it needs. */
  void recover() throws IOException, InterruptedException {
    if (isHung) {
      process.resume();
      isHung = false;
    } else if (!process.isAlive() && !isReplaced) {
      repairDisk();
      if (persistence() == Persistence.NO_PERSISTENCE) {
        eraseDisk(); // A full sync leaves a snapshot even without persistence.
      }
      operatorCommands = 0;
      startNanos = System.nanoTime();
      process.restart();
      awaitListening();
    }
  }

  private void awaitListening() {
    Await.until(
        process.name() + " accepts connections",
        30_000,
        () -> {
          RespClient.connect(process.host(), port, 1_000).close();
          return true;
        });
  }

  private Persistence persistence() {
    return scenario.topology().persistence();
  }

  Path snapshot() {
    return home.resolve("dump.rdb");
  }

  private Path lastSnapshot() {
    return home.resolve("last.rdb");
  }

  @Override
  public String toString() {
    return process.name();
  }
}
