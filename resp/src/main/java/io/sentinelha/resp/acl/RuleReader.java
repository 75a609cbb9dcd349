package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.server.CommandTable;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Reads the rules of users where there is no server: for configurations that are looked at. */
public final class RuleReader {

  /**
   * How a user comes in.
   *
   * @param hashes of passwords, in hexadecimal digits
   */
  public record Login(boolean isEnabled, boolean needsNoPassword, Set<String> hashes) {

    public Login {
      hashes = Set.copyOf(hashes);
    }

    /** Never shows a hash: this text may end up in a log. */
    @Override
    public String toString() {
      return "Login[isEnabled=" + isEnabled + ", passwords=" + hashes.size() + "]";
    }
  }

  private final UserRules rules;

  /**
   * A reader.
   *
   * @param table the commands that rules may name
   */
  public RuleReader(CommandTable table) {
    this.rules = new UserRules(table, () -> false);
  }

  /**
   * Reads the rules of a new user.
   *
   * @param words as text, see {@link ByteText}
   * @throws IllegalArgumentException with Redis' words if one cannot be read
   */
  public Login read(String name, List<String> words) {
    AclUser user = rules.user(name, words.stream().map(RuleReader::latin).toList());
    return new Login(user.enabled, user.noPassword, user.hashes);
  }

  /**
   * Reads an aclfile.
   *
   * @throws IllegalArgumentException with the words of a server that does not start with it
   */
  public void read(Path file) {
    var unused = UserFileReader.read(rules, AclFile.read(file), file.toString());
  }

  /**
   * Looks at the users whom directives define beside an aclfile.
   *
   * @throws IllegalArgumentException as {@link #read(Path)}
   */
  public static void requireNoneBesideFile(Collection<String> names) {
    AclSettings.requireLeftovers(names);
  }

  static String latin(String text) {
    return new String(ByteText.toBytes(text), ISO_8859_1);
  }
}
