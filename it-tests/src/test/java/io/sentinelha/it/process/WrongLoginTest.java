package io.sentinelha.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Does not share the cores, because {@code set} waits only 3 s for the master's reply. */
final class WrongLoginTest {

  @Test
  void setWarnsOfAPasswordThatTheMasterRefuses(@TempDir Path directory) throws IOException {
    try (ProcessGroup group = Product.patientGroup().start(directory)) {
      int port = group.supervisors().get(0).port;
      Query.ok(group.primary().port, "CONFIG", "SET", "requirepass", "secret");

      Cli.Outcome wrong = Cli.at(port, "set mymaster auth-pass mistyped");
      Cli.Outcome right = Cli.at(port, "set mymaster auth-pass secret");

      assertThat(wrong.toString()).contains("refuses the supervisor").doesNotContain("mistyped");
      assertThat(wrong.status()).isZero();
      assertThat(right.err()).isEmpty();
      assertThat(right.status()).isZero();
    }
  }
}
