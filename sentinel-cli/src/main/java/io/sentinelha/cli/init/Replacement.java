package io.sentinelha.cli.init;

import static io.sentinelha.core.status.RemedyCommands.quote;

import io.sentinelha.cli.client.CommandFailedException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;

/**
 * Replaces something that all machines of a directory share. The files themselves show the step
 * that was reached, so an interrupted step is completed by repeating it.
 */
interface Replacement {

  GroupDirectory directory();

  /** The option of {@code init} that takes the steps. */
  String option();

  ReplacementStep reached() throws IOException, GeneralSecurityException;

  /** The step that the operator should take after this one. */
  default ReplacementStep after(ReplacementStep step) {
    return step.next();
  }

  /** Fails if the running group shows that it has not installed the step before this one. */
  default void checkGroup(ReplacementStep step) throws IOException, GeneralSecurityException {}

  /** Changes the directory's own files. Taking the step that was reached changes nothing. */
  void take(ReplacementStep step) throws IOException, GeneralSecurityException;

  /** What the step has done, and what the operator must do besides installing it. */
  List<String> explain(ReplacementStep step) throws IOException, GeneralSecurityException;

  default String command(ReplacementStep step) {
    return "sentinel init " + quote(directory().root().toString()) + " " + option() + " " + step;
  }

  /** For a run that takes no step, while a replacement is under way. */
  default Optional<String> reminder() throws IOException, GeneralSecurityException {
    ReplacementStep reached = reached();
    return reached == ReplacementStep.FINISH
        ? Optional.empty()
        : Optional.of("a replacement is unfinished. Its next step is: " + command(after(reached)));
  }

  /** A step may be repeated, but none may be left out. */
  default void requireInOrder(ReplacementStep step) throws IOException, GeneralSecurityException {
    ReplacementStep reached = reached();
    if (step != reached && step != reached.next() && step != after(reached)) {
      throw outOfOrder(reached);
    }
  }

  default CommandFailedException outOfOrder(ReplacementStep reached) {
    return new CommandFailedException(
        "nothing was changed: the steps are trust, switch and finish, and the next one is: "
            + command(after(reached)));
  }
}
