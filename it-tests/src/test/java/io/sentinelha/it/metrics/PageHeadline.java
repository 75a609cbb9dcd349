package io.sentinelha.it.metrics;

import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The headline that the status page's own code makes of a status document, run by Node.js. */
record PageHeadline(String tone, String text) {

  private static final Path PAGE =
      CheckedCommand.ROOT.resolve("metrics/src/main/resources/io/sentinelha/metrics/page");

  /** Takes the list of supervisors from {@code status --json}. */
  static List<PageHeadline> of(JsonNode supervisors, Path directory) throws IOException {
    Path copy = Files.createTempDirectory(directory, "page");
    for (String module : List.of("problems.js", "dom.js", "text.js")) {
      Files.copy(PAGE.resolve(module), copy.resolve(module));
    }
    Files.writeString(copy.resolve("package.json"), "{\"type\": \"module\"}");
    Files.writeString(
        copy.resolve("main.js"),
        """
        import { headline, problemsOf } from "./problems.js";
        for (const { status } of %s) console.log(headline(status, problemsOf(status)).join(" "));
        """
            .formatted(supervisors));
    return CheckedCommand.run(copy, "node", "main.js")
        .lines()
        .map(line -> line.split(" ", 2))
        .map(parts -> new PageHeadline(parts[0], parts[1]))
        .toList();
  }
}
