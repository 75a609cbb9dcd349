package io.sentinelha.it.chaos;

import io.sentinelha.group.ScratchDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The root file system of an image, assembled from local programs and their shared libraries. */
final class Rootfs {

  private static final Pattern LIBRARY = Pattern.compile("(/\\S+) \\(0x");
  static final List<String> FOLDERS =
      List.of("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin");

  /** Source files by their path in the image. */
  private final SortedMap<String, Path> files = new TreeMap<>();

  /** Adds an installed program and its libraries. */
  Rootfs program(String name) throws IOException {
    for (String directory : FOLDERS) {
      Path candidate = Path.of(directory, name);
      if (Files.isExecutable(candidate)) {
        return file(candidate).libraries(candidate);
      }
    }
    throw new IOException(name + " is not installed; bin/test --all installs what is missing");
  }

  /** Adds one file, without its libraries. */
  Rootfs file(Path file) throws IOException {
    files.put(file.toString(), file.toRealPath());
    return this;
  }

  /** Adds the shared libraries that a binary loads. */
  Rootfs libraries(Path binary) throws IOException {
    for (Path library : librariesOf(binary)) {
      file(library);
    }
    return this;
  }

  static List<Path> librariesOf(Path binary) throws IOException {
    List<Path> libraries = new ArrayList<>();
    Matcher matcher = LIBRARY.matcher(output("ldd", binary.toString()));
    while (matcher.find()) {
      libraries.add(Path.of(matcher.group(1)));
    }
    return libraries;
  }

  /** Adds a directory tree at another path, following symbolic links. */
  Rootfs tree(Path directory, String target) throws IOException {
    try (Stream<Path> all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(target + "/" + directory.relativize(file), file.toRealPath());
      }
    }
    return this;
  }

  /** Removes everything below a directory. */
  Rootfs without(Path directory) {
    files.keySet().removeIf(name -> Path.of(name).startsWith(directory));
    return this;
  }

  /** A hash of all paths, sizes and modification times. */
  String fingerprint() throws IOException {
    StringBuilder list = new StringBuilder();
    for (Map.Entry<String, Path> entry : files.entrySet()) {
      Path file = entry.getValue();
      list.append(entry.getKey()).append(' ').append(Files.size(file)).append(' ');
      list.append(Files.getLastModifiedTime(file).toMillis()).append('\n');
    }
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      byte[] hash = digest.digest(list.toString().getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(hash, 0, 8);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java has SHA-256", e);
    }
  }

  /** Writes a tar archive, owned by root, with a world-writable {@code /tmp}. */
  void archive(Path archive) throws IOException {
    try (ScratchDirectory scratch = ScratchDirectory.create()) {
      Path root = scratch.directory();
      for (Map.Entry<String, Path> entry : files.entrySet()) {
        Path target = root.resolve(entry.getKey().substring(1));
        Files.createDirectories(target.getParent());
        Files.copy(entry.getValue(), target);
      }
      output("chmod", "755", root.toString());
      output("chmod", "1777", Files.createDirectories(root.resolve("tmp")).toString());
      output(
          "tar", "-C", root.toString(), "--owner=0", "--group=0", "-cf", archive.toString(), ".");
    }
  }

  /** Returns a program's output and ignores its status, because ldd fails for static binaries. */
  private static String output(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
