package io.sentinelha.quorum.view.check;

import io.sentinelha.quorum.view.View;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** Compiles one mutated source file of the protocol, and runs the check against the result. */
final class ProtocolMutant {

  private static final Path SOURCES = Path.of("src/main/java/io/sentinelha/quorum/view");

  private ProtocolMutant() {}

  /** The violation that the check finds, or the empty string. */
  static String check(ProtocolMutation mutation, Path directory)
      throws IOException, ReflectiveOperationException, URISyntaxException {
    compile(mutation, directory);
    URL[] path = {
      directory.toUri().toURL(), location(View.class), location(ProtocolMutation.class)
    };
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      Method run =
          loader.loadClass(ProtocolMutant.class.getName()).getDeclaredMethod("run", String.class);
      run.setAccessible(true);
      return (String) run.invoke(null, mutation.name());
    }
  }

  /** Called by reflection, in the class loader that has the mutated class. */
  static String run(String mutation) {
    return ModelChecker.checkSafety(ProtocolMutation.valueOf(mutation).bounds())
        .violation()
        .orElse("");
  }

  private static void compile(ProtocolMutation mutation, Path directory)
      throws IOException, URISyntaxException {
    String name = mutation.type + ".java";
    String source = Files.readString(SOURCES.resolve(name));
    int at = source.indexOf(mutation.original);
    if (at < 0 || at != source.lastIndexOf(mutation.original)) {
      throw new IllegalStateException(mutation + ": the text must occur exactly once in " + name);
    }
    Path file = directory.resolve(name);
    Files.writeString(file, source.replace(mutation.original, mutation.replacement));
    String classes = Path.of(location(View.class).toURI()).toString();
    String[] arguments = {
      "-proc:none",
      "-encoding",
      "UTF-8",
      "-cp",
      classes,
      "-d",
      directory.toString(),
      file.toString()
    };
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments) != 0) {
      throw new IllegalStateException(mutation + " does not compile");
    }
  }

  private static URL location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }
}
