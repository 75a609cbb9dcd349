package io.sentinelha.server.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A directory tree as the kernel has it, and as far as it is synced. Syncing a file makes its
 * content durable; its name is durable only when its directory is synced.
 */
final class DiskState {

  /** What a crash keeps beyond the synced state. */
  enum Crash {
    KILL(true, true),
    POWER_LOSS(false, false),
    POWER_LOSS_KEEPING_NAMES(true, false),
    POWER_LOSS_KEEPING_CONTENTS(false, true);

    private final boolean keepsNames;
    private final boolean keepsContents;

    Crash(boolean keepsNames, boolean keepsContents) {
      this.keepsNames = keepsNames;
      this.keepsContents = keepsContents;
    }
  }

  /** A file or directory, whatever its name. */
  record Inode(int number, boolean isDirectory) {}

  /** The files that a crash leaves, by relative path. A directory's path ends with a slash. */
  record Image(SortedMap<String, String> files) {

    Image withoutTemporaryFiles() {
      SortedMap<String, String> others = new TreeMap<>(files);
      others.keySet().removeIf(name -> name.contains("temp-"));
      return new Image(others);
    }

    void writeTo(Path root) throws IOException {
      Files.createDirectories(root);
      for (Map.Entry<String, String> file : files.entrySet()) {
        if (file.getKey().endsWith("/")) {
          Files.createDirectory(root.resolve(file.getKey()));
        } else {
          Files.writeString(root.resolve(file.getKey()), file.getValue(), ISO_8859_1);
        }
      }
    }
  }

  private static final Path ROOT = Path.of("");
  private static final Inode ROOT_INODE = new Inode(-1, true);

  private final Map<Path, Inode> names = new HashMap<>();
  private final Map<Path, Inode> syncedNames = new HashMap<>();
  private final Map<Inode, String> contents = new HashMap<>();
  private final Map<Inode, String> syncedContents = new HashMap<>();

  DiskState copy() {
    DiskState copy = new DiskState();
    copy.names.putAll(names);
    copy.syncedNames.putAll(syncedNames);
    copy.contents.putAll(contents);
    copy.syncedContents.putAll(syncedContents);
    return copy;
  }

  /** The inode of a path, which is created if there is none. */
  Inode open(Path path, boolean isDirectory) {
    if (path.equals(ROOT)) {
      return ROOT_INODE;
    }
    Inode inode = names.computeIfAbsent(path, _ -> new Inode(contents.size(), isDirectory));
    contents.putIfAbsent(inode, "");
    return inode;
  }

  Optional<Path> pathOf(Inode inode) {
    return inode.equals(ROOT_INODE)
        ? Optional.of(ROOT)
        : names.keySet().stream().filter(path -> inode.equals(names.get(path))).findAny();
  }

  void write(Inode file, String content) {
    contents.put(file, content);
  }

  void rename(Path from, Path to) {
    names.put(to, open(from, false));
    names.remove(from);
  }

  void delete(Path path) {
    names.remove(path);
  }

  void sync(Inode inode) {
    if (!inode.isDirectory()) {
      syncedContents.put(inode, contents.getOrDefault(inode, ""));
      return;
    }
    Path directory = pathOf(inode).orElseThrow();
    syncedNames.keySet().removeIf(path -> parent(path).equals(directory));
    names.forEach((path, child) -> {
      if (parent(path).equals(directory)) {
        syncedNames.put(path, child);
      }
    });
  }

  private static Path parent(Path path) {
    return path.resolveSibling("");
  }

  Image after(Crash crash) {
    Map<Path, Inode> kept = crash.keepsNames ? names : syncedNames;
    SortedMap<String, String> files = new TreeMap<>();
    kept.forEach((path, inode) -> {
      if (parent(path).equals(ROOT) || kept.containsKey(parent(path))) {
        String content = (crash.keepsContents ? contents : syncedContents).getOrDefault(inode, "");
        // The server tells a reboot by the kernel's boot ID, which a test cannot change.
        files.put(
            path + (inode.isDirectory() ? "/" : ""),
            crash == Crash.KILL
                ? content
                : content.replace("durability process:", "durability process:earlier-"));
      }
    });
    return new Image(files);
  }
}
