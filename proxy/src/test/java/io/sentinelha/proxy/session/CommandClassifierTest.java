package io.sentinelha.proxy.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.RespValue;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandClassifierTest {
  private static final CommandClassifier LEARNED =
      CommandClassifier.from(
          array(
              command("new.get", "readonly fast", ""),
              command("new.all", "readonly", "@read @dangerous"),
              command("new.pop", "write blocking", ""),
              command("get", "write", ""),
              command("ping", "fast", ""),
              command("scan", "readonly", ""),
              command("memory", "", "", command("memory|usage", "readonly", ""))));

  private static RespValue array(RespValue... items) {
    return new RespValue.Array(List.of(items));
  }

  private static RespValue words(String text) {
    return array(
        Arrays.stream(text.split(" ")).map(RespValue.SimpleString::new).toArray(RespValue[]::new));
  }

  private static RespValue command(
      String name, String flags, String categories, RespValue... subcommands) {
    RespValue zero = new RespValue.Int(0);
    return array(
        new RespValue.SimpleString(name),
        zero,
        words(flags),
        zero,
        zero,
        zero,
        words(categories),
        array(),
        array(),
        array(subcommands));
  }

  @ParameterizedTest
  @CsvSource({
    "NEW.GET k, READ",
    "new.all, COSTLY_READ",
    "new.pop k 0, BLOCKING_WRITE",
    "GET k, WRITE",
    "PING, READ",
    "SCAN 0, SCAN",
    "MEMORY USAGE k, READ",
    "MEMORY PURGE, SIDE_EFFECT",
    "UNKNOWN, WRITE"
  })
  void theServersFlagsDecide(String request, CommandKind kind) throws Exception {
    StreamWindow window = new StreamWindow(new BufferBudget(Long.MAX_VALUE));
    window.append(Unpooled.wrappedBuffer(RequestEncoder.encode(List.of(request.split(" ")))));
    RequestScanner scanner = new RequestScanner(window, () -> LEARNED);
    scanner.scan();

    assertThat(scanner.kind()).isEqualTo(kind);
  }
}
