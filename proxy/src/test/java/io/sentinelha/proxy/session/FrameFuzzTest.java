package io.sentinelha.proxy.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.testkit.Soak;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Feeds both scanners generated and damaged input, in pieces of every size. */
final class FrameFuzzTest {
  private static final int SEEDS = Soak.count("fuzz.seeds", 2_000, 50_000);
  private static final String ALPHABET = "*$%>|+-:_\r\n0129 \"a";
  private static final String INVALID = "invalid";

  /** The replies in a stream. */
  static List<String> split(String replies) {
    return scan(replies, Integer.MAX_VALUE, false);
  }

  private static List<String> scan(String bytes, int chunk, boolean requests) {
    StreamWindow window = new StreamWindow(new BufferBudget(Long.MAX_VALUE));
    RequestScanner requestScanner = new RequestScanner(window, () -> CommandClassifier.DEFAULT);
    ReplyScanner replyScanner = new ReplyScanner(window);
    List<String> frames = new ArrayList<>();
    try {
      while (window.end() < bytes.length()) {
        int from = (int) window.end();
        String piece = bytes.substring(from, from + Math.min(chunk, bytes.length() - from));
        window.append(Unpooled.copiedBuffer(piece, ISO_8859_1));
        long end;
        while ((end =
                requests
                    ? requestScanner.scan()
                    : replyScanner.scan() ? replyScanner.position() : -1)
            >= 0) {
          frames.add(window.text(window.start(), end));
          if (requests) {
            List<String> args = requestScanner.arguments(window.start(), end, Integer.MAX_VALUE);
            assertThat(requestScanner.kind()).isEqualTo(CommandClassifier.DEFAULT.of(args));
          }
          window.discardBefore(end);
          requestScanner.seek(end);
        }
      }
    } catch (ProtocolException e) {
      frames.add(INVALID);
    }
    window.discardBefore(window.end());
    return frames;
  }

  private static String noise(Random random) {
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(12), 0, ALPHABET.length())
        .forEach(i -> text.append(ALPHABET.charAt(i)));
    return text.toString();
  }

  private static String request(Random random) {
    List<String> names = List.of("GeT", "SET", "multi", "CLIENT", "xread", "BLPOP", "nosuch");
    List<String> args = new ArrayList<>(List.of(names.get(random.nextInt(names.size()))));
    if (random.nextInt(8) == 0) {
      return List.of("\r\n", "*0\r\n", "*-1\r\n", args.get(0) + " 'a b'\n").get(random.nextInt(4));
    }
    random.ints(random.nextInt(4)).forEach(i -> args.add(noise(random)));
    return new String(RequestEncoder.encode(args), ISO_8859_1);
  }

  private static String reply(Random random, int depth) {
    int size = random.nextInt(3);
    return switch (random.nextInt(depth > 2 ? 3 : 8)) {
      case 0 -> ModelServer.bulk(noise(random));
      case 1 ->
          List.of("+OK\r\n", "-ERR x\r\n", ":-3\r\n", "_\r\n", ",inf\r\n", "#t\r\n")
              .get(random.nextInt(6));
      case 2 -> List.of("$-1\r\n", "*-1\r\n", "=5\r\ntxt:a\r\n").get(size);
      case 3 -> "%" + size + "\r\n" + replies(random, depth, 2 * size);
      case 4 -> "|1\r\n" + replies(random, depth, 3);
      case 5 ->
          depth == 0 ? ">" + size + "\r\n" + replies(random, depth, size) : ">1\r\n+push\r\n:1\r\n";
      default -> (random.nextBoolean() ? "*" : "~") + size + "\r\n" + replies(random, depth, size);
    };
  }

  private static String replies(Random random, int depth, int count) {
    StringBuilder all = new StringBuilder();
    for (int i = 0; i < count; i++) {
      all.append(reply(random, depth + 1));
    }
    return all.toString();
  }

  private static void fuzz(boolean requests) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      List<String> frames = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        frames.add(requests ? request(random) : reply(random, 0));
      }
      String valid = String.join("", frames);
      int chunk = 1 + random.nextInt(20);
      int at = random.nextInt(valid.length());
      String damaged = valid.substring(0, at) + noise(random) + valid.substring(at + 1);

      assertThat(scan(valid, chunk, requests)).as("seed %d", seed).isEqualTo(frames);
      assertThat(scan(damaged, chunk, requests))
          .as("seed %d", seed)
          .isEqualTo(scan(damaged, Integer.MAX_VALUE, requests));
    }
  }

  @Test
  void requestBoundariesDoNotDependOnHowBytesArrive() {
    fuzz(true);
  }

  @Test
  void replyBoundariesDoNotDependOnHowBytesArrive() {
    fuzz(false);
  }

  @Test
  void numbersThatRedisRejectsAreRejected() {
    for (String request :
        List.of(
            "*01\r\n",
            "*+1\r\n",
            "*-0\r\n",
            "*1\rx",
            "*2147483648\r\n",
            "*1\r\n$-1\r\n",
            "*1\r\n$1\r\nabc")) {
      assertThat(scan(request, 1, true)).as(request).containsExactly(INVALID);
    }
  }

  @Test
  void sessionSurvivesDamagedRepliesAndFreesItsBuffers() {
    List<String> commands =
        List.of(
            "GET a",
            "INCR a",
            "MULTI",
            "EXEC",
            "SUBSCRIBE x y",
            "SCAN 0",
            "BLPOP q 1",
            "XREAD BLOCK 1 STREAMS s $",
            "HELLO 3",
            "EVAL s 0");
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      SessionHarness harness = new SessionHarness();
      harness.chunk = 1 + random.nextInt(40);
      for (int i = 0; i < 6; i++) {
        harness.send(commands.get(random.nextInt(commands.size())));
        harness.step();
        if (harness.server != null && random.nextInt(3) == 0) {
          harness.fromServer.append(random.nextBoolean() ? noise(random) : reply(random, 0));
        }
        harness.run();
      }
      harness.assertNoLeak();
    }
  }
}
