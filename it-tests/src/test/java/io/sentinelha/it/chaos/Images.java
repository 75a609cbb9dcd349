package io.sentinelha.it.chaos;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.model.BuildResponseItem;
import com.github.dockerjava.api.model.Image;
import io.sentinelha.group.DockerEngine;
import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Builds the Docker images of the tests from local files, and rebuilds them when those files
 * change. The supervisor's image uses the shipped Dockerfile with a local base image and this
 * build's jar.
 *
 * @param supervisor runs {@code sentinel}
 * @param redis has redis-server
 * @param network has iptables, and sleep to stay alive
 */
public record Images(String supervisor, String redis, String network) {

  private static final String PREFIX = "sentinel-ha-test/";
  private static final String PROGRAM = "sentinel-cli/target/sentinel.jar";
  private static final Path ROOT = CheckedCommand.ROOT;
  private static final Duration KEPT = Duration.ofDays(1);
  private static final int BUILD_MINUTES = 5;

  /** The JDK libraries of a headless JVM, whose system dependencies the image needs. */
  private static final List<String> JAVA_LIBRARIES =
      List.of("libjava.so", "libnet.so", "libnio.so", "libzip.so", "server/libjvm.so");

  /** System libraries that Netty's native transport loads. */
  private static final List<String> NATIVE_LIBRARIES =
      List.of("libdl.so.2", "libpthread.so.0", "librt.so.1", "libresolv.so.2");

  private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

