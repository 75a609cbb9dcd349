package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.Discovery.EtcdLogin;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client for etcd's v3 JSON gateway. It tries each endpoint, starting with the last one that
 * worked, so a request may be executed twice. It logs in whenever etcd asks for a new token.
 */
final class EtcdClient {

  private final List<URI> endpoints;
  private final JsonHttpClient client;
  private final Optional<EtcdLogin> login;
  private volatile String token = "";
  private volatile int last;

  EtcdClient(List<URI> endpoints, JsonHttpClient client, Optional<EtcdLogin> login) {
    this.endpoints = endpoints;
    this.client = client;
    this.login = login;
  }

  /** Posts to {@code /v3/path}; the exception lists the error of each endpoint. */
  JsonNode post(String path, ObjectNode body) throws IOException {
    List<String> reasons = new ArrayList<>();
    boolean isRefused = false;
    int first = last;
    for (int i = 0; i < endpoints.size(); i++) {
      int at = (first + i) % endpoints.size();
      try {
        JsonNode answer = postWithLogin(endpoints.get(at), path, body);
        last = at;
        return answer;
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        isRefused |= e instanceof EtcdException;
        reasons.add(endpoints.get(at) + ": " + e.getMessage());
      }
    }
    throw new IOException(
        (isRefused ? "etcd refuses the request: " : "etcd does not answer: ")
            + String.join("; ", reasons));
  }

  private JsonNode postWithLogin(URI endpoint, String path, ObjectNode body) throws IOException {
    try {
      return send(endpoint, path, body, token);
    } catch (EtcdException e) {
      if (login.isEmpty() || !e.needsLogin()) {
        throw e;
      }
      token = ""; // If authentication has been disabled, the next request must have no token.
      ObjectNode credentials =
          JsonNodeFactory.instance
              .objectNode()
              .put("name", login.get().user())
              .put("password", login.get().password().text());
      String fresh =
          send(endpoint, "auth/authenticate", credentials, "").path("token").asString("");
      if (!fresh.matches("[!-~]+")) {
        throw new IOException("the response to the login has no valid token", e);
      }
      token = fresh;
      return send(endpoint, path, body, fresh);
    }
  }

  private JsonNode send(URI endpoint, String path, ObjectNode body, String authorization)
      throws IOException {
    URI address = URI.create(endpoint.toString().replaceAll("/+$", "") + "/v3/" + path);
    JsonHttpClient.Answer answer =
        client.send(new GatewayPost(address, body.toString(), authorization));
    // A streaming call, such as lease/keepalive, may report an error with status 200.
    if (answer.status() != 200 || answer.json().has("error")) {
      throw new EtcdException(answer);
    }
    return answer.json();
  }
}
