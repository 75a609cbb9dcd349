package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import org.jspecify.annotations.Nullable;

/** A check that can reject a command before it is run or queued. */
@FunctionalInterface
public interface CommandGuard {

  /** The stages of checks, in Redis's order. The client receives the first error. */
  enum GuardStage {
    AUTHENTICATION(true),
    TRANSACTION(true),
    ACCESS(false),
    MEMORY(false),
    DISK(false),
    REPLICAS(false),
    READ_ONLY(false),
    SUBSCRIBED(true),
    STALE(false),
    LOADING(false),
    BUSY(false),
    FEED(true);

    private final boolean aboutClient;

    GuardStage(boolean aboutClient) {
      this.aboutClient = aboutClient;
    }

    /** Whether such a check lets every {@linkplain ServerClient#isPlain plain} client pass. */
    boolean isAboutClient() {
      return aboutClient;
    }
  }

  /**
   * Returns an error, or null to let the command pass. It runs for every command and must be fast.
   */
  @Nullable CommandError check(ServerClient client, Command command, Args args);

  /** Enables a guard only while it could reject something. It is initially off. */
  final class Switch {

    private final Runnable onChange;
    private boolean on;

    Switch(Runnable onChange) {
      this.onChange = onChange;
    }

    boolean isOn() {
      return on;
    }

    public void set(boolean yes) {
      if (on != yes) {
        on = yes;
        onChange.run();
      }
    }
  }
}
