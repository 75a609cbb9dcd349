package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import java.util.function.Consumer;

/**
 * Saves a stop in the files of the source's servers. A file that a rewrite could break is left
 * alone while the source may yet have to serve again.
 */
record SourceFiles(boolean mayRewrite, Consumer<String> warn) {

  static final String OPTION = "--keep-source-files";

  void saveBeforePromotion(Source source) {
    source.servers().stream().filter(server -> server.rewriteRisk().isEmpty()).forEach(this::save);
  }

  void saveAfterPromotion(Source source) {
    for (ServerStop server : source.servers()) {
      try {
        if (server.rewriteRisk().isPresent()) {
          save(server);
        }
      } catch (CommandFailedException e) {
        warn.accept(
            "the source's server %s no longer answers, and may restart without the stop. Check it now, or shut it down"
                .formatted(server.node().address()));
      }
    }
  }

  void resume(ServerStop server) {
    if (!server.resumeCommands(mayRewrite)) {
      warn.accept(
          "the file of the source's server %s was not rewritten. If it has a min-replicas-to-write of a million or more, set that back"
              .formatted(server.node().address()));
    }
  }

  private void save(ServerStop server) {
    if (!mayRewrite || !server.save()) {
      warnUnsaved(server);
    }
  }

  private void warnUnsaved(ServerStop server) {
    warn.accept(
        "the source's server %s %s its configuration, and takes writes again if it restarts. After the switchover, shut it down%s"
            .formatted(
                server.node().address(),
                mayRewrite ? "cannot save" : "does not save",
                server.needsScriptStop()
                    ? ""
                    : ", or add 'min-replicas-to-write 1000000' and 'min-replicas-max-lag 10' to its file"));
  }
}
