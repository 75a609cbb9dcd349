package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.rdb.RdbException;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbValueSplitter;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Builds large keys in parts under a temporary name, and renames each when it is complete. Every
 * part is a transaction that renews the temporary key's expiry time, so that even a killed restore
 * leaves nothing behind for good.
 */
final class LargeKeyTransfer {

  /** What a transfer runs beside the commands of a recipe, written as in a recipe. */
  private static final List<String> COMMANDS =
      List.of("EXISTS", "UNLINK", "PEXPIRE 1", "PEXPIREAT 1", "PERSIST", "RENAME", "RENAMENX");

  private static final String SUFFIX = ":sentinel-restore";

  /** Long, because a server frees an expired key in one step; a second run unlinks it earlier. */
  private static final String LIFETIME_MILLIS = Long.toString(Duration.ofHours(1).toMillis());

  /** What an argument costs the server beside its bytes. */
  private static final int ARGUMENT_COST = 24;

  private static final int CLEAN_UP_MILLIS = 3_000;

  private final BackupFile file;
  private final RdbVersion version;
  private final RestoreScope scope;
  private final NodeConnection master;
  private final RestoreEncoder encoder;
  private final ReplicaThrottle throttle;
  private final LongConsumer onProgress;

  /** Taken while a request lacks its reply, so that another thread can clean up between two. */
  private final Semaphore connection = new Semaphore(1, true);

  private volatile Optional<String> unfinished = Optional.empty();

  /** Progress is reported as the offset in the file. */
  LargeKeyTransfer(
      BackupFile file,
      RdbVersion version,
      RestoreScope scope,
      NodeConnection master,
      ReplicaThrottle throttle,
      LongConsumer onProgress)
      throws IOException {
    this.file = file;
    this.version = version;
    this.scope = scope;
    this.master = master;
    this.encoder = new RestoreEncoder(file, version.number(), master.output());
    this.throttle = throttle;
    this.onProgress = onProgress;
  }

  /** The suffix keeps the name within the user's key patterns. */
  private static String temporaryName(RdbScanner.Key key) {
    return ByteText.of(key.name().toArray()) + SUFFIX;
  }

