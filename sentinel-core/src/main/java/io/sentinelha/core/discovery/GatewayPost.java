package io.sentinelha.core.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * A POST to a gRPC gateway. Its error responses end in an HTTP trailer, on which {@code
 * java.net.http.HttpClient} fails and drops the body, so this uses the JDK's older client.
 *
 * @param authorization the value of that header; empty for none
 */
record GatewayPost(URI address, String body, String authorization) {

  /** Blocks, and cannot be interrupted. The timeout applies to connecting and to each read. */
  JsonHttpClient.Answer send(SSLSocketFactory tls, Duration timeout) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
    if (connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    connection.setConnectTimeout((int) timeout.toMillis());
    connection.setReadTimeout((int) timeout.toMillis());
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty("Accept", "application/json");
    connection.setRequestProperty("Content-Type", "application/json");
    if (!authorization.isEmpty()) {
      connection.setRequestProperty("Authorization", authorization);
    }
    connection.setDoOutput(true);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(body.getBytes(UTF_8));
    }
    int status = connection.getResponseCode();
    try (InputStream in =
        status >= 400 ? connection.getErrorStream() : connection.getInputStream()) {
      byte[] content =
          in == null ? new byte[0] : in.readNBytes(BoundedBodySubscriber.MAX_BYTES + 1);
      if (content.length > BoundedBodySubscriber.MAX_BYTES) {
        connection.disconnect();
        throw new IOException("the answer is longer than 1 MiB");
      }
      return JsonHttpClient.parse(status, content);
    }
  }

  /** Omits the body and the header, which may be credentials. */
  @Override
  public String toString() {
    return "POST " + address;
  }
}
