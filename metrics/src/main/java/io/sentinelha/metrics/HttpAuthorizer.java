package io.sentinelha.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Authorizes HTTP requests. Changes always need the bearer token. Reads need it if RESP clients
 * need a password, so that HTTP reveals no more than RESP.
 */
public final class HttpAuthorizer {

  private static final int MIN_TOKEN_LENGTH = 16;
  private static final int MAX_FILE_BYTES = 4_096;
  private static final String SCHEME = "Bearer ";

  private final Optional<String> token;
  private final Supplier<CompletableFuture<Boolean>> isOpenToAll;

  HttpAuthorizer(Optional<String> token, Supplier<CompletableFuture<Boolean>> isOpenToAll) {
    this.token = token;
    this.isOpenToAll = isOpenToAll;
  }

  /** Reads the token file, if one is configured. */
  public static HttpAuthorizer of(
      Optional<Path> tokenFile, Supplier<CompletableFuture<Boolean>> isOpenToAll)
      throws IOException {
    return new HttpAuthorizer(
        tokenFile.isPresent() ? Optional.of(read(tokenFile.get())) : Optional.empty(), isOpenToAll);
  }

  private static String read(Path file) throws IOException {
    String subject = "metrics-token-file " + file;
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      text = new String(in.readNBytes(MAX_FILE_BYTES), UTF_8).replace("\uFEFF", "").strip();
    } catch (IOException e) {
      throw new IOException(
          subject + " cannot be read: it must exist and be readable by this user", e);
    }
    if (!text.matches("[!-~]{" + MIN_TOKEN_LENGTH + ",1024}")) {
      throw new IOException(
          subject
              + " must hold one token of "
              + MIN_TOKEN_LENGTH
              + " to 1024 ASCII characters; make one with 'openssl rand -hex 32'");
    }
    return text;
  }

  CompletableFuture<EndpointResponse> authorizeRead(
      EndpointRequest request, Supplier<CompletableFuture<EndpointResponse>> answer) {
    return hasToken(request)
        ? answer.get()
        : isOpenToAll.get().thenCompose(isOpen -> isOpen ? answer.get() : denied().completed());
  }

  CompletableFuture<EndpointResponse> authorizeChange(
      EndpointRequest request, Supplier<CompletableFuture<EndpointResponse>> answer) {
    return hasToken(request) ? answer.get() : denied().completed();
  }

  private boolean hasToken(EndpointRequest request) {
    String header = request.authorization();
    return token.isPresent()
        && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        && MessageDigest.isEqual(
            header.substring(SCHEME.length()).strip().getBytes(UTF_8), token.get().getBytes(UTF_8));
  }

  private EndpointResponse denied() {
    return token.isEmpty()
        ? EndpointResponse.text(
            403,
            "this request needs a token, but the supervisor has none: set metrics-token-file\n")
        : new EndpointResponse(
            401,
            EndpointResponse.TEXT_TYPE,
            "send the token of metrics-token-file as 'Authorization: Bearer TOKEN'\n",
            Map.of("www-authenticate", "Bearer"));
  }
}
