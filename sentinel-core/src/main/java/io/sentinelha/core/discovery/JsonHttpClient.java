package io.sentinelha.core.discovery;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

/**
 * An HTTP client for JSON APIs. It limits the time and size of each response, obeys Retry-After,
 * and picks up replaced certificate files without a restart.
 */
final class JsonHttpClient {

  /** A response with any status; an error body that is not a JSON object becomes a text node. */
  record Answer(int status, JsonNode json) {}

  /** A refusal that stands for the server's response until its Retry-After has passed. */
  private record Backoff(Answer refusal, long untilNanos) {}

  private static final JsonMapper JSON = new JsonMapper();
  private static final ExecutorService GATEWAY_THREADS =
      Executors.newCachedThreadPool(new DefaultThreadFactory("etcd", true));
  private static final int MAX_ERROR_BYTES = 200;
  private static final long MAX_RETRY_AFTER_SECONDS = 60;

  private final HttpTlsFiles trust;
  private final Duration timeout;
  private HttpTlsFiles.@Nullable Contents files;
  private @Nullable SSLContext context;
  private @Nullable HttpClient client;
  private @Nullable SSLSocketFactory sockets;
  private volatile @Nullable Backoff backoff;

  /**
   * @param timeout the timeout from connecting to the last byte of the response
   */
  JsonHttpClient(HttpTlsFiles trust, Duration timeout) {
    this.trust = trust;
    this.timeout = timeout;
  }

  static HttpRequest.Builder to(String address) throws IOException {
    try {
      return HttpRequest.newBuilder(URI.create(address)).header("Accept", "application/json");
    } catch (IllegalArgumentException e) {
      throw new IOException("invalid server address: " + e.getMessage(), e);
    }
  }

  /** Sends a request and waits. The exception gives the cause, but does not name the server. */
  Answer send(HttpRequest request) throws IOException {
    Backoff current = backoff;
    if (current != null && System.nanoTime() - current.untilNanos() < 0) {
      return current.refusal();
    }
    HttpResponse<byte[]> answer =
        await(client().sendAsync(request, head -> new BoundedBodySubscriber()));
    Answer parsed = parse(answer.statusCode(), answer.body());
    Duration wait = retryAfter(answer);
    backoff = wait.isZero() ? null : new Backoff(parsed, System.nanoTime() + wait.toNanos());
    return parsed;
  }

  /** As {@link #send(HttpRequest)}, without Retry-After. */
  Answer send(GatewayPost request) throws IOException {
    SSLSocketFactory tls = sockets();
    return await(GATEWAY_THREADS.submit(() -> request.send(tls, timeout)));
  }

  private <T> T await(Future<T> coming) throws IOException {
    try {
      return coming.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new IOException("no answer within " + timeout.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      throw new IOException(reason(e.getCause()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw (IOException) new InterruptedIOException("interrupted").initCause(e);
    } finally {
      coming.cancel(true);
    }
  }

  /** Reads the header's form in seconds, which is the only one that Kubernetes sends. */
  private static Duration retryAfter(HttpResponse<?> response) {
    String seconds = response.headers().firstValue("Retry-After").orElse("");
    boolean isOverloaded = response.statusCode() == 429 || response.statusCode() >= 500;
    return isOverloaded && seconds.matches("[0-9]{1,18}")
        ? Duration.ofSeconds(Math.min(Long.parseLong(seconds), MAX_RETRY_AFTER_SECONDS))
        : Duration.ZERO;
  }

  private synchronized HttpClient client() throws IOException {
    SSLContext current = context();
    if (client == null) {
      client =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .connectTimeout(timeout)
              .sslContext(current)
              .build();
    }
    return client;
  }

  /** One factory for all requests, because connections are reused only with the same one. */
  private synchronized SSLSocketFactory sockets() throws IOException {
    SSLContext current = context();
    if (sockets == null) {
      sockets = new AnyAddressSockets(current.getSocketFactory());
    }
    return sockets;
  }

  private synchronized SSLContext context() throws IOException {
    HttpTlsFiles.Contents now = trust.read();
    if (context == null || !now.equals(files)) {
      context = trust.context(now);
      files = now;
      client = null;
      sockets = null;
    }
    return context;
  }

  /** An error response may be any text, but a successful one must be JSON. */
  static Answer parse(int status, byte[] body) throws IOException {
    boolean isSuccess = status / 100 == 2;
    try {
      JsonNode json = JSON.readTree(body);
      return new Answer(status, isSuccess || json.isObject() ? json : printableStart(body));
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      if (isSuccess) {
        throw new IOException(
            "the response is invalid or truncated JSON: " + e.getOriginalMessage(), e);
      }
      return new Answer(status, printableStart(body));
    }
  }

  private static JsonNode printableStart(byte[] body) {
    String text =
        new String(body, 0, Math.min(body.length, MAX_ERROR_BYTES), StandardCharsets.UTF_8);
    return StringNode.valueOf(text.replaceAll("[^ -~]+", " ").strip());
  }

  private static String reason(@Nullable Throwable cause) {
    for (Throwable at = cause; at != null; at = at.getCause()) {
      if (at instanceof UnresolvedAddressException || at instanceof UnknownHostException) {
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