  /** Builds the images that do not exist yet. */
  static Images make() throws IOException {
    DockerClient client = DockerEngine.client();
    // Test classes run in parallel; the lock lets only one of them build.
    try (FileChannel lock =
        FileChannel.open(
            Path.of("target", "images.lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      lock.lock();
      return new Images(
          supervisor(client, imported(client, "jdk", developmentKit())),
          imported(client, "redis", programs("redis-server redis-cli")),
          imported(client, "network", networkTools()));
    }
  }

  /** An image without Java that can unpack an archive and install a Debian package. */
  public static String bareMachine() throws IOException {
    return imported(
        DockerEngine.client(),
        "bare",
        system(
                "tar gzip readlink dpkg dpkg-deb dpkg-split diff ldconfig start-stop-daemon useradd getent install chgrp setpriv")
            .tree(Path.of("/usr/share/dpkg"), "/usr/share/dpkg"));
  }

  private static Rootfs programs(String names) throws IOException {
    Rootfs rootfs = new Rootfs();
    for (String name : names.split(" ")) {
      rootfs.program(name);
    }
    return rootfs;
  }

  private static Rootfs networkTools() throws IOException {
    Rootfs tools = new Rootfs().program("iptables").program("sleep");
    // Extensions are loaded by name, so that ldd does not see them.
    Path extensions = libraryFolder().resolve("xtables");
    return tools
        .tree(extensions, extensions.toString())
        .libraries(extensions.resolve("libxt_statistic.so"));
  }

  /** Shells, the libraries that the JVM needs, and the given programs. */
  private static Rootfs system(String more) throws IOException {
    Rootfs base = programs("bash mkdir rm " + more);
    for (String name : List.of("sh", "bash", "cat", "sleep")) {
      base.file(Path.of("/bin", name));
    }
    for (String name : NATIVE_LIBRARIES) {
      base.file(libraryFolder().resolve(name));
    }
    return withJavaLibraries(base);
  }

  /** The JDK that runs this test, and the other programs that the Dockerfile calls. */
  private static Rootfs developmentKit() throws IOException {
    Rootfs kit = system("cp mv chmod ldd");
    for (String directory : List.of("bin", "conf", "include", "jmods", "legal", "lib", "man")) {
      if (Files.isDirectory(JAVA_HOME.resolve(directory))) {
        kit.tree(JAVA_HOME.resolve(directory), "/usr/local/" + directory);
      }
    }
    return withJavaLibraries(kit);
  }

  private static Rootfs withJavaLibraries(Rootfs rootfs) throws IOException {
    for (String name : JAVA_LIBRARIES) {
      rootfs.libraries(JAVA_HOME.resolve("lib").resolve(name));
    }
    return rootfs.without(JAVA_HOME);
  }

  /** The directory of the system libraries for this architecture. */
  static Path libraryFolder() throws IOException {
    for (Path library : Rootfs.librariesOf(Path.of("/bin/sh"))) {
      Path directory = library.getParent();
      if (directory != null && library.endsWith("libc.so.6")) {
        return directory.toRealPath();
      }
    }
    throw new IOException("libc.so.6 was not found; building these images needs Linux with glibc");
  }

  private static String imported(DockerClient client, String name, Rootfs rootfs)
      throws IOException {
    String tag = rootfs.fingerprint();
    if (!isPresent(client, name, tag)) {
      try (ScratchDirectory context = ScratchDirectory.create()) {
        rootfs.archive(context.directory().resolve("root.tar"));
        // A build would compress the archive, which for the JDK takes longer than the rest.
        CheckedCommand.run(
            context.directory(),
            "docker",
            "import",
            "--change",
            "ENV PATH=" + String.join(":", Rootfs.FOLDERS),
            "root.tar",
            PREFIX + name + ":" + tag);
      }
      removeOld(client, name);
    }
    return PREFIX + name + ":" + tag;
  }

  private static String supervisor(DockerClient client, String kit) throws IOException {
    if (!Files.exists(ROOT.resolve(PROGRAM))) {
      throw new IOException(ROOT.resolve(PROGRAM) + " is not built: mvn -B package -DskipTests");
    }
    Path recipe = ROOT.resolve("deploy/Dockerfile");
    List<String> files =
        Files.readAllLines(ROOT.resolve(".dockerignore")).stream()
            .filter(line -> line.startsWith("!"))
            .map(line -> line.substring(1))
            .toList();
    Rootfs sources = new Rootfs().file(recipe);
    for (String file : files) {
      sources.file(ROOT.resolve(file));
    }
    String tag = sources.fingerprint();
    if (!isPresent(client, "supervisor", tag)) {
      try (ScratchDirectory context = ScratchDirectory.create()) {
        for (String file : files) {
          Files.createDirectories(context.directory().resolve(file).getParent());
          Files.copy(ROOT.resolve(file), context.directory().resolve(file));
        }
        Path copy = Files.copy(recipe, context.directory().resolve("Dockerfile"));
        BuildImageCmd command = client.buildImageCmd(copy.toFile()).withBuildArg("BUILD_BASE", kit);
        build(command, "supervisor", tag);
      }
      removeOld(client, "supervisor");
    }
    return PREFIX + "supervisor:" + tag;
  }

  private static void build(BuildImageCmd command, String name, String tag) {
    List<String> output = Collections.synchronizedList(new ArrayList<>());
    BuildImageResultCallback callback =
        new BuildImageResultCallback() {
          @Override
          public void onNext(BuildResponseItem item) {
            output.add(Objects.requireNonNullElse(item.getStream(), ""));
            super.onNext(item);
          }
        };
    try {
      command
          .withTags(Set.of(PREFIX + name + ":" + tag))
          .exec(callback)
          .awaitImageId(BUILD_MINUTES, TimeUnit.MINUTES);
    } catch (DockerClientException e) {
      throw new IllegalStateException(String.join("", output), e);
    }
  }

  private static boolean isPresent(DockerClient client, String name, String tag) {
    return !client.listImagesCmd().withReferenceFilter(PREFIX + name + ":" + tag).exec().isEmpty();
  }

  /** Removes outdated images. Recent ones are kept, because another run may be using them. */
  private static void removeOld(DockerClient client, String name) {
    long limit = Instant.now().minus(KEPT).getEpochSecond();
    for (Image image : client.listImagesCmd().withReferenceFilter(PREFIX + name).exec()) {
      if (image.getCreated() < limit) {
        try {
          client.removeImageCmd(image.getId()).exec();
        } catch (ConflictException e) {
          assert image.getId() != null; // Still in use; a later run removes it.
        }
      }
    }
  }
}
