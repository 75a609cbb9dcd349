package io.sentinelha.it.clients;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A mock of the chart's master service: an API server with labelled pods, and a forwarder. Like
 * kube-proxy, the forwarder follows a label with a delay and never moves an open connection.
 */
final class LabelService implements AutoCloseable {

  private static final long PROPAGATION_MILLIS = 500;
  private static final String LABEL = "sentinelha.io/master";
  private static final String VERSION = "resourceVersion";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path account;
  private final List<InetSocketAddress> pods;
  private final ObjectNode podList = JSON.createObjectNode();
  private final HttpsServer api;
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ScheduledExecutorService propagation = Executors.newSingleThreadScheduledExecutor();
  private volatile int target = -1;

  LabelService(Path account, List<InetSocketAddress> pods)
      throws IOException, GeneralSecurityException {
    this.account = account;
    this.pods = pods;
    for (int i = 0; i < pods.size(); i++) {
      ObjectNode pod = podList.withArrayProperty("items").addObject();
      pod.putObject("metadata").put("name", "redis-" + i);
      pod.putObject("status").put("podIP", pods.get(i).getHostString());
    }
    api = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    api.setHttpsConfigurator(new HttpsConfigurator(createAccount(account)));
    api.createContext("/api/v1/namespaces/test/pods", this::answer);
    api.start();
    threads.execute(this::accept);
  }

  private static SSLContext createAccount(Path account)
      throws IOException, GeneralSecurityException {
    Files.writeString(account.resolve("token"), "token");
    Files.writeString(account.resolve("namespace"), "test");
    TestAuthority certificate = TestAuthority.loopback(account, "ca"); // Writes ca.crt.
    return certificate.context(certificate);
  }

  /** The line for sentinel.conf. */
  String directive() {
    return "kubernetes-label-pods app=redis 127.0.0.1:%d \"%s\""
        .formatted(api.getAddress().getPort(), account);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    boolean isAccepted = !exchange.getRequestMethod().equals("PATCH") || patch(exchange);
    byte[] body = JSON.writeValueAsBytes(podList);
    exchange.sendResponseHeaders(isAccepted ? 200 : 409, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  /** Returns false if the pod has changed since the supervisor listed it. */
  @SuppressWarnings("FutureReturnValueIgnored") // An assignment cannot fail.
  private boolean patch(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    int index = Integer.parseInt(path.substring(path.lastIndexOf('-') + 1));
    JsonNode patch = JSON.readTree(exchange.getRequestBody()).path("metadata");
    ObjectNode metadata = (ObjectNode) podList.at("/items/" + index + "/metadata");
    int version = metadata.path(VERSION).asInt(0);
    if (patch.path(VERSION).asInt(0) != version) {
      return false;
    }
    metadata.setAll((ObjectNode) patch);
    metadata.put(VERSION, Integer.toString(version + 1));
    IntStream.range(0, pods.size())
        .filter(pod -> podList.at("/items/" + pod + "/metadata/labels").hasNonNull(LABEL))
        .findFirst()
        .ifPresent(pod ->
            propagation.schedule(() -> target = pod, PROPAGATION_MILLIS, TimeUnit.MILLISECONDS));
    return true;
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        threads.execute(() -> forward(client));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void forward(Socket client) {
    int pod = target;
    try (client;
        Socket server = new Socket()) {
      if (pod < 0) {
        return; // The service has no endpoint yet.
      }
      server.connect(pods.get(pod));
      threads.execute(() -> copy(client, server));
      copy(server, client);
    } catch (IOException refused) {
      // The client sees its connection close.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The other direction has ended.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    api.stop(0);
    threads.shutdownNow();
    propagation.shutdownNow();
  }
}
