package io.sentinelha.resp.acl;

/**
 * The reason why the ACL denies a request, with Redis's error texts for it.
 *
 * @param what the command's full name, the key or the channel
 * @param position the index of the denied argument; 0 for the command itself
 */
record AclDenial(Kind kind, String what, int position) {

  /** In ascending priority: if several selectors deny a request, the highest is reported. */
  enum Kind {
    COMMAND,
    KEY,
    AUTH,
    CHANNEL,
    TLS_CERT
  }

  /** The text of the NOPERM error. */
  String message() {
    return "this user has no permissions to "
        + switch (kind) {
          case COMMAND -> "run the '" + what + "' command";
          case KEY -> "access one of the keys used as arguments";
          case CHANNEL -> "access one of the channels used as arguments";
          case AUTH, TLS_CERT -> "authenticate";
        };
  }

  /** As {@link #message}, naming the key or the channel. */
  String detailedMessage() {
    return "This user has no permissions to "
        + switch (kind) {
          case COMMAND -> "run the '" + what + "' command";
          case KEY -> "access the '" + what + "' key";
          case CHANNEL -> "access the '" + what + "' channel";
          case AUTH, TLS_CERT -> "authenticate";
        };
  }

  /** The error of EXEC for a command that was still allowed when it was queued. */
  String execMessage() {
    return "ACLs rules changed between the moment the transaction was accumulated and the EXEC"
        + " call. This command is no longer allowed for the following reason: no permission to "
        + switch (kind) {
          case COMMAND -> "execute the command or subcommand";
          case KEY -> "touch the specified keys";
          case CHANNEL -> "access one of the channels used as arguments";
          case AUTH, TLS_CERT -> "authenticate";
        };
  }

  String scriptMessage() {
    return "The user executing the script can't "
        + switch (kind) {
          case COMMAND -> "run this command or subcommand";
          case KEY -> "access at least one of the keys mentioned in the command arguments";
          case CHANNEL -> "publish to the channel mentioned in the command";
          case AUTH, TLS_CERT -> "authenticate";
        };
  }

  /** Whether this has a higher priority than {@code other}, or the same and a later argument. */
  boolean outranks(AclDenial other) {
    int order = kind.compareTo(other.kind);
    return order > 0 || (order == 0 && position > other.position);
  }
}
