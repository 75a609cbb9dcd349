package io.sentinelha.core.discovery;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Logs in to the API server with the service account files that Kubernetes mounts into a pod. */
record ServiceAccount(Path directory) {

  private static final Pattern TOKEN = Pattern.compile("[!-~]+");

  /** A client that trusts the account's certificate authority, or any server if insecure. */
  JsonHttpClient client(boolean insecure, Duration timeout) {
    Optional<Path> authority = Optional.of(directory.resolve("ca.crt"));
    return new JsonHttpClient(
        new HttpTlsFiles(authority, Optional.empty(), Optional.empty(), Optional.empty(), insecure),
        timeout);
  }

  /** Reads the token each time, because Kubernetes rotates it. */
  HttpRequest.Builder request(String address) throws IOException {
    HttpRequest.Builder request = JsonHttpClient.to(address);
    Path file = directory.resolve("token");
    String token = HttpTlsFiles.text(file, "token").strip();
    if (!TOKEN.matcher(token).matches()) {
      throw new IOException("there is no token in " + file);
    }
    return request.header("Authorization", "Bearer " + token);
  }

  String namespace() throws IOException {
    return HttpTlsFiles.text(directory.resolve("namespace"), "namespace").strip();
  }
}
