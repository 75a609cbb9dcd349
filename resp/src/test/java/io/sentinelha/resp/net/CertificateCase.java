package io.sentinelha.resp.net;

import static io.sentinelha.testkit.TestExtension.AUTHORITY;
import static io.sentinelha.testkit.TestExtension.CLIENTS_ONLY;
import static io.sentinelha.testkit.TestExtension.ENCRYPTS_KEYS_ONLY;
import static io.sentinelha.testkit.TestExtension.LAST_AUTHORITY;
import static io.sentinelha.testkit.TestExtension.SERVERS_ONLY;
import static io.sentinelha.testkit.TestExtension.SIGNS_CERTIFICATES_ONLY;
import static io.sentinelha.testkit.TestExtension.SIGNS_DATA_ONLY;
import static io.sentinelha.testkit.TestExtension.TEST_DOMAIN_ONLY;
import static io.sentinelha.testkit.TestExtension.UNKNOWN_AND_CRITICAL;
import static io.sentinelha.testkit.TestKey.ED25519;
import static io.sentinelha.testkit.TestKey.ED448;
import static io.sentinelha.testkit.TestKey.P256;
import static io.sentinelha.testkit.TestKey.P384;
import static io.sentinelha.testkit.TestKey.P521;
import static io.sentinelha.testkit.TestKey.RSA;
import static io.sentinelha.testkit.TestKey.RSA_PSS;
import static io.sentinelha.testkit.TestKey.RSA_SIGNING_MD5;
import static io.sentinelha.testkit.TestKey.RSA_SIGNING_PSS;
import static io.sentinelha.testkit.TestKey.RSA_SIGNING_SHA3;

import io.sentinelha.testkit.TestAuthority;
import io.sentinelha.testkit.TestAuthority.Request;
import io.sentinelha.testkit.TestKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A chain that one side presents and the other verifies, with the right verdict. Its certificates
 * are "root", "upper", "lower" and "leaf". There are also "stale", an expired predecessor of
 * "lower", and "unrelated".
 */
final class CertificateCase {

  /** The directives of both sides. The verifier's own certificate is always an ordinary one. */
  record Sides(Map<String, String> holder, Map<String, String> verifier) {}

  /** A Java client withholds a certificate if the server does not list one of its issuers. */
  private static final String NO_PATH =
      "valid certification path|Empty client certificate chain|DID_NOT_RETURN_A_CERTIFICATE";

  /** In TLS 1.2, redis-server does not present such a certificate if its key is EC. */
  private static final String MAY_NOT_SIGN = "(?i)key_?usage|handshake_failure";

  private final String name;
  private final Map<String, Request> requests = new HashMap<>();
  private String sent = "leaf lower upper";
  private String holderAuthorities = "";
  private String trusted = "root";
  private Optional<String> serverRefusal = Optional.empty();
  private Optional<String> clientRefusal = Optional.empty();
  private boolean redisDiffersOnServer;
  private boolean redisDiffersOnClient;
  private boolean includesRedis = true;

  private CertificateCase(String name) {
    this.name = name;
    List.of("root", "upper", "lower").forEach(ca -> requests.put(ca, Request.of(ca)));
    requests.put("leaf", Request.of("leaf", "DNS:db.example").with());
  }

  static List<CertificateCase> all() {
    List<CertificateCase> all = new ArrayList<>();
    for (TestKey key : List.of(RSA, RSA_PSS, P384, P521, ED25519, ED448)) {
      all.add(key(key, "root"));
      all.add(key(key, "lower"));
      // Not every build of OpenSSL signs a handshake with Ed448.
      all.add(key == ED448 ? key(key, "leaf").withoutRedis() : key(key, "leaf"));
    }
    all.add(key(P256, "leaf"));
    all.add(key(RSA_SIGNING_PSS, "lower"));
    all.add(key(RSA_SIGNING_SHA3, "root"));
    // Whether redis-server presents these depends on its OpenSSL and on the peer's first message.
    all.add(key(RSA_SIGNING_SHA3, "lower").withoutRedis());
    all.add(key(RSA_SIGNING_MD5, "lower").refused("MD5").withoutRedis());
    all.addAll(chains());
    all.addAll(dates());
    all.addAll(usages());
    return all;
  }

  private static CertificateCase key(TestKey key, String position) {
    return of(key + " at " + position).change(position, request -> request.withKey(key));
  }

  private static List<CertificateCase> chains() {
    return List.of(
        of("a missing intermediate").sends("leaf lower").refused(NO_PATH),
        of("another root").trusts("unrelated").refused(NO_PATH),
        of("intermediates among the verifier's CAs").sends("leaf").trusts("root upper lower"),
        of("intermediates among the holder's CAs").sends("leaf").holds("upper lower root"),
        of("the root is sent").sends("leaf lower upper root"),
        of("misordered intermediates").sends("leaf upper lower"),
        of("the root before the intermediates").sends("leaf root upper lower"),
        of("a repeated intermediate").sends("leaf lower lower upper"),
        of("an unrelated certificate").sends("leaf lower unrelated upper"),
        of("an expired predecessor").sends("leaf stale lower upper"),
        of("only an intermediate is trusted").trusts("lower").unlikeRedis());
  }

