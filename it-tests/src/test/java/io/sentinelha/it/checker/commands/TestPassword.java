package io.sentinelha.it.checker.commands;

import java.util.List;

/** The passwords that the check tries for every user. */
enum TestPassword {
  OLD("%s-old-secret"),
  NEW("%s \"new\" #secret's"),
  /** The supervisors' requirepass, where it differs from that of the data nodes. */
  LOOKUP("%s-lookup-secret");

  static final List<String> USERS =
      List.of("default", "admin", "app", "reports", "replication", "supervisor", GroupShape.PROXY);

  /** No command touches this user, so that the check can always look. */
  static final String CHECKER = "checker";

  /** May use only the keys of carts. */
  static final String LIMITED_USER = "carts";

  private final String pattern;

  TestPassword(String pattern) {
    this.pattern = pattern;
  }

  String of(String user) {
    return pattern.replace("%s", user);
  }

  String loginOf(String user) {
    return user + " " + this;
  }

  /** The name of a file in the run's directory that has the user's new password. */
  static String fileOf(String user) {
    return user + ".password";
  }
}
