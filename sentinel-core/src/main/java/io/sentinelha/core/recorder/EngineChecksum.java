package io.sentinelha.core.recorder;

import io.sentinelha.core.engine.Event;
import io.sentinelha.quorum.Epoch;
import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;
import org.slf4j.LoggerFactory;

/**
 * Identifies the code that makes the engine's decisions, by a checksum of its class files. The
 * version number is not enough: builds of different commits share it.
 */
final class EngineChecksum {

  /** 0 if the class files are neither in a jar nor in a directory. */
  static final int VALUE = of(List.of(Event.class, Epoch.class));

  private EngineChecksum() {}

  /** Covers the packages of these classes, with their subpackages. */
  private static int of(List<Class<?>> members) {
    Map<String, Long> checksums = new TreeMap<>();
    try {
      for (Class<?> member : members) {
        checksums.putAll(
            classFiles(location(member), member.getPackageName().replace('.', '/') + "/"));
      }
    } catch (IOException | URISyntaxException | IllegalArgumentException e) {
      LoggerFactory.getLogger(EngineChecksum.class).debug("cannot read the engine's classes", e);
      return 0;
    }
    return checksums.toString().hashCode();
  }

  /** Asks the class loader, because the code source is unusable under a relocated AOT cache. */
  private static Path location(Class<?> member) throws IOException, URISyntaxException {
    String name = member.getName().replace('.', '/') + ".class";
    URL url = member.getResource("/" + name);
    if (url == null) {
      throw new NoSuchFileException(name);
    }
    if (url.openConnection() instanceof JarURLConnection jar) {
      return new File(jar.getJarFileURL().toURI()).toPath();
    }
    String file = new File(url.toURI()).getPath();
    return Path.of(file.substring(0, file.length() - name.length()));
  }

  /** The CRC-32 of each class file under a prefix, by name; the same for a jar and a directory. */
  static Map<String, Long> classFiles(Path location, String prefix) throws IOException {
    Map<String, Long> checksums = new TreeMap<>();
    if (Files.isDirectory(location)) {
      try (Stream<Path> files = Files.walk(location.resolve(prefix))) {
        for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
          CRC32 crc = new CRC32();
          crc.update(Files.readAllBytes(file));
          checksums.put(location.relativize(file).toString(), crc.getValue());
        }
      }
    } else {
      try (ZipFile jar = new ZipFile(location.toFile())) {
        jar.stream()
            .filter(entry -> entry.getName().startsWith(prefix))
            .filter(entry -> entry.getName().endsWith(".class"))
            .forEach(entry -> checksums.put(entry.getName(), entry.getCrc()));
      }
    }
    return checksums;
  }
}
