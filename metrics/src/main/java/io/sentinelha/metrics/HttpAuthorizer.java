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
 * Authorizes HTTP requests. Changes always need the administrative token. Reads need it or the view
 * token if RESP clients need a password, so that HTTP reveals no more than RESP.
 */
public final class HttpAuthorizer {

  private static final int MIN_TOKEN_LENGTH = 16;
  private static final int MAX_FILE_BYTES = 4_096;
  private static final String SCHEME = "Bearer ";

  private final Optional<String> token;
  private final Optional<String> viewToken;
  private final Supplier<CompletableFuture<Boolean>> isOpenToAll;

  HttpAuthorizer(
      Optional<String> token,
      Optional<String> viewToken,
      Supplier<CompletableFuture<Boolean>> isOpenToAll) {
    this.token = token;
    this.viewToken = viewToken;
    this.isOpenToAll = isOpenToAll;
  }

  /** Reads the token file, if one is configured. */
  public static HttpAuthorizer of(
      Optional<Path> tokenFile, Supplier<CompletableFuture<Boolean>> isOpenToAll)
      throws IOException {
    return of(tokenFile, Optional.empty(), isOpenToAll);
  }

  /** Reads the token files that are configured. */
  public static HttpAuthorizer of(
      Optional<Path> tokenFile,
      Optional<Path> viewTokenFile,
      Supplier<CompletableFuture<Boolean>> isOpenToAll)
      throws IOException {
    Optional<String> token = read("metrics-token-file", tokenFile);
    Optional<String> viewToken = read("metrics-view-token-file", viewTokenFile);
    if (token.isPresent() && token.equals(viewToken)) {
      throw new IOException(
          "metrics-view-token-file has the token of metrics-token-file, which allows changes:"
              + " give it its own");
    }
    return new HttpAuthorizer(token, viewToken, isOpenToAll);
  }

  private static Optional<String> read(String directive, Optional<Path> configured)
      throws IOException {
    if (configured.isEmpty()) {
      return Optional.empty();
    }
    Path file = configured.get();
    String subject = directive + " " + file;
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
    return Optional.of(text);
  }

  CompletableFuture<EndpointResponse> authorizeRead(
      EndpointRequest request, Supplier<CompletableFuture<EndpointResponse>> answer) {
    if (has(request, token) || has(request, viewToken)) {
      return answer.get();
    }
    EndpointResponse refusal = viewToken.isPresent() ? askFor("metrics-view-token-file") : denied();
    return isOpenToAll.get().thenCompose(isOpen -> isOpen ? answer.get() : refusal.completed());
  }

  CompletableFuture<EndpointResponse> authorizeChange(
      EndpointRequest request, Supplier<CompletableFuture<EndpointResponse>> answer) {
    if (has(request, viewToken)) {
      return EndpointResponse.text(
              403, "this token can only view; changes need the token of metrics-token-file\n")
          .completed();
    }
    return has(request, token) ? answer.get() : denied().completed();
  }

  boolean allowsChanges() {
    return token.isPresent();
  }

  private static boolean has(EndpointRequest request, Optional<String> expected) {
    String header = request.authorization();
    return expected.isPresent()
        && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        && MessageDigest.isEqual(
            header.substring(SCHEME.length()).strip().getBytes(UTF_8),
            expected.get().getBytes(UTF_8));
  }

  private EndpointResponse denied() {
    return token.isEmpty()
        ? EndpointResponse.text(
            403,
            "this request needs a token, but the supervisor has none: set metrics-token-file\n")
        : askFor("metrics-token-file");
  }

  private static EndpointResponse askFor(String directive) {
    return new EndpointResponse(
        401,
        EndpointResponse.TEXT_TYPE,
        "send the token of " + directive + " as 'Authorization: Bearer TOKEN'\n",
        Map.of("www-authenticate", "Bearer"));
  }
}
