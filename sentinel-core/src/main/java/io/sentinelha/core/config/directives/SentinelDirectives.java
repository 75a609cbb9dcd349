package io.sentinelha.core.config.directives;

import static io.sentinelha.core.config.directives.StateDirective.always;
import static io.sentinelha.core.config.directives.StateDirective.optional;

import io.sentinelha.core.config.BadValue;
import io.sentinelha.core.config.directives.StateDirective.Shape;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.TextRule;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.resp.lines.Words;
import java.util.List;
import java.util.Optional;

/** The {@code sentinel} directives that are about no primary. */
public final class SentinelDirectives {

  /** A supervisor's id. Redis checks the length alone. */
  static final int ID_LENGTH = 40;

  public static final List<StateDirective<StateDraft, DurableState>> ALL =
      List.of(
          always(
              Directive.sentinel("myid", "<40 characters>", "", "who this supervisor is"),
              (draft, args) -> draft.myId = Optional.of(id(args)),
              state -> one(state.myId())),
          always(
              Directive.sentinel("current-epoch", "<n>", "0", "the highest epoch seen"),
              (draft, args) -> draft.currentEpoch = draft.currentEpoch.max(args.epoch(0)),
              state -> one(state.currentEpoch().toString())),
          optional(
              Directive.sentinel("announce-ip", "<ip>", "", "address told to peers"),
              (draft, args) -> draft.announceIp = announced(args),
              state -> ifAny(state.identity().announceIp())),
          optional(
              Directive.sentinel(
                  "announce-port", "<port>", "0", "port told to peers; 0 for the listening one"),
              (draft, args) -> draft.announcePort = args.port(0, ""),
              state -> one(Integer.toString(state.identity().announcePort()))),
          optional(
              Directive.sentinel("sentinel-user", "<user>", "", "user of links to peers"),
              (draft, args) -> draft.peerLogin = draft.peerLogin.withUser(args.value(0)),
              state -> ifAny(state.identity().peerAuth().user().orElse(""))),
          optional(
              Directive.sentinel("sentinel-pass", "<password>", "", "password of links to peers")
                  .hidden(),
              (draft, args) -> draft.peerLogin = draft.peerLogin.withPassword(args.value(0)),
              state -> ifAny(state.identity().peerAuth().password().orElse(""))),
          kept(
              Directive.sentinel(
                  "deny-scripts-reconfig", "<yes|no>", "yes", "scripts cannot be set at run time"),
              (draft, args) -> draft.denyScriptsReconfig = args.yesNo(0)),
          optional(
              Directive.sentinel(
                  "resolve-hostnames", "<yes|no>", "no", "take host names in place of addresses"),
              (draft, args) -> draft.resolvesNames = args.yesNo(0),
              state -> yesNo(state.identity().resolvesNames())),
          optional(
              Directive.sentinel(
                  "announce-hostnames",
                  "<yes|no>",
                  "no",
                  "tell others host names in place of addresses"),
              (draft, args) -> draft.announcesNames = args.yesNo(0),
              state -> yesNo(state.identity().announcesNames())),
          optional(
              Directive.sentinel("zone", "<zone>", "", "the zone in which this supervisor runs")
                  .own(),
              (draft, args) -> draft.zone = zone(args),
              state -> ifAny(state.identity().zone())),
          new StateDirective<>(
              Directive.sentinel(
                      "known-address", "<host name> <ip>", "", "where a host name led last")
                  .own(),
              2,
              2,
              Shape.MANY,
              SentinelDirectives::remember,
              state ->
                  state.addresses().entrySet().stream()
                      .map(entry -> List.of(entry.getKey(), entry.getValue()))
                      .toList(),
              draft -> draft.addresses.clear()),
          kept(
              Directive.sentinel(
                      "state-config-file", "<path>", "", "another file for what must be remembered")
                  .refused(),
              SentinelDirectives::refuse));

  private SentinelDirectives() {}

  static List<List<String>> one(String... arguments) {
    return List.of(List.of(arguments));
  }

  private static List<List<String>> yesNo(boolean yes) {
    return one(yes ? "yes" : "no");
  }

  private static void remember(StateDraft draft, Arguments args) throws BadValue {
    String address = args.text(1);
    if (!HostName.isName(args.text(0)) || IpLiteral.canonical(address).isEmpty()) {
      throw new BadValue("must have a host name and its address", args.text(0) + " " + address);
    }
    draft.addresses.put(args.text(0), address);
  }

  /** One line, or none for an empty text. */
  static List<List<String>> ifAny(String text) {
    return text.isEmpty() ? List.of() : one(text);
  }

  private static StateDirective<StateDraft, DurableState> kept(
      Directive info, StateDirective.Effect<StateDraft> effect) {
    return new StateDirective<>(info, 1, 1, Shape.NEVER, effect, state -> List.of(), draft -> {});
  }

  /** Redis takes any text; what is no address and no name would be understood by no peer. */
  private static String announced(Arguments args) throws BadValue {
    return args.text(0).isEmpty() ? "" : args.host(0, "");
  }

  private static String zone(Arguments args) throws BadValue {
    try {
      return ZoneSettings.checkZone(args.text(0));
    } catch (IllegalArgumentException e) {
      throw new BadValue(String.valueOf(e.getMessage()), args.text(0));
    }
  }

  private static String id(Arguments args) throws BadValue {
    String id = args.text(0);
    if (!TextRule.isId(id)) {
      throw new BadValue("must be characters without blanks, commas and controls", id);
    }
    if (Words.toBytes(id).length() != ID_LENGTH) {
      throw new BadValue("must have " + ID_LENGTH + " characters", id);
    }
    return id;
  }

  private static void refuse(StateDraft draft, Arguments args) throws BadValue {
    throw new BadValue("is not supported yet: remove the line", args.text(0));
  }
}
