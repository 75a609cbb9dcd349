package io.sentinelha.core.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.sentinelha.core.engine.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command in a remedy, as a list of arguments. They are quoted only when it is printed.
 *
 * @param node the data node that it is sent to, if any
 */
public record ShellCommand(List<Argument> arguments, Optional<Endpoint> node) {

  private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w.:@/,=+-]+");

  /** Characters that a name may have, and that would hide or reorder the text of a command. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Zl}\\p{Zp}]+");

  /** One argument, or the place of the connection options. */
  public sealed interface Argument {
    /** As it is typed into a POSIX shell. */
    String typed();
  }

  /** An argument that the program receives as it is. */
  public record Literal(String value) implements Argument {
    @Override
    public String typed() {
      return quote(value);
    }
  }

  /** A secret from the operator's environment. The shell stops if the variable is unset. */
  public record Variable(String prefix, String name) implements Argument {
    @Override
    public String typed() {
      return (prefix.isEmpty() ? "" : quote(prefix)) + "\"${" + name + ":?}\"";
    }
  }

  /** The options that reach the supervisor. The command line replaces them with its own. */
  public record Connection(String typed) implements Argument {}

  public static ShellCommand of(String... arguments) {
    return new ShellCommand(List.of(), Optional.empty()).with(arguments);
  }

  /** Appends literal arguments. */
  public ShellCommand with(String... more) {
    return with(Stream.of(more).map(Literal::new).toList());
  }

  public ShellCommand with(Argument more) {
    return with(List.of(more));
  }

  ShellCommand with(List<? extends Argument> more) {
    List<Argument> all = new ArrayList<>(arguments);
    all.addAll(more);
    return new ShellCommand(List.copyOf(all), node);
  }

  /** Appends the options that reach the supervisor, as in {@link Observations#connection}. */
  public ShellCommand withConnection(String options) {
    return with(new Connection(options));
  }

  ShellCommand sentTo(Endpoint address) {
    return new ShellCommand(arguments, Optional.of(address));
  }

  ShellCommand connectedBy(String options) {
    return new ShellCommand(
        arguments.stream().map(a -> a instanceof Connection ? new Connection(options) : a).toList(),
        node);
  }

  private static String quote(String argument) {
    return NEEDS_NO_QUOTES.matcher(argument).matches()
        ? argument
        : "'"
            + INVISIBLE
                .matcher(argument.replace("'", "'\\''"))
                .replaceAll(found -> Matcher.quoteReplacement(spelled(found.group())))
            + "'";
  }

  /** Leaves the quotes for a printf, because dash has no $'...'. */
  private static String spelled(String invisible) {
    StringBuilder octal = new StringBuilder();
    for (byte b : invisible.getBytes(UTF_8)) {
      octal.append('\\').append(Integer.toOctalString(b & 0xff));
    }
    return "'\"$(printf '" + octal + "')\"'";
  }

  /** The line to type. */
  @Override
  public String toString() {
    return arguments.stream().map(Argument::typed).filter(a -> !a.isEmpty()).collect(joining(" "));
  }
}
