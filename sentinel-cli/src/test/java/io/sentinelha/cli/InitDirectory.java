package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.TestResources;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A directory of {@code init} for the machines a.test, b.test and c.test, and runs on it. */
record InitDirectory(Path root) {

  static final List<String> HOSTS = List.of("a.test", "b.test", "c.test");

  /** The keys and passwords in these directories were made for the tests. */
  static InitDirectory ofRelease(String version, Path root) throws IOException {
    TestResources.copy("released/init-" + version, root);
    return new InitDirectory(root);
  }

  CliResult init(String options) {
    return CliResult.of(
        Stream.concat(Stream.of("init", root.toString()), Stream.of(options.split(" ")))
            .toArray(String[]::new));
  }

  CliResult succeed(String options) {
    CliResult result = init(options);
    assertThat(result.status()).as(result.err()).isZero();
    return result;
  }

  /** Runs it twice, and checks that the second run has nothing left to change. */
  CliResult succeedTwice(String options) throws IOException {
    CliResult first = succeed(options);
    Map<Path, String> files = files();
    assertThat(succeed(options)).isEqualTo(first);
    assertThat(files()).isEqualTo(files);
    return first;
  }

  void assertRefused(String options, String message) throws IOException {
    Map<Path, String> files = files();
    CliResult result = init(options);
    assertThat(result.status()).isNotZero();
    assertThat(result.err()).contains(message);
    assertThat(files()).isEqualTo(files);
  }

  Map<Path, String> files() throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(file, Files.readString(file));
      }
    }
    return files;
  }

  String read(String file) throws IOException {
    return Files.readString(root.resolve(file));
  }

  void write(String file, String text) throws IOException {
    Files.writeString(root.resolve(file), text);
  }

  void delete(String file) throws IOException {
    Files.delete(root.resolve(file));
  }

  List<X509Certificate> certificates(String file) throws IOException, CertificateException {
    try (InputStream in = Files.newInputStream(root.resolve(file))) {
      return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
          .map(X509Certificate.class::cast)
          .toList();
    }
  }
}
