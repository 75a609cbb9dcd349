package io.sentinelha.server.command.key;

import io.sentinelha.server.engine.DataCall;
import java.util.HexFormat;

/** Implements DEBUG DIGEST and DEBUG DIGEST-VALUE, which compare datasets between servers. */
final class DigestCommands {
  private DigestCommands() {}

  static void digest(DataCall call) {
    call.reply()
        .simple(HexFormat.of().formatHex(new DatasetDigest().ofAll(call.engine().databases())));
  }

  static void digestValues(DataCall call) {
    DatasetDigest digest = new DatasetDigest();
    call.reply().array(call.args().count() - 2);
    for (int i = 2; i < call.args().count(); i++) {
      Object item = call.db().find(call.args().bytes(i));
      byte[] sum = item == null ? new byte[DatasetDigest.SIZE] : digest.of(item);
      call.reply().simple(HexFormat.of().formatHex(sum));
    }
  }
}
