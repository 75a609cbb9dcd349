package io.sentinelha.quorum.view.check;

/** The steps of the model. {@link Bounds} limits how often those up to LOSE_DISK occur in a run. */
@SuppressWarnings("EnumOrdinal") // The counters are never stored.
enum Action {
  WRITE("%s appends a write"),
  PROPOSE("%s proposes a replica set"),
  FETCH("%s starts to fetch from %s"),
  INTERRUPTED_SYNC("%s syncs with %s, but does not reach the announcement of the view"),
  CHANGE_ROLE("%s changes its role on REPLICAOF"),
  CRASH("%s restarts with intact files"),
  REBOOT("%s reboots and may lose data"),
  SLOW_REWRITE("%s syncs in full with %s, and its old file stays until a rewrite ends"),
  SAVE("%s saves a snapshot"),
  RESTART_ALL("all servers restart from their snapshots, %s first"),
  SWAP("the servers at %s and %s restart at each other's addresses"),
  CUT("%s restarts from files that a tool has cut short"),
  REMEMBER("the supervisors save the view of %s"),
  FORGET("a supervisor loses its state"),
  LOSE_DISK("%s loses its disk"),
  PROMISE("%s promises and reports"),
  LEAD("%s receives LEAD"),
  FINISH_FETCH("%s loads the data that it fetched"),
  FINISH_REWRITE("%s finishes the rewrite of its file"),
  FOLLOW("%s syncs with %s and stores its view"),
  REPLICATE("%s receives and acknowledges a write of %s"),
  COMMIT("%s commits the replica set");

  private final String format;

  Action(String format) {
    this.format = format;
  }

  /** One occurrence, in a number that holds a 4-bit counter for each action. */
  long unit() {
    return 1L << (4 * ordinal());
  }

  boolean isLimited() {
    return compareTo(LOSE_DISK) <= 0;
  }

  int countIn(long counters) {
    return (int) (counters >> (4 * ordinal())) & 15;
  }

  String describe(int server, int peer) {
    return String.format(format, Server.address(server), Server.address(peer));
  }
}
