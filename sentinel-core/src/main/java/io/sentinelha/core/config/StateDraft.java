package io.sentinelha.core.config;

import io.sentinelha.core.cluster.Secret;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.hello.HelloAuth;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.InvalidValueException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts between the global {@code sentinel} directives and a supervisor's durable state. */
final class StateDraft extends ConfigDraft {

  private static final int ID_LENGTH = 40;

  /** Every subscriber sees MACs, and can test guesses against them. */
  private static final int MIN_SECRET_LENGTH = 16;

  Optional<String> myId = Optional.empty();
  Epoch currentEpoch = Epoch.ZERO;
  String announceIp = "";
  int announcePort;
  Credentials peerLogin = Credentials.NONE;
  boolean denyScriptsReconfig = true;
  boolean verifiesHostnames;
  boolean resolvesNames;
  boolean announcesNames;
  String zone = "";
  List<Secret> helloSecrets = List.of();
  Optional<Boolean> requiresHelloAuth = Optional.empty();
  final Map<String, String> addresses = new LinkedHashMap<>();
  final Map<String, MasterDraft> masters = new LinkedHashMap<>();

  /**
   * Masters with an invalid {@code monitor} line. Their other lines are still validated, so that
   * all errors are reported at once.
   */
  final Map<String, MasterDraft> unusable = new HashMap<>();

  @Override
  void set(Directive directive, DirectiveArguments args) throws InvalidValueException {
    switch (directive.name()) {
      case "myid" -> myId = Optional.of(id(args.text(0)));
      case "current-epoch" -> currentEpoch = currentEpoch.max(args.epoch(0));
      case "announce-ip" -> announceIp = args.text(0).isEmpty() ? "" : args.host(0, "");
      case "announce-port" -> announcePort = args.port(0, "");
      case "sentinel-user" -> peerLogin = peerLogin.withUser(args.value(0));
      case "sentinel-pass" -> peerLogin = peerLogin.withPassword(args.value(0));
      case "deny-scripts-reconfig" -> denyScriptsReconfig = args.yesNo(0);
      case "resolve-hostnames" -> resolvesNames = args.yesNo(0);
      case "announce-hostnames" -> announcesNames = args.yesNo(0);
      case "tls-verify-hostnames" -> verifiesHostnames = args.yesNo(0);
      case "hello-secret" -> helloSecrets = secrets(args);
      case "hello-auth" ->
          requiresHelloAuth =
              Optional.of(args.choice(0, List.of("optional", "required")).equals("required"));
      case "zone" -> zone = parse(args.text(0), ZoneSettings::checkZone);
      case "known-address" -> addAddress(args.text(0), args.text(1));
      case "state-config-file" ->
          throw new InvalidValueException("is not supported yet: remove the line", args.text(0));
      default -> throw unhandled(directive);
    }
  }

  /** The inverse of {@link #set}: the arguments of each line that expresses the state. */
  static List<List<String>> render(Directive directive, DurableState state) {
    DurableState.Identity identity = state.identity();
    return switch (directive.name()) {
      case "myid" -> List.of(List.of(state.myId()));
      case "current-epoch" -> line(state.currentEpoch());
      case "announce-ip" -> line(identity.announceIp());
      case "announce-port" -> line(identity.announcePort());
      case "sentinel-user" -> line(identity.peerAuth().user().orElse(""));
      case "sentinel-pass" -> line(identity.peerAuth().password().orElse(""));
      case "resolve-hostnames" -> line(identity.resolvesNames() ? "yes" : "no");
      case "announce-hostnames" -> line(identity.announcesNames() ? "yes" : "no");
      case "zone" -> line(identity.zone());
      case "known-address" -> lines(state.addresses());
      case "deny-scripts-reconfig",
          "tls-verify-hostnames",
          "hello-secret",
          "hello-auth",
          "state-config-file" ->
          List.of();
      default -> throw unhandled(directive);
    };
  }

  @Override
  void clear(Directive directive) {
    addresses.clear(); // known-address is the only global directive with several lines.
  }

  private void addAddress(String host, String address) throws InvalidValueException {
    if (!HostName.isName(host) || IpLiteral.canonical(address).isEmpty()) {
      throw new InvalidValueException(
          "must have a host name and its address", host + " " + address);
    }
    addresses.put(host, address);
  }

  private static List<Secret> secrets(DirectiveArguments args) throws InvalidValueException {
    List<Secret> secrets = new ArrayList<>();
    for (String text : args.values()) {
      if (text.length() < MIN_SECRET_LENGTH) {
        throw new InvalidValueException(
            "must have at least " + MIN_SECRET_LENGTH + " characters: use 'openssl rand -hex 32'");
      }
      secrets.add(new Secret(text));
    }
    return secrets;
  }

  HelloAuth helloAuth() {
    return new HelloAuth(helloSecrets, !helloSecrets.isEmpty() && requiresHelloAuth.orElse(true));
  }

  private static String id(String id) throws InvalidValueException {
    if (!TextValidator.isId(id)) {
      throw new InvalidValueException(
          "must not be empty or contain spaces, commas or control characters", id);
    }
    if (ConfigTokens.toBytes(id).length() != ID_LENGTH) {
      throw new InvalidValueException("must have " + ID_LENGTH + " characters", id);
    }
    return id;
  }

  DurableState build(String id) {
    List<DurableState.Primary> all =
        masters.values().stream().map(master -> master.build(id)).toList();
    DurableState.Identity identity =
        new DurableState.Identity(
            announceIp, announcePort, peerLogin, resolvesNames, announcesNames, zone);
    return StateNormalizer.withImplied(id, currentEpoch, identity, all, addresses);
  }
}
