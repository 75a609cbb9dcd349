package io.sentinelha.resp.acl;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.Command;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An ACL user: its passwords, and its selectors, at least one of which must allow a request. */
final class AclUser implements Users.Entry {

  /** The sanitize-payload flag. It is only reported, because RESTORE always validates payloads. */
  enum Sanitize {
    UNSAID(""),
    SKIP("skip-sanitize-payload"),
    YES("sanitize-payload");

    private final String word;

    Sanitize(String word) {
      this.word = word;
    }
  }

  private final String name;
  boolean enabled;
  boolean noPassword;
  Sanitize sanitize = Sanitize.UNSAID;
  final Set<String> hashes = new LinkedHashSet<>(2);

  /** The first is the root selector, to which rules outside parentheses apply. */
  final List<Selector> selectors = new ArrayList<>(1);

  AclUser(String name, boolean allChannels) {
    this.name = name;
    selectors.add(new Selector(allChannels));
  }

  AclUser copy() {
    AclUser copy = new AclUser(name, false);
    copy.enabled = enabled;
    copy.noPassword = noPassword;
    copy.sanitize = sanitize;
    copy.hashes.addAll(hashes);
    copy.selectors.clear();
    selectors.forEach(selector -> copy.selectors.add(selector.copy()));
    return copy;
  }

  String name() {
    return name;
  }

  Selector root() {
    return selectors.get(0);
  }

  @Override
  public AclUser build(String sameName) {
    return this;
  }

  @Override
  public boolean mayEverything() {
    return root().allowsEverything();
  }

  /** Null if the request is allowed. */
  @Nullable Denial check(Command command, Args args) {
    Denial worst = null;
    for (int i = 0; i < selectors.size(); i++) {
      Denial denial = selectors.get(i).check(command, args);
      if (denial == null) {
        return null;
      }
      if (worst == null || denial.isMoreThan(worst)) {
        worst = denial;
      }
    }
    return worst;
  }

  boolean allowsChannel(Bytes channel, boolean pattern) {
    return selectors.stream().anyMatch(selector -> selector.allowsChannel(channel, pattern));
  }

  /** The flags that ACL GETUSER reports. */
  List<String> flags() {
    List<String> flags = new ArrayList<>();
    flags.add(enabled ? "on" : "off");
    if (noPassword) {
      flags.add("nopass");
    }
    if (sanitize != Sanitize.UNSAID) {
      flags.add(sanitize.word);
    }
    return flags;
  }

  /** The rules as they follow the user name in an ACL file. */
  String rules(SelectorRules reader) {
    List<String> parts = new ArrayList<>(flags());
    hashes.forEach(hash -> parts.add("#" + hash));
    parts.add(root().rules(CommandRules.of(reader, root())));
    for (Selector selector : selectors.subList(1, selectors.size())) {
      parts.add("(" + selector.rules(CommandRules.of(reader, selector)) + ")");
    }
    return parts.stream().collect(Collectors.joining(" "));
  }
}
