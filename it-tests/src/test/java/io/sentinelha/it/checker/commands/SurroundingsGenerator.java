package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.GroupCertificates.Successor;
import io.sentinelha.it.checker.commands.GroupShape.LoginStyle;
import io.sentinelha.it.checker.commands.GroupShape.Peculiarity;
import io.sentinelha.it.checker.commands.GroupShape.PersistenceStyle;
import io.sentinelha.it.checker.commands.LoginCommands.ChangePassword;
import io.sentinelha.it.checker.commands.SettingCommands.SetServer;
import io.sentinelha.it.checker.commands.Surroundings.Guarantee;
import io.sentinelha.it.checker.commands.Surroundings.ProxyStyle;
import io.sentinelha.it.checker.commands.Surroundings.TlsStyle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** Draws TLS, a proxy and a lossless level, and for each a command that could break it. */
record SurroundingsGenerator(SplittableRandom random) {

  GroupShape surround(GroupShape plain) {
    TlsStyle tls =
        percent(30)
            ? pick(List.of(TlsStyle.SERVER_ONLY, TlsStyle.MUTUAL, TlsStyle.MUTUAL))
            : TlsStyle.NONE;
    Guarantee guarantee = drawGuarantee(plain);
    boolean isLossless = guarantee != Guarantee.NONE;
    ProxyStyle proxy = ProxyStyle.NONE;
    if (isLossless && !plain.isBundled()) {
      proxy = ProxyStyle.WAITING;
    } else if (percent(20)) {
      proxy = isLossless || percent(50) ? ProxyStyle.PLAIN : ProxyStyle.WAITING;
    }
    return new GroupShape(
        isLossless ? Collections.nCopies(3, plain.servers().get(0)) : plain.servers(),
        plain.supervisors(),
        plain.logins(),
        isLossless ? PersistenceStyle.APPEND_ONLY : plain.persistence(),
        plain.peculiarity(),
        plain.hasBackupReplica() && !isLossless,
        plain.hasSecondMaster(),
        new Surroundings(tls, proxy, guarantee));
  }

  /**
   * At each start of a lossless group, the supervisors rewrite the files, and may choose any node.
   */
  private Guarantee drawGuarantee(GroupShape plain) {
    if (plain.peculiarity().conflictsWithRewrite()
        || plain.peculiarity() == Peculiarity.REPLICA_WITHOUT_FLUSHALL
        || !percent(plain.isBundled() ? 85 : 25)) {
      return Guarantee.NONE;
    }
    return plain.isBundled() && percent(40) ? Guarantee.LINEARIZABLE : Guarantee.LOSSLESS;
  }

  /** These steps come first, while the passwords are the initial ones. */
  List<OperatorCommand> drawSteps(GroupShape shape) {
    List<OperatorCommand> steps = new ArrayList<>();
    if (shape.logins() != LoginStyle.OPEN && percent(12)) {
      steps.add(pick(List.of(MonitorWithFile.values())));
    }
    if (percent(4)) {
      steps.add(harmful("restore", OperatorFiles.ZEROS + " --replace --yes", "neither an RDB"));
    }
    if (shape.surroundings().hasTls()) {
      steps.add(drawTlsSetting(shape));
    }
    if (shape.surroundings().hasProxy() && shape.logins().hasNamedUsers()) {
      steps.addAll(percent(35) ? newProxyPassword(shape) : List.of(drawProxyLockOut(shape)));
    }
    if (shape.surroundings().isLossless()) {
      steps.add(drawWeakerSetting(shape));
    }
    return steps;
  }

  private SetServer drawTlsSetting(GroupShape shape) {
    if (shape.isBundled() && percent(30)) {
      return SetServer.doubtful("tls-expected-peer-name", "mistyped.invalid");
    }
    Successor next =
        pick(
            percent(50)
                ? List.of(Successor.RENEWED, Successor.FOR_SERVERS_ONLY)
                : List.of(Successor.values()));
    boolean works =
        next == Successor.RENEWED
            || (next == Successor.FOR_SERVERS_ONLY
                && shape.surroundings().tls() != TlsStyle.MUTUAL);
    return new SetServer("tls-cert-file", next.file(), next.file(), !works);
  }

  private static List<OperatorCommand> newProxyPassword(GroupShape shape) {
    List<OperatorCommand> runs = new ArrayList<>();
    for (boolean finishes : List.of(false, true)) {
      shape
          .masters()
          .forEach(
              master -> runs.add(new ChangePassword(master, GroupShape.PROXY, finishes, false)));
    }
    return runs;
  }

  private HarmfulCommand drawProxyLockOut(GroupShape shape) {
    if (percent(15)) {
      return harmful("remove-user", "proxy --yes", "the proxy");
    }
    List<String> rules = new ArrayList<>(List.of("off", "-info", "resetpass >another"));
    if (shape.surroundings().proxy() == ProxyStyle.WAITING) {
      rules.addAll(List.of("resetchannels", "-wait", "-@pubsub"));
    }
    return harmful("set-user", "proxy " + pick(rules) + " --yes", "the proxy");
  }

  private HarmfulCommand drawWeakerSetting(GroupShape shape) {
    if (shape.isBundled() && percent(70)) {
      String setting = percent(70) ? "sync-requires-term no" : "sync-replicas 0";
      return harmful("set-server", setting + " --yes", "write-safety");
    }
    return harmful(
        "set-server",
        pick(List.of("appendonly no", "appendfsync everysec", "no-appendfsync-on-rewrite yes")),
        "--yes");
  }

  private static HarmfulCommand harmful(String command, String arguments, String reason) {
    return new HarmfulCommand(command + " " + GroupShape.MASTER + " " + arguments, reason);
  }

  private boolean percent(int share) {
    return random.nextInt(100) < share;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
