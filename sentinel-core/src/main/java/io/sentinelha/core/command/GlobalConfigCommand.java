package io.sentinelha.core.command;

import io.sentinelha.core.engine.DurableState.Identity;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** SENTINEL CONFIG GET and SET: the settings that are not specific to one master. */
record GlobalConfigCommand(
    Supplier<SupervisorView> view,
    ManagementCommands management,
    ProcessAccess host,
    Supplier<Optional<Membership>> membership) {

  private static final String USAGE =
      "ERR Only SENTINEL CONFIG GET <option> / SET <option> <value> are supported.";
  private static final List<String> LOG_LEVELS =
      List.of("debug", "verbose", "notice", "warning", "nothing");
  private static final String HIDDEN = "******";

  void handle(CommandCall call) {
    Args request = call.args();
    ReplyBuffer reply = call.reply();
    if (request.is(2, "get") && request.count() >= 4) {
      get(request, reply);
    } else if (request.is(2, "set") && request.count() >= 5) {
      set(call);
    } else {
      reply.error(USAGE);
    }
  }

  private void get(Args request, ReplyBuffer reply) {
    Map<String, String> values = values();
    Set<String> wanted = new LinkedHashSet<>();
    for (int i = 3; i < request.count(); i++) {
      Glob pattern = Glob.ignoringCase(request.value(i));
      values.keySet().stream()
          .filter(name -> pattern.matches(Bytes.utf8(name)))
          .forEach(wanted::add);
    }
    reply.map(wanted.size());
    wanted.forEach(name -> reply.bulk(name).bulk(ByteText.toBytes(values.getOrDefault(name, ""))));
  }

  private Map<String, String> values() {
    Identity me = view.get().identity();
    Map<String, String> values = new LinkedHashMap<>();
    values.put("resolve-hostnames", yesNo(me.resolvesNames()));
    values.put("announce-hostnames", yesNo(me.announcesNames()));
    values.put("announce-ip", me.announceIp());
    values.put("announce-port", Integer.toString(me.announcePort()));
    values.put("sentinel-user", me.peerAuth().user().orElse(""));
    // Unlike Redis Sentinel, never reveal the password.
    values.put("sentinel-pass", me.peerAuth().password().map(p -> HIDDEN).orElse(""));
    values.put("loglevel", host.logLevel());
    membership.get().ifPresent(cluster -> values.putAll(cluster.options()));
    return values;
  }

  private void set(CommandCall call) {
    Args request = call.args();
    Map<String, String> options = new LinkedHashMap<>();
    for (int i = 3; i < request.count(); i += 2) {
      String name = request.text(i);
      if (i + 1 == request.count()) {
        throw CommandError.of("ERR Missing argument '" + TextValidator.truncate(name) + "' value");
      }
      String value = ByteText.of(request.bytes(i + 1));
      if (options.put(name.toLowerCase(Locale.ROOT), value) != null) {
        throw CommandError.of("ERR Duplicate argument '" + name + "' to SENTINEL CONFIG SET");
      }
    }
    // All are checked before any takes effect.
    options.forEach(this::check);
    Function<String, Optional<String>> given = name -> Optional.ofNullable(options.get(name));
    given.apply("loglevel").ifPresent(host::setLogLevel);
    setCluster(options);
    management.submit(
        call,
        id ->
            new Event.ChangeIdentity(
                id,
                given.apply("announce-ip").map(ip -> IpLiteral.canonical(ip).orElse(ip)),
                given.apply("announce-port").map(Integer::valueOf),
                given.apply("sentinel-user"),
                given.apply("sentinel-pass"),
                given.apply("resolve-hostnames").map(GlobalConfigCommand::isYes),
                given.apply("announce-hostnames").map(GlobalConfigCommand::isYes)));
  }

  private void setCluster(Map<String, String> options) {
    Map<String, String> chosen = new LinkedHashMap<>(options);
    chosen.keySet().removeIf(name -> !Membership.isOption(name));
    if (!chosen.isEmpty()) {
      chosen.forEach(host::setDirective);
      membership.get().ifPresent(cluster -> cluster.changeOptions(chosen));
    }
  }

  private void check(String name, String value) {
    if (Membership.isOption(name)) {
      if (membership.get().isEmpty()) {
        throw CommandError.of(ClusterCommands.NONE);
      }
      Optional<String> error = Membership.validateOption(name, value);
      if (error.isPresent()) {
        throw CommandError.of("ERR " + TextValidator.printable(error.get()));
      }
      return;
    }
    boolean valid =
        switch (name) {
          case "announce-ip" -> value.isEmpty() || HostName.canonical(value).isPresent();
          case "announce-port" -> isPort(value);
          case "sentinel-user", "sentinel-pass" -> isClean(value);
          case "resolve-hostnames", "announce-hostnames" -> isYesOrNo(value);
          case "loglevel" -> LOG_LEVELS.contains(value.toLowerCase(Locale.ROOT));
          default ->
              throw CommandError.of(
                  "ERR Invalid argument '"
                      + TextValidator.truncate(name)
                      + "' to SENTINEL CONFIG SET");
        };
    if (!valid) {
      throw CommandError.of(
          "ERR Invalid value '%s' to SENTINEL CONFIG SET '%s'"
              .formatted(TextValidator.truncate(value), name));
    }
  }

  private static String yesNo(boolean yes) {
    return yes ? "yes" : "no";
  }

  private static boolean isYes(String value) {
    return value.equalsIgnoreCase("yes");
  }

  private static boolean isYesOrNo(String value) {
    return isYes(value) || value.equalsIgnoreCase("no");
  }

  private static boolean isPort(String value) {
    return value.matches("0|[1-9]\\d{0,4}") && Integer.parseInt(value) <= 65535;
  }

  private static boolean isClean(String value) {
    return !TextValidator.hasControl(value)
        && !TextValidator.isLonger(value, TextValidator.MAX_VALUE_BYTES);
  }
}
