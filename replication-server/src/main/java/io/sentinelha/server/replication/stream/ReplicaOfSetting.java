package io.sentinelha.server.replication.stream;

import io.sentinelha.resp.QuotedTokens;
import io.sentinelha.resp.config.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code replicaof} directive, which holds the master's address. At run time only the REPLICAOF
 * command changes it.
 */
public final class ReplicaOfSetting extends Setting {

  public record Master(String host, int port) {

    public boolean sameAs(@Nullable Master other) {
      return other != null && host.equalsIgnoreCase(other.host) && port == other.port;
    }
  }

  private @Nullable Master master;

  public ReplicaOfSetting() {
    super("replicaof");
    alias("slaveof");
    fixed();
  }

  /** Null if this server is a master. */
  public @Nullable Master master() {
    return master;
  }

  public void master(@Nullable Master other) {
    master = other;
  }

  /** Also accepts host and port as one quoted argument, as scripts pass them. */
  @Override
  public boolean takes(int words) {
    return words == 1 || words == 2;
  }

  @Override
  public String get() {
    return master == null ? "" : master.host() + " " + master.port();
  }

  @Override
  public List<String> lines() {
    return master == null
        ? List.of()
        : List.of(name() + " " + QuotedTokens.quoted(master.host()) + " " + master.port());
  }

  @Override
  protected void parse(String text) {
    String[] words = text.strip().split(" +", -1);
    if (text.equalsIgnoreCase("no one")) {
      master = null;
    } else if (words.length != 2 || !words[1].matches("\\d{1,5}")) {
      throw new IllegalArgumentException("replicaof needs a host and a port, or no one");
    } else if (Integer.parseInt(words[1]) > 65_535) {
      throw new IllegalArgumentException("Invalid master port");
    } else {
      master = new Master(words[0], Integer.parseInt(words[1]));
    }
  }
}
