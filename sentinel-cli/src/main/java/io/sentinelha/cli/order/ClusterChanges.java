package io.sentinelha.cli.order;

import io.sentinelha.cli.base.ClientCommand;
import io.sentinelha.cli.base.Refusal;
import java.io.Console;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code cluster} subcommands that change the membership of a supervisor cluster. */
final class ClusterChanges {

  private ClusterChanges() {}

  private static String[] words(String command, String name, boolean force) {
    List<String> words = new ArrayList<>(List.of(command));
    if (!name.isEmpty()) {
      words.add(name);
    }
    if (force) {
      words.add("FORCE");
    }
    return words.toArray(String[]::new);
  }

  @Command(
      name = "join",
      description = {
        "Makes the supervisor that is asked a member of the cluster in which NODE is.",
        "",
        "It forgets the masters that it watches and watches those of the cluster. If it cannot join,"
            + " everything stays as it was. It leaves the cluster that it is in first."
      },
      exitCodeList = {
        "0:done",
        "1:refused or failed; the reason is on standard error",
        "2:wrong usage of the command line",
        "4:no supervisor answers at that address",
        "7:the supervisor wants a password, or another one"
      })
  static final class Join extends ClientCommand {

    @Parameters(
        paramLabel = "NODE",
        description = "Name@Host of a member; without @ on the host of the one that is asked.")
    private String node = "";

    @Option(
        names = "--force",
        description =
            "Go even if the old cluster cannot agree to it; it goes on counting this one.")
    private boolean force;

    @Option(names = "--yes", description = "Do not ask before masters are forgotten.")
    private boolean yes;

    @Override
    public Integer call() {
      PrintWriter out = out();
      List<String> masters = target.masters();
      if (!yes && !masters.isEmpty() && !agrees(masters)) {
        throw new Refusal(
            Refusal.FAILED,
            "nothing was done: " + masters + " would be forgotten there; --yes agrees to that");
      }
      return ClusterCommand.order(target, out, "Joined.", words("JOIN", node, force));
    }

    @SuppressWarnings("SystemConsoleNull") // Before Java 22 there is none without a terminal.
    private static boolean agrees(List<String> masters) {
      Console console = System.console();
      if (console == null) {
        return false;
      }
      String said =
          console.readLine(
              "It will forget the masters that it watches now: %s. Go on? [y/N] ", masters);
      return said != null && said.toLowerCase(Locale.ROOT).startsWith("y");
    }
  }

  @Command(
      name = "leave",
      description = {
        "Takes the supervisor that is asked out of its cluster.",
        "",
        "It then watches nothing and looks for no others until 'sentinel discovery enable' or a"
            + " join."
      })
  static final class Leave extends ClientCommand {

    @Option(
        names = "--force",
        description = "Even if a master's quorum asks for more members than are left.")
    private boolean force;

    @Override
    public Integer call() {
      return ClusterCommand.order(target, out(), "It has left.", words("LEAVE", "", force));
    }
  }

  @Command(
      name = "force-leave",
      description = {
        "Takes another supervisor out of the cluster, running or not. A majority must agree.",
        "",
        "When the majority is lost for good, --unsafe with the word that 'cluster status' shows goes"
            + " on without all members that are not heard. If they are alive somewhere, two masters"
            + " are possible."
      })
  static final class ForceLeave extends ClientCommand {

    @Parameters(paramLabel = "NODE", description = "Its Name@Host, as 'cluster status' shows it.")
    private String node = "";

    @Option(
        names = "--force",
        description =
            "Even if a master's quorum asks for more members than are left, or redis-sentinels go on"
                + " counting it.")
    private boolean force;

    @Option(
        names = "--unsafe",
        paramLabel = "WORD",
        description = "Without a majority; the word is in 'cluster status'.")
    private String unsafe = "";

    @Override
    public Integer call() {
      if (!unsafe.isEmpty()) {
        return ClusterCommand.order(
            target,
            out(),
            "The members that are heard go on without the others.",
            "FORCE-LEAVE",
            node,
            "UNSAFE",
            unsafe);
      }
      return ClusterCommand.order(
          target, out(), node + " is no member any more.", words("FORCE-LEAVE", node, force));
    }
  }

  @Command(
      name = "heal",
      description = {
        "Brings members up to date now that were away, or the supervisor that is asked by the others."
      })
  static final class Heal extends ClientCommand {

    @Override
    public Integer call() {
      return ClusterCommand.order(target, out(), "The newest list is on its way.", "HEAL");
    }
  }

  @Command(
      name = "forget",
      description = {
        "Counts a redis-sentinel no longer, or a removed member that redis-sentinels have counted.",
        "",
        "Give SENTINEL RESET to the redis-sentinels that are left first, 30 seconds apart."
      })
  static final class Forget extends ClientCommand {

    @Parameters(paramLabel = "ID", description = "Its id, as 'cluster status' shows it.")
    private String id = "";

    @Override
    public Integer call() {
      return ClusterCommand.order(target, out(), "It counts no more.", "FORGET", id);
    }
  }
}