  private static List<CertificateCase> dates() {
    Instant future = Instant.parse("2999-01-01T00:00:00Z");
    return List.of(
        of("an expired leaf").change("leaf", CertificateCase::expired).refused("validity"),
        of("a future leaf")
            .change("leaf", r -> r.validBetween(future, r.end()))
            .refused("validity"),
        of("an expired intermediate").change("lower", CertificateCase::expired).refused("validity"),
        of("an expired root").change("root", CertificateCase::expired).unlikeRedis());
  }

  private static List<CertificateCase> usages() {
    return List.of(
        of("a leaf for servers")
            .change("leaf", r -> r.with(SERVERS_ONLY))
            .refusedAsClient("Extended key usage"),
        of("a leaf for clients")
            .change("leaf", r -> r.with(CLIENTS_ONLY))
            .refusedAsServer("Extended key usage"),
        of("a leaf that signs only certificates")
            .change("leaf", r -> r.with(SIGNS_CERTIFICATES_ONLY))
            .refused(MAY_NOT_SIGN),
        of("an RSA leaf that only encrypts")
            .change("leaf", r -> r.withKey(RSA).with(ENCRYPTS_KEYS_ONLY))
            .refused(MAY_NOT_SIGN)
            .unlikeRedisAsServer(),
        of("an unknown critical extension")
            .change("leaf", r -> r.with(UNKNOWN_AND_CRITICAL))
            .refused("critical"),
        of("an intermediate that is no CA").change("lower", r -> r.with()).refused("not a CA"),
        of("an intermediate that signs only data")
            .change("lower", r -> r.with(AUTHORITY, SIGNS_DATA_ONLY))
            .refused("keyCertSign"),
        of("a path that is too long")
            .change("upper", r -> r.with(LAST_AUTHORITY))
            .refused("pathLenConstraint"),
        of("a name outside the constraints")
            .change("lower", r -> r.with(AUTHORITY, TEST_DOMAIN_ONLY))
            .refused("name constraints"));
  }

  private static Request expired(Request request) {
    return request.validBetween(request.begin(), request.begin().plusSeconds(1));
  }

  static CertificateCase of(String name) {
    return new CertificateCase(name);
  }

  CertificateCase change(String certificate, UnaryOperator<Request> change) {
    requests.computeIfPresent(certificate, (key, request) -> change.apply(request));
    return this;
  }

  private CertificateCase sends(String certificates) {
    sent = certificates;
    return this;
  }

  private CertificateCase holds(String authorities) {
    holderAuthorities = authorities;
    return this;
  }

  private CertificateCase trusts(String authorities) {
    trusted = authorities;
    return this;
  }

  private CertificateCase refused(String cause) {
    return refusedAsServer(cause).refusedAsClient(cause);
  }

  private CertificateCase refusedAsServer(String cause) {
    serverRefusal = Optional.of(cause);
    return this;
  }

  private CertificateCase refusedAsClient(String cause) {
    clientRefusal = Optional.of(cause);
    return this;
  }

  private CertificateCase unlikeRedis() {
    redisDiffersOnClient = true;
    return unlikeRedisAsServer();
  }

  private CertificateCase unlikeRedisAsServer() {
    redisDiffersOnServer = true;
    return this;
  }

  private CertificateCase withoutRedis() {
    includesRedis = false;
    return this;
  }

  boolean includesRedis() {
    return includesRedis;
  }

  /** Whether the leaf's key takes part in the case, which makes the version of TLS matter. */
  boolean concernsHandshake() {
    return name.endsWith("at leaf") || request("leaf").extensions().contains(ENCRYPTS_KEYS_ONLY);
  }

  /** A pattern that the refusal must contain; empty if the chain must be accepted. */
  Optional<String> refusal(boolean isServer) {
    return isServer ? serverRefusal : clientRefusal;
  }

  /** Whether redis-server comes to the opposite verdict. */
  boolean redisDiffers(boolean isServer) {
    return isServer ? redisDiffersOnServer : redisDiffersOnClient;
  }

  /** Whether BoringSSL can verify the signature that the leaf makes in a handshake. */
  boolean hasCommonKey() {
    return List.of(RSA, P256, P384).contains(request("leaf").key());
  }

  private Request request(String certificate) {
    return requests.getOrDefault(certificate, Request.of(certificate));
  }

  Sides write(Path directory) throws IOException, GeneralSecurityException {
    TestAuthority upper = TestAuthority.root(directory, request("root")).issue(request("upper"));
    Files.move(
        upper.issue(expired(Request.of("lower"))).certificateFile(),
        directory.resolve("stale.crt"));
    upper.issue(request("lower")).issue(request("leaf"));
    TestAuthority.root(directory, "unrelated");
    TestAuthority.root(directory, "ordinary").issue(Request.of("verifier").with());
    return new Sides(
        directives(directory, "leaf", sent, "ordinary " + holderAuthorities),
        directives(directory, "verifier", "verifier", trusted));
  }

  private static Map<String, String> directives(
      Path directory, String owner, String chain, String authorities) throws IOException {
    return Map.of(
        "tls-key-file", directory.resolve(owner + ".key").toString(),
        "tls-cert-file", join(directory.resolve(owner + "-chain.pem"), chain),
        "tls-ca-cert-file", join(directory.resolve(owner + "-ca.pem"), authorities));
  }

  private static String join(Path file, String certificates) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String certificate : certificates.strip().split(" ", -1)) {
      all.append(Files.readString(file.resolveSibling(certificate + ".crt")));
    }
    return Files.writeString(file, all).toString();
  }

  @Override
  public String toString() {
    return name;
  }
}
