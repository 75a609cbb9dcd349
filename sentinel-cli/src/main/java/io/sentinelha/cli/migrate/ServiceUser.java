package io.sentinelha.cli.migrate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The user and group of a service. */
record ServiceUser(int uid, int gid) {

  private static final int READ = 4;
  private static final int EXECUTE = 1;

  static ServiceUser ownerOf(Path path) throws IOException {
    return new ServiceUser(attribute(path, "uid"), attribute(path, "gid"));
  }

  private static int attribute(Path path, String name) throws IOException {
    return (int) Files.getAttribute(path, "unix:" + name);
  }

  /** Judges by the modes alone. Both units hide the home directories. */
  boolean canRead(Path path, boolean mustExecute) throws IOException {
    Path real = path.toRealPath();
    return Stream.of("/home", "/root").noneMatch(real::startsWith)
        && may(real, mustExecute ? READ | EXECUTE : READ)
        && canReach(path)
        && canReach(real);
  }

  private boolean canReach(Path path) throws IOException {
    Path parent = path.getParent();
    return parent == null || (may(parent, EXECUTE) && canReach(parent));
  }

  private boolean may(Path path, int wanted) throws IOException {
    ServiceUser owner = ownerOf(path);
    int shift = owner.uid == uid ? 6 : owner.gid == gid ? 3 : 0;
    return ((attribute(path, "mode") >> shift) & wanted) == wanted;
  }

  void own(Path file) throws IOException {
    Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
    share(file);
  }

  /** Gives the file to the service's group. */
  void share(Path file) throws IOException {
    Files.setAttribute(file, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
  }
}
