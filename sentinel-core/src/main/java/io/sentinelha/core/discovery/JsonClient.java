package io.sentinelha.core.discovery;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Asks servers for JSON. An answer is bounded in time and size as a whole, and certificates that
 * have been replaced on disk are used without a restart.
 */
final class JsonClient {

  /** What a server said, with any status; {@code json} is missing when it was something else. */
  record Answer(int status, JsonNode json) {}

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Trust trust;
  private final Duration patience;
  private Trust.@Nullable Contents files;
  private @Nullable HttpClient client;

  /**
   * @param patience the longest time for one answer, from the connection to its last byte
   */
  JsonClient(Trust trust, Duration patience) {
    this.trust = trust;
    this.patience = patience;
  }

  /** Begins a request. */
  static HttpRequest.Builder to(String address) throws IOException {
    try {
      return HttpRequest.newBuilder(URI.create(address)).header("Accept", "application/json");
    } catch (IllegalArgumentException e) {
      throw new IOException("this is no address of a server: " + e.getMessage(), e);
    }
  }

  /**
   * Sends a request and waits.
   *
   * @throws IOException saying why there is no answer, but not from whom
   */
  Answer send(HttpRequest request) throws IOException {
    CompletableFuture<HttpResponse<byte[]>> coming =
        client().sendAsync(request, head -> new BoundedBody());
    try {
      HttpResponse<byte[]> answer = coming.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      return new Answer(answer.statusCode(), json(answer));
    } catch (TimeoutException e) {
      throw new IOException("no answer within " + patience.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      throw new IOException(reason(e.getCause()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw (IOException) new InterruptedIOException("interrupted").initCause(e);
    } finally {
      coming.cancel(true);
    }
  }

  private synchronized HttpClient client() throws IOException {
    Trust.Contents now = trust.read();
    if (client == null || !now.equals(files)) {
      client =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .connectTimeout(patience)
              .sslContext(trust.context(now))
              .build();
      files = now;
    }
    return client;
  }

  /** Errors may come as any text; a success that is no JSON is a broken one. */
  private static JsonNode json(HttpResponse<byte[]> answer) throws IOException {
    try {
      return JSON.readTree(answer.body());
    } catch (JsonProcessingException e) {
      if (answer.statusCode() / 100 == 2) {
        throw new IOException("the answer is no JSON, or cut off: " + e.getOriginalMessage(), e);
      }
      return JSON.missingNode();
    }
  }

  private static String reason(@Nullable Throwable cause) {
    for (Throwable at = cause; at != null; at = at.getCause()) {
      if (at instanceof UnresolvedAddressException) {
        return "the host name is unknown";
      }
    }
    if (cause instanceof ConnectException) {
      String message = String.valueOf(cause.getMessage()); // Missing on some versions of Java.
      return message.equals("null") || message.endsWith("refused") ? "connection refused" : message;
    }
    if (cause instanceof SSLException) {
      return "no TLS connection: " + cause.getMessage();
    }
    return cause == null || cause.getMessage() == null ? "" + cause : cause.getMessage();
  }
}
