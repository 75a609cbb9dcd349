package io.sentinelha.cli;

import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.protocol.CommandArgs;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Ends what {@link PauseCommand} began. */
@Command(
    name = "resume",
    mixinStandardHelpOptions = false,
    description = "Lets failovers of a master begin by themselves again, before a pause is over.",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:done; how many supervisors know it is said",
      "1:refused; the reason is on standard error",
      "2:wrong usage of the command line",
      "3:no master of that name is watched",
      "4:no supervisor answers at that address",
      "7:the supervisor wants a password, or another one"
    },
    footerHeading = "%nExample:%n",
    footer = {"  sentinel resume mymaster"})
final class ResumeCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private QueryCommands.Target target = new QueryCommands.Target();

  @Parameters(paramLabel = "NAME", description = "The master's name.")
  private String name = "";

  @Override
  public Integer call() {
    CommandArgs<String, String> order = new CommandArgs<>(StringCodec.UTF8).add("RESUME").add(name);
    PauseCommand.give(spec, target, "Resume", name, order);
    return 0;
  }
}
