package io.sentinelha.core.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * A client for etcd's v3 JSON gateway. It tries each endpoint, starting with the last one that
 * worked, so a request may be executed twice.
 */
final class EtcdClient {

  private final List<URI> endpoints;
  private final JsonHttpClient client;
  private volatile int last;

  EtcdClient(List<URI> endpoints, JsonHttpClient client) {
    this.endpoints = endpoints;
    this.client = client;
  }

  /** Posts to {@code /v3/path}; the exception lists the error of each endpoint. */
  JsonNode post(String path, ObjectNode body) throws IOException {
    List<String> reasons = new ArrayList<>();
    int first = last;
    for (int i = 0; i < endpoints.size(); i++) {
      int at = (first + i) % endpoints.size();
      try {
        JsonNode answer = post(endpoints.get(at), path, body);
        last = at;
        return answer;
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        reasons.add(endpoints.get(at) + ": " + e.getMessage());
      }
    }
    throw new IOException("etcd does not answer: " + String.join("; ", reasons));
  }

  private JsonNode post(URI endpoint, String path, ObjectNode body) throws IOException {
    JsonHttpClient.Answer answer =
        client.send(
            JsonHttpClient.to(endpoint.toString().replaceAll("/+$", "") + "/v3/" + path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build());
    if (answer.status() == 200) {
      return answer.json();
    }
    String message = answer.json().path("message").asText();
    if (answer.status() == 404 && message.isEmpty()) {
      throw new IOException(
          "it does not speak version 3 of the protocol at /v3/ (404): etcd 3.4 or later is needed");
    }
    throw new IOException(
        "it refuses (" + answer.status() + (message.isEmpty() ? ")" : "): " + message));
  }
}
