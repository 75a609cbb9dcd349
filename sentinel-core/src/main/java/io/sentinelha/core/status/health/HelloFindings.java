package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.hello.HelloAuth;
import io.sentinelha.core.hello.RejectedHellos.Sender;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import java.util.List;
import java.util.Optional;

/** Findings about the authentication of hellos. */
public final class HelloFindings {

  private HelloFindings() {}

  /** Never more than warnings, because any client that may publish can cause them. */
  public static List<Finding> ofRejected(List<Sender> senders) {
    return senders.stream().map(HelloFindings::rejected).toList();
  }

  private static Finding rejected(Sender sender) {
    String from = sender.address().map(String::valueOf).orElse("further senders");
    String fault = sender.isSigned() ? "are signed with another secret" : "are not signed";
    Finding finding =
        FindingCode.HELLO_REJECTED.warning(
            "the hellos of " + from + " " + fault,
            "give every supervisor the same 'sentinel hello-secret'. If the sender is not a"
                + " supervisor, a client is publishing on the data nodes: find it with MONITOR");
    return sender.address().map(finding::about).orElse(finding).from(sender.since());
  }

  /**
   * Without any password, every client can give the supervisors commands, so hellos add no risk.
   *
   * @param hasPassword whether the supervisor's own clients must log in
   */
  public static Optional<Finding> advice(HelloAuth auth, SupervisorView view, boolean hasPassword) {
    boolean hasLogins =
        hasPassword
            || view.identity().peerAuth().password().isPresent()
            || view.primaries().values().stream()
                .anyMatch(master -> master.settings().auth().password().isPresent());
    if (auth.isRequired() || !hasLogins) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.HELLO_UNAUTHENTICATED.advice(
            "accepts unsigned hellos, so any login that may publish on a data node can steer it",
            auth.signs()
                ? "once every supervisor has the secret, delete 'sentinel hello-auth optional',"
                    + " and restart one at a time."
                    + " After init, use its --replace-hello-secret finish instead"
                : "add the same random 'sentinel hello-secret' and 'sentinel hello-auth optional'"
                    + " to every supervisor, and restart one at a time; then do so without the"
                    + " second line. After init, use its --replace-hello-secret."
                    + " Beside a redis-sentinel, deny applications the channel"
                    + " __sentinel__:hello instead"));
  }

  public static Optional<Finding> ofSecret(HelloAuth auth, SupervisorView view) {
    return auth.publicSecret(view.primaries().keySet())
        .map(what ->
            FindingCode.HELLO_SECRET_PUBLIC
                .advice(
                    "accepts hellos that are signed with " + what,
                    "make a NEW secret with 'openssl rand -hex 32'. With the line's first"
                        + " argument as OLD, give every supervisor 'sentinel hello-secret OLD"
                        + " NEW', and restart one at a time; then do so with 'NEW OLD', and then"
                        + " with only 'NEW'. After init, use its --replace-hello-secret")
                .asNote());
  }
}
