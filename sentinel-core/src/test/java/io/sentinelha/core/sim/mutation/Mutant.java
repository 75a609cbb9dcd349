package io.sentinelha.core.sim.mutation;

import io.sentinelha.core.engine.Removal.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;

/**
 * The product and the simulation with one mutation applied. The mutated source file is compiled in
 * memory, and all project classes are reloaded in a separate class loader so that they link against
 * it. Production code needs no hooks for this.
 */
final class Mutant {

  private static final String PROJECT_PREFIX = "io.sentinelha.";

  private final ClassLoader loader;
  private final Method run;

  private Mutant(ClassLoader loader, Method run) {
    this.loader = loader;
    this.run = run;
  }

  /**
   * Compiles and loads the mutant.
   *
   * @throws IllegalStateException if the original text does not occur exactly once, or the result
   *     does not compile
   */
  static Mutant of(SourceMutation mutation) {
    Map<String, byte[]> compiled = compile(mutation.type(), mutated(mutation));
    ClassLoader loader = new Loader(Mutant.class.getClassLoader(), compiled);
    try {
      Class<?> entry = Class.forName(MutantEntryPoint.class.getName(), true, loader);
      return new Mutant(loader, entry.getMethod(entryPointOf(mutation), long.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String entryPointOf(SourceMutation mutation) {
    if (mutation.isOfCluster()) {
      return "brokenRuleOfCluster";
    }
    if (mutation.isOfCopies()) {
      return "brokenRuleOfCopies";
    }
    return mutation.isOfStandby() ? "brokenRuleOfStandby" : "brokenRule";
  }

  /** Runs a seed and returns the violated invariant, if any. */
  Optional<String> brokenRule(long seed) {
    try {
      String rule = (String) run.invoke(null, seed);
      return rule.isEmpty() ? Optional.empty() : Optional.of(rule);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  /** Runs a test method of the simulation, and returns whether it fails. */
  boolean fails(String testClass, String method, Object... arguments)
      throws ReflectiveOperationException {
    Class<?> type = Class.forName(testClass, true, loader);
    Constructor<?> constructor = type.getDeclaredConstructor();
    Method test =
        Stream.of(type.getDeclaredMethods())
            .filter(m -> m.getName().equals(method))
            .findFirst()
            .orElseThrow();
    constructor.setAccessible(true);
    test.setAccessible(true);
    Object instance = constructor.newInstance();
    for (Method setUp : type.getDeclaredMethods()) {
      if (setUp.isAnnotationPresent(BeforeEach.class)) {
        setUp.setAccessible(true);
        setUp.invoke(instance);
      }
    }
    try {
      test.invoke(instance, arguments);
      return false;
    } catch (InvocationTargetException e) {
      return true;
    }
  }

  static String mutated(SourceMutation mutation) {
    Path file =
        root()
            .resolve(mutation.module())
            .resolve("src/main/java")
            .resolve(mutation.type().replace('.', '/') + ".java");
    try {
      String source = Files.readString(file);
      // The formatter may break a line anywhere, so whitespace between tokens does not count.
      Pattern original =
          Pattern.compile(
              Pattern.compile("\\w+|\\S")
                  .matcher(mutation.original())
                  .results()
                  .map(token -> Pattern.quote(token.group()))
                  .collect(Collectors.joining("\\s*")));
      if (original.matcher(source).results().count() != 1) {
        throw new IllegalStateException(
            "mutation '"
                + mutation.name()
                + "': the original text must occur exactly once in "
                + file);
      }
      return original
          .matcher(source)
          .replaceFirst(Matcher.quoteReplacement(mutation.replacement()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The repository root. Tests run in a module's directory, and programs in the root. */
  private static Path root() {
    Path here = Path.of("").toAbsolutePath();
    return Files.isDirectory(here.resolve("sentinel-core"))
        ? here
        : Optional.ofNullable(here.getParent()).orElse(here);
  }

  private static Map<String, byte[]> compile(String type, String source) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
    try (Memory memory = new Memory(files)) {
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath());
      StringWriter diagnostics = new StringWriter();
      List<String> options = List.of("-proc:none", "-Xlint:none", "-nowarn");
      JavaFileObject unit = new Source(type, source);
      if (!compiler.getTask(diagnostics, memory, null, options, null, List.of(unit)).call()) {
        throw new IllegalStateException(type + " does not compile: " + diagnostics);
      }
      return memory.classes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Where the classes of the modules and of the annotations were loaded from. */
  private static List<Path> classPath() {
    return Stream.of(
            io.sentinelha.core.engine.machine.SupervisorEngine.class,
            io.sentinelha.core.runtime.Supervisor.class,
            io.sentinelha.quorum.Ballot.class,
            org.jspecify.annotations.NullMarked.class)
        .map(c -> c.getProtectionDomain().getCodeSource().getLocation())
        .map(url -> {
          try {
            return Path.of(url.toURI());
          } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
          }
        })
        .collect(Collectors.toList());
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String type, String text) {
      super(URI.create("string:///" + type.replace('.', '/') + ".java"), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  private static final class Bytes extends SimpleJavaFileObject {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Bytes(String type) {
      super(URI.create("bytes:///" + type.replace('.', '/') + ".class"), Kind.CLASS);
    }

    @Override
    public OutputStream openOutputStream() {
      return out;
    }
  }

  /** Keeps compiled classes in memory. */
  private static final class Memory extends ForwardingJavaFileManager<StandardJavaFileManager> {
    private final Map<String, Bytes> written = new HashMap<>();

    Memory(StandardJavaFileManager files) {
      super(files);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        JavaFileManager.Location location,
        String className,
        JavaFileObject.Kind kind,
        FileObject sibling) {
      return written.computeIfAbsent(className, Bytes::new);
    }

    Map<String, byte[]> classes() {
      Map<String, byte[]> all = new HashMap<>();
      written.forEach((name, bytes) -> all.put(name, bytes.out.toByteArray()));
      return all;
    }
  }

  /** Reloads the project's classes, taking the mutated ones from memory. */
  private static final class Loader extends ClassLoader {
    private final Map<String, byte[]> mutated;

    Loader(ClassLoader parent, Map<String, byte[]> mutated) {
      super(parent);
      this.mutated = mutated;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(PROJECT_PREFIX)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : define(name);
      }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
      byte[] bytes = mutated.get(name);
      if (bytes == null) {
        bytes = original(name);
      }
      return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] original(String name) throws ClassNotFoundException {
      String resource = name.replace('.', '/') + ".class";
      try (InputStream in = getParent().getResourceAsStream(resource)) {
        if (in == null) {
          throw new ClassNotFoundException(name);
        }
        return in.readAllBytes();
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
