package io.sentinelha.core.config.directives;

import static io.sentinelha.core.config.directives.Directive.server;

import io.netty.handler.ssl.SslContextBuilder;
import io.sentinelha.core.config.Problem;
import io.sentinelha.resp.net.TlsFiles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The directives about TLS. */
public final class TlsDirectives {

  static final String PORT = "tls-port";
  static final String LINKS = "tls-replication";

  static final List<ServerDirective> ALL =
      List.of(
          server(PORT, "<port>", "0", "TLS port for commands; 0 for none")
              .to((draft, args) -> draft.tlsPort = args.port(0, "")),
          server(LINKS, "<yes|no>", "no", "TLS on links to nodes and peers")
              .to((draft, args) -> draft.tlsLinks = args.yesNo(0)),
          file("tls-cert-file", "our certificate, PEM"),
          file("tls-key-file", "its key"),
          password("tls-key-file-pass"),
          file("tls-client-cert-file", "certificate for links, if it is another one"),
          file("tls-client-key-file", "its key"),
          password("tls-client-key-file-pass"),
          file("tls-ca-cert-file", "who signs certificates of others, PEM"),
          file("tls-ca-cert-dir", "folder with such files"),
          clients(),
          protocols());

  private TlsDirectives() {}

  private static ServerDirective file(String name, String summary) {
    return server(name, "<path>", "", summary)
        .to(
            (draft, args) -> {
              String text = args.line(0, "");
              put(draft, name, text.isEmpty() ? "" : draft.directory.resolve(text).toString(), "");
            });
  }

  /** What holds anyway need not be remembered. */
  private static void put(ServerDraft draft, String name, String value, String standard) {
    if (value.equals(standard)) {
      draft.tls.remove(name);
    } else {
      draft.tls.put(name, value);
    }
  }

  private static ServerDirective password(String name) {
    return server(name, "<password>", "", "password of the key")
        .hidden()
        .to((draft, args) -> put(draft, name, args.value(0), ""));
  }

  private static ServerDirective clients() {
    String name = "tls-auth-clients";
    List<String> words = List.of("yes", "no", "optional");
    return server(name, "<yes|no|optional>", "yes", "whether clients need a certificate")
        .to(
            (draft, args) ->
                put(draft, name, args.choice(0, Arguments.choices(words, word -> word)), "yes"));
  }

  private static ServerDirective protocols() {
    String name = "tls-protocols";
    return server(name, "\"TLSv1.2 TLSv1.3\"", "", "versions that are spoken; empty for both")
        .to((draft, args) -> put(draft, name, args.line(0, ""), ""));
  }

  /** Why there can be no TLS where it is wanted: the directive that wants it, and the reason. */
  public static Optional<Problem> objection(Interpretation result) {
    TlsFiles files = new TlsFiles(result.server.tls);
    String asking = result.server.tlsPort != 0 ? PORT : LINKS;
    try {
      if (result.server.metricsTls && result.server.tlsPort == 0) {
        asking = "metrics-tls";
        throw new IllegalArgumentException("it uses the certificates of tls-port: set that, too");
      }
      if (result.server.tlsPort != 0) {
        files.server();
      }
      if (result.server.tlsLinks) {
        asking = LINKS;
        SslContextBuilder builder = SslContextBuilder.forClient();
        files.toClient(builder);
        builder.build();
      }
      return Optional.empty();
    } catch (IllegalArgumentException | IOException e) {
      return Optional.of(result.problem(asking, "cannot be had: " + e.getMessage()));
    }
  }
}
