package io.sentinelha.proxy.link;

/** The source's stream selects a database that the standby lacks. */
final class MissingDatabaseException extends RuntimeException {

  private static final long serialVersionUID = 1;

  final long number;

  MissingDatabaseException(long number) {
    super(text(number));
    this.number = number;
  }

  static String text(long number) {
    return "the source writes to database %d, which this group lacks. Raise 'databases' on every data node here, and restart them"
        .formatted(number);
  }
}
