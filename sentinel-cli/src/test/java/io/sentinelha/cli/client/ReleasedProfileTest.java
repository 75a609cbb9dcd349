package io.sentinelha.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The profiles that {@code init} of earlier releases wrote for the operator and for the hooks. */
final class ReleasedProfileTest {

  @ParameterizedTest
  @CsvSource({
    "1.2.0, profile, admin, admin",
    "1.2.0, a.test/hooks.profile, node, ''",
    "1.3.0, profile, admin, admin",
    "1.3.0, a.test/hooks.profile, node, ''",
    "1.4.0, profile, admin, admin",
    "1.4.0, a.test/hooks.profile, node, ''"
  })
  void itOpensWithItsSupervisorsLoginsAndAuthority(
      String release, String name, String user, String serverUser) throws IOException {
    Path group = Path.of("src/test/resources/released/init-" + release);
    Path file = group.resolve(name).toRealPath();
    String password = Files.readString(group.resolve("secrets/" + user)).strip();

    Profile profile = Profile.read(file);

    assertThat(profile.supervisors(Optional.empty()))
        .extracting(Endpoint::toString)
        .containsExactly("a.test:26379", "b.test:26379", "c.test:26379");
    assertThat(profile.value("user")).isEqualTo(user);
    assertThat(profile.value("password")).isEqualTo(password);
    assertThat(profile.value("server-user")).isEqualTo(serverUser);
    assertThat(Path.of(profile.value("cacert"))).isEqualTo(file.resolveSibling("ca.crt"));
  }
}
