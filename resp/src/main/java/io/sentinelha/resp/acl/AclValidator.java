package io.sentinelha.resp.acl;

import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.server.CommandTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Validates ACL rules without a running server, for configuration checks. */
public final class AclValidator {

  /**
   * A user's authentication settings.
   *
   * @param hashes SHA-256 hashes of the passwords, in hexadecimal
   */
  public record Login(boolean isEnabled, boolean needsNoPassword, Set<String> hashes) {

    public Login {
      hashes = Set.copyOf(hashes);
    }

    /** Omits the hashes, because this text may be logged. */
    @Override
    public String toString() {
      return "Login[isEnabled=" + isEnabled + ", passwords=" + hashes.size() + "]";
    }
  }

  private final UserRuleParser rules;

  /**
   * Creates a validator.
   *
   * @param table the commands that rules may name
   */
  public AclValidator(CommandTable table) {
    this.rules = new UserRuleParser(table, () -> false);
  }

  /**
   * Parses the rules of a new user.
   *
   * @param words the rules, decoded by {@link ByteText}
   * @throws IllegalArgumentException with Redis's message if a rule is invalid
   */
  public Login read(String name, List<String> words) {
    ServerUser user = rules.user(name, words.stream().map(ConfigTokens::toBytes).toList());
    return new Login(user.enabled, user.noPassword, user.hashes);
  }

  /**
   * Validates an ACL file.
   *
   * @throws IllegalArgumentException with the message that the server would give at startup
   */
  public void read(Path file) {
    var _ = AclFileParser.read(rules, AclFile.read(file), file.toString());
  }
}
