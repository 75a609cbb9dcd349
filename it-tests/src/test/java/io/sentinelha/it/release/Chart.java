package io.sentinelha.it.release;

import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Renders the Helm chart with the helm program that the variable HELM names. */
final class Chart {

  static final Path DIRECTORY = CheckedCommand.ROOT.resolve("deploy/helm/sentinel-ha");

  private static final Pattern FILE =
      Pattern.compile("(?m)^  ([\\w.-]+): (?:\\|.*\n)?((?:\\w+\n)?(?:(?:    .*| *)\n)*+)");

  private Chart() {}

  static String render(Path directory, String namespace, String values) throws IOException {
    Files.writeString(directory.resolve("base.yaml"), "auth: {password: secret}");
    Files.writeString(directory.resolve("values.yaml"), values);
    return CheckedCommand.run(
        directory,
        Objects.requireNonNull(System.getenv("HELM"), "set HELM, or run bin/test --all"),
        "template",
        "cache",
        DIRECTORY.toString(),
        "--namespace=" + namespace,
        "--values=base.yaml,values.yaml");
  }

  /** The files that pods find in /config, by name. */
  static Map<String, String> files(String rendered) {
    int start = rendered.indexOf("templates/config.yaml");
    Map<String, String> files = new LinkedHashMap<>();
    FILE.matcher(rendered.substring(start, rendered.indexOf("\n---", start) + 1))
        .results()
        .forEach(file -> files.put(file.group(1), file.group(2).replaceAll("(?m)^    ", "")));
    return files;
  }
}
