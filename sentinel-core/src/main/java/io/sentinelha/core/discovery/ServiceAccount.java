package io.sentinelha.core.discovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads the service account files that Kubernetes mounts into a pod. */
final class ServiceAccount {

  private static final Pattern TOKEN = Pattern.compile("[!-~]+");

  private ServiceAccount() {}

  /** Read on each use, because Kubernetes rotates the token. */
  static String token(Path account) throws IOException {
    Path file = account.resolve("token");
    String token = HttpTlsFiles.text(file, "token").strip();
    if (!TOKEN.matcher(token).matches()) {
      throw new IOException("there is no token in " + file);
    }
    return token;
  }

  static String namespace(Path account) throws IOException {
    return HttpTlsFiles.text(account.resolve("namespace"), "namespace").strip();
  }
}
