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
public final class Access {

  private static final int SHORTEST_TOKEN = 16;
  private static final int LONGEST_FILE = 4_096;
  private static final String SCHEME = "Bearer ";

  private final Optional<String> token;
  private final Supplier<CompletableFuture<Boolean>> isOpenToAll;

  Access(Optional<String> token, Supplier<CompletableFuture<Boolean>> isOpenToAll) {
    this.token = token;
    this.isOpenToAll = isOpenToAll;
  }

  /** Reads the token file, if one is configured. */
  public static Access of(
      Optional<Path> tokenFile, Supplier<CompletableFuture<Boolean>> isOpenToAll)
      throws IOException {
    return new Access(
        tokenFile.isPresent() ? Optional.of(read(tokenFile.get())) : Optional.empty(), isOpenToAll);
  }

  private static String read(Path file) throws IOException {
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      text = new String(in.readNBytes(LONGEST_FILE), UTF_8).replace("\uFEFF", "").strip();
    } catch (IOException e) {
      throw new IOException(
          "metrics-token-file "
              + file
              + " cannot be read: it must exist and be readable by this user",
          e);
    }
    if (!text.matches("[!-~]{" + SHORTEST_TOKEN + ",1024}")) {
      throw new IOException(
          "metrics-token-file "
              + file
              + " must hold one token of "
              + SHORTEST_TOKEN
              + " to 1024 ASCII characters; make one with 'openssl rand -hex 32'");
    }
    return text;
  }

  CompletableFuture<Page> toRead(Request request, Supplier<CompletableFuture<Page>> answer) {
    return hasToken(request)
        ? answer.get()
        : isOpenToAll.get().thenCompose(isOpen -> isOpen ? answer.get() : refusal().now());
  }

  CompletableFuture<Page> toOrder(Request request, Supplier<CompletableFuture<Page>> answer) {
    return hasToken(request) ? answer.get() : refusal().now();
  }

  private boolean hasToken(Request request) {
    String header = request.authorization();
    return token.isPresent()
        && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        && MessageDigest.isEqual(
            header.substring(SCHEME.length()).strip().getBytes(UTF_8), token.get().getBytes(UTF_8));
  }

  private Page refusal() {
    return token.isEmpty()
        ? Page.text(
            403,
            "this request needs a token, but the supervisor has none: set metrics-token-file\n")
        : new Page(
            401,
            Page.TEXT_TYPE,
            "send the token of metrics-token-file as 'Authorization: Bearer TOKEN'\n",
            Map.of("www-authenticate", "Bearer"));
  }
}
