package io.sentinelha.core.link;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * Finds out whether CONFIG REWRITE could keep a node from starting. It copies users and modules
 * into the main file, and the server refuses them if an included file or the command line has them
 * too.
 *
 * @param inTurn runs a task while no request is written, so that it joins no other transaction
 */
record RewriteCheck(CommandSender to, Executor inTurn) {

  /** Redis 8 and Valkey 9 each list a built-in module, for which they write no line. */
  private static final Pattern LOADED_MODULE = Pattern.compile("module:name=(?!(vectorset|lua),)");

  /** A server before version 6 has no users, and knows neither the setting nor the command. */
  void run(Runnable ifHarmless, Runnable otherwise) {
    AtomicBoolean hasModules = new AtomicBoolean();
    to.query(
        List.of("INFO", "modules"),
        answer ->
            hasModules.set(
                answer.value().orElse(List.of()).stream().anyMatch(LOADED_MODULE.asPredicate())));
    AtomicBoolean lacksAclFile = new AtomicBoolean();
    to.query(
        List.of("CONFIG", "GET", "aclfile"),
        answer -> lacksAclFile.set(answer.value().equals(Optional.of(List.of("aclfile", "")))));
    to.query(
        List.of("ACL", "USERS"),
        answer -> {
          boolean hasOnlyDefault =
              answer.error().isEmpty() && answer.value().orElse(List.of()).size() <= 1;
          boolean mayDuplicateLines = hasModules.get() || (lacksAclFile.get() && !hasOnlyDefault);
          inTurn.execute(mayDuplicateLines ? otherwise : ifHarmless);
        });
  }
}
