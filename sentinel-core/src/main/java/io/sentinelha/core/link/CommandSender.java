package io.sentinelha.core.link;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.NestedMultiOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.pubsub.PubSubOutput;
import io.sentinelha.resp.ByteText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands in order on one Lettuce connection, applying rename-command. It writes directly to
 * the connection, because Lettuce's transaction handling fails with renamed commands.
 */
record CommandSender(CommandBatcher batcher, Map<String, String> renamed, NodeErrorLog errorLog) {

  private static final StringCodec CODEC = BulkUtf8Codec.INSTANCE;
  private static final Set<String> WITH_SUBCOMMANDS =
      Set.of("CLIENT", "CONFIG", "SCRIPT", "FUNCTION", "SENTINEL");

  /** A command whose reply is one line or one bulk. */
  void text(Consumer<Answer<String>> then, String name, String... arguments) {
    write(new TextOutput(), then, name, arguments);
  }

  /** A command whose reply is a list. */
  void list(Consumer<Answer<List<Object>>> then, String name, String... arguments) {
    write(new NestedMultiOutput<>(CODEC), then, name, arguments);
  }

  /** Sends EXEC; the reply lists the result or error of each queued command. */
  void transaction(Consumer<Answer<List<Object>>> then, String name) {
    write(new ExecOutput(CODEC), then, name);
  }

  /** Sends a command and ignores its reply. */
  void sendIgnoringReply(String name, String... arguments) {
    list(answer -> {}, name, arguments);
  }

  /** Sends a command of whose reply only the error, if any, matters. */
  void send(List<String> argv, Consumer<Optional<String>> then) {
    String[] arguments = argv.subList(1, argv.size()).toArray(String[]::new);
    list(answer -> then.accept(answer.error()), argv.get(0), arguments);
  }

  /** Sends an optional command; an error is not logged. */
  void query(List<String> argv, Consumer<Answer<List<String>>> then) {
    String[] arguments = argv.stream().skip(1).toArray(String[]::new);
    AsyncCommand<String, String, List<String>> command =
        command(new StringListOutput(), argv.get(0), arguments);
    command.onComplete((value, failure) -> {
      Optional<String> error =
          failure instanceof RedisCommandExecutionException
              ? Optional.of(withoutArguments(failure))
              : Optional.empty();
      if (error.filter(text -> text.startsWith("ERR ")).isPresent()) {
        errorLog.permitted(permission(argv.get(0), arguments));
      }
      then.accept(new Answer<>(Optional.ofNullable(value), error));
    });
    batcher.add(command);
  }

  /** Messages go to the connection's pub/sub listeners. */
  void subscribe(String channel) {
    write(new PubSubOutput<>(CODEC), answer -> {}, "SUBSCRIBE", channel);
  }

  private <T> void write(
      CommandOutput<String, String, T> output,
      Consumer<Answer<T>> then,
      String name,
      String... arguments) {
    AsyncCommand<String, String, T> command = command(output, name, arguments);
    String permission = permission(name, arguments);
    command.onComplete((value, failure) -> deliver(name, permission, value, failure, then));
    batcher.add(command);
  }

  private <T> AsyncCommand<String, String, T> command(
      CommandOutput<String, String, T> output, String name, String... arguments) {
    CommandArgs<String, String> args = new CommandArgs<>(CODEC);
    for (String argument : arguments) {
      args.add(ByteText.toBytes(argument));
    }
    CommandKeyword keyword = new CommandKeyword(renamed.getOrDefault(name, name));
    return new AsyncCommand<>(new Command<>(keyword, output, args));
  }

  /** The unit in which ACLs permit this command. */
  private static String permission(String name, String... arguments) {
    return arguments.length > 0 && WITH_SUBCOMMANDS.contains(name)
        ? name + "|" + arguments[0]
        : name;
  }

  /** Delivers a value or an error reply; connection failures are reported elsewhere. */
  private <T> void deliver(
      String name,
      String permission,
      @Nullable T value,
      @Nullable Throwable failure,
      Consumer<Answer<T>> then) {
    if (failure == null) {
      errorLog.permitted(permission);
      then.accept(new Answer<>(Optional.ofNullable(value), Optional.empty()));
    } else if (failure instanceof RedisCommandExecutionException) {
      String error = withoutArguments(failure);
      if (NodeErrorLog.isDenial(error)) {
        errorLog.denied(permission, error);
      }
      errorLog.answered(name, error);
      then.accept(new Answer<>(Optional.empty(), Optional.of(error)));
    }
  }

  /** Redis echoes the arguments of an unknown command, which may include a password. */
  private static String withoutArguments(Throwable errorReply) {
    return String.valueOf(errorReply.getMessage()).split(", with args beginning", 2)[0];
  }
}