  /** A backup that was taken during a restore may have such a key. */
  static boolean isTemporary(Bytes name) {
    int start = name.length() - SUFFIX.length();
    for (int i = 0; i < SUFFIX.length(); i++) {
      if (start < 0 || name.at(start + i) != SUFFIX.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** One request of each kind that the transfer of this key needs, for a trial. */
  static List<List<String>> sampleCommands(RdbValueSplitter.Recipe recipe, RdbScanner.Key key) {
    List<List<String>> samples = new ArrayList<>();
    for (List<String> texts :
        List.of(COMMANDS, recipe.commands(), List.of(recipe.lengthCommand()))) {
      for (String text : texts) {
        List<String> command = new ArrayList<>(List.of(text.split(" ")));
        command.addAll(
            1, Collections.nCopies(text.startsWith("RENAME") ? 2 : 1, temporaryName(key)));
        samples.add(command);
      }
    }
    return samples;
  }

  /** The key's database must be selected. Returns false if an existing key was kept instead. */
  boolean send(RdbScanner.Key key) throws IOException {
    String name = ByteText.of(key.name().toArray());
    String temporary = temporaryName(key);
    master.call("UNLINK", temporary);
    if (scope.keepsExistingKeys() && number(master.call("EXISTS", name)) > 0) {
      return false;
    }
    unfinished = Optional.of(temporary);
    try {
      Parts parts = new Parts(key, temporary);
      RdbValueSplitter.split(file::from, key, version, ByteText.toBytes(temporary), parts::add);
      return parts.finish(name);
    } catch (RdbException e) {
      unlink(temporary);
      throw file.damaged(e.getMessage() + " of the value of " + BackupContents.quoted(key));
    } catch (ErrorReplyException | CommandFailedException e) {
      unlink(temporary);
      throw e;
    } finally {
      unfinished = Optional.empty();
    }
  }

  /** Deletes the unfinished key, and lets no further part pass. For a process that is stopping. */
  void abandon() {
    try {
      if (connection.tryAcquire(CLEAN_UP_MILLIS, TimeUnit.MILLISECONDS)) {
        unfinished.ifPresent(this::unlink);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void unlink(String temporary) {
    try {
      master.output().write(NodeConnection.encode(List.of("UNLINK", temporary)));
      master.receive(CLEAN_UP_MILLIS);
    } catch (IOException e) {
      return; // The key expires.
    }
  }

  private static long number(RespValue reply) {
    return reply instanceof RespValue.Int number ? number.value() : -1;
  }

  private static List<byte[]> command(String... arguments) {
    return List.of(arguments).stream().map(ByteText::toBytes).toList();
  }

  /** Collects the commands of one key into transactions. */
  private final class Parts {
    private final RdbScanner.Key key;
    private final String temporary;
    private final RdbValueSplitter.Recipe recipe;
    private final List<List<byte[]>> commands = new ArrayList<>();
    private long cost;
    private long growth;
    private long length;

    Parts(RdbScanner.Key key, String temporary) {
      this.key = key;
      this.temporary = temporary;
      this.recipe = RdbValueSplitter.recipe(key.type(), version).orElseThrow();
    }

    void add(List<byte[]> command, long more) throws IOException {
      if (cost >= scope.sizes().partBytes()) {
        sendPart();
      }
      commands.add(command);
      growth += more;
      for (byte[] argument : command) {
        cost += argument.length + ARGUMENT_COST;
      }
    }

    private void sendPart() throws IOException {
      commands.add(0, command(recipe.lengthCommand(), temporary));
      commands.add(command("PEXPIRE", temporary, LIFETIME_MILLIS));
      List<RespValue> replies = transaction(commands);
      requireIntact(replies.get(0));
      ErrorReplyException.throwFirst(replies);
      commands.clear();
      length += growth;
      growth = 0;
      cost = 0;
      onProgress.accept(Math.min(key.end(), file.lastRead()));
    }

    /** A part that follows a lost key would create it again, without the earlier parts. */
    private void requireIntact(RespValue reply) {
      long found = number(reply);
      if (recipe.hasExpiringFields() ? found < Math.min(1, length) : found != length) {
        throw new CommandFailedException(
            ("the temporary copy of %s was evicted or changed on %s. Check maxmemory, and that no"
                    + " other restore is running")
                .formatted(BackupContents.quoted(key), master.address()));
      }
    }

    boolean finish(String name) throws IOException {
      sendPart();
      if (!recipe.hasExpiringFields()) { // Otherwise all its fields may be gone by now.
        requireIntact(transaction(List.of(command(recipe.lengthCommand(), temporary))).get(0));
      }
      List<List<byte[]>> last = new ArrayList<>();
      last.add(
          key.expireAt() == RdbScanner.ABSENT
              ? command("PERSIST", temporary)
              : command("PEXPIREAT", temporary, Long.toString(key.expireAt())));
      if (scope.keepsExistingKeys()) {
        last.add(command("RENAMENX", temporary, name));
        last.add(command("UNLINK", temporary));
      } else {
        last.add(command("UNLINK", name)); // RENAME would free the old value in one step.
        last.add(command("RENAME", temporary, name));
      }
      List<RespValue> replies = transaction(last);
      // A key that has expired meanwhile is as it would be after RESTORE.
      ErrorReplyException.throwFirst(
          replies.stream().filter(r -> !RespClient.text(r).equals("ERR no such key")).toList());
      return !scope.keepsExistingKeys() || number(replies.get(1)) != 0;
    }
  }

  /** Waits for the replicas first, so that they apply a part while the next one is prepared. */
  private List<RespValue> transaction(List<List<byte[]>> commands) throws IOException {
    connection.acquireUninterruptibly();
    try {
      throttle.request(encoder);
      encoder.command("MULTI");
      for (List<byte[]> command : commands) {
        encoder.command(command);
      }
      encoder.command("EXEC");
      encoder.flush();
      List<RespValue> replies = new ArrayList<>(throttle.receive());
      for (int left = commands.size() + 2; left > 0; left--) {
        replies.add(master.receive(MasterWatchdog.NO_TIMEOUT));
      }
      ErrorReplyException.throwFirst(replies);
      return RespClient.elements(replies.getLast());
    } finally {
      connection.release();
    }
  }
}
