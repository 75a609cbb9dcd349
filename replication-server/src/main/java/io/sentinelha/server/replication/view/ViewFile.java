package io.sentinelha.server.replication.view;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.server.persist.Persistence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of {@code replication.view}, which stores this server's state in the lossless
 * failover protocol.
 *
 * @param durability what the data files survive, as {@link Persistence#durability} named it while
 *     the server acknowledged writes
 */
record ViewFile(ServerState state, String durability) {

  private static final String NAME = "replication.view";
  private static final String NONE = "-";
  private static final Pattern TEXT =
      Pattern.compile(
          """
          format 1
          id (\\w{1,40})
          promised (\\S+)
          view (\\S+)
          rank (\\S+)
          history (\\S+)
          witness (yes|no)
          durability (\\S+)
          """);

  /** Throws {@link IllegalArgumentException} with a message for the user if it is unreadable. */
  static Optional<ViewFile> read(Path directory) {
    Path path = directory.resolve(NAME);
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    try {
      return Optional.of(parse(Files.readString(path, ISO_8859_1).replace("\r\n", "\n")));
    } catch (IOException e) {
      throw new IllegalArgumentException(path + " cannot be read: " + e, e);
    } catch (NoSuchElementException e) {
      throw new IllegalArgumentException(
          path
              + " is damaged or was written by a newer version. Delete it to let this server rejoin"
              + " its group as a new member",
          e);
    }
  }

  private static ViewFile parse(String text) {
    Matcher lines = Optional.of(TEXT.matcher(text)).filter(Matcher::matches).orElseThrow();
    Term promised = ViewText.term(lines.group(2)).orElseThrow();
    Optional<View> view = given(lines.group(3)).map(v -> ViewText.view(v).orElseThrow());
    Rank rank = ViewText.rank(lines.group(4)).orElseThrow();
    String history = given(lines.group(5)).orElse("");
    boolean witness = lines.group(6).equals("yes");
    return new ViewFile(
        new ServerState(lines.group(1), promised, view, rank, history, witness, false),
        lines.group(7));
  }

  private static Optional<String> given(String value) {
    return Optional.of(value).filter(text -> !text.equals(NONE));
  }

  /** The file is on disk when this returns. */
  void write(Path directory) throws IOException {
    String text =
        String.join(
            "\n",
            "format 1",
            "id " + state.id(),
            "promised " + state.promised(),
            "view " + state.view().map(View::toString).orElse(NONE),
            "rank " + state.rank(),
            "history " + (state.history().isEmpty() ? NONE : state.history()),
            "witness " + (state.witness() ? "yes" : "no"),
            "durability " + durability + "\n");
    Persistence.writeFile(directory.resolve(NAME), text.getBytes(ISO_8859_1));
  }
}
