package io.sentinelha.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.status.health.Rejections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Not every refusal is about a password. */
final class RemedyTest {

  @ParameterizedTest
  @CsvSource({
    "MISCONF Errors writing to the AOF file: No space left on device, free space",
    "BUSY Redis is busy running a script, SCRIPT KILL",
    "ERR unknown command 'CONFIG', rename-command",
    "DENIED Redis is running in protected mode, protected-mode no",
    "TLS: PKIX path building failed, certificate authority",
    "TLS: identity mismatch: tls-verify-hostnames requires [BADNAME], certificate with that name",
    "ERR max number of clients reached, maxclients",
    "NOAUTH Authentication required, auth-pass"
  })
  void theRemedyFitsTheRefusal(String refusal, String remedy) {
    assertThat(Rejections.remedy(refusal)).contains(remedy);
  }
}
