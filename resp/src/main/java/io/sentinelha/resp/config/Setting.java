package io.sentinelha.resp.config;

import io.sentinelha.resp.QuotedTokens;
import java.util.ArrayList;
import java.util.List;

/**
 * A named setting and its current value, as used by the configuration file, CONFIG GET and CONFIG
 * SET. Not thread-safe: after the start, only the server's command thread may access it.
 */
public abstract class Setting {

  private final String name;
  private final List<String> aliases = new ArrayList<>();
  private final List<Runnable> listeners = new ArrayList<>();
  private boolean fixed;
  private boolean guarded;
  private boolean secret;
  private boolean hidden;
  private boolean dormant;
  private List<String> defaultLines = List.of();

  protected Setting(String name) {
    this.name = name;
  }

  public final String name() {
    return name;
  }

  public final Setting alias(String other) {
    aliases.add(other);
    return this;
  }

  public final List<String> aliases() {
    return List.copyOf(aliases);
  }

  /** Marks it as immutable: CONFIG SET rejects it. */
  public final Setting fixed() {
    fixed = true;
    return this;
  }

  public final boolean isFixed() {
    return fixed;
  }

  /** Marks it as protected: CONFIG SET requires {@code enable-protected-configs}. */
  public final Setting guarded() {
    guarded = true;
    return this;
  }

  public final boolean isGuarded() {
    return guarded;
  }

  /** Marks it as accepted and reported for compatibility, but without effect. */
  public final Setting dormant() {
    dormant = true;
    return this;
  }

  public final boolean isDormant() {
    return dormant;
  }

  /** Marks its value as never to be logged. */
  public final Setting secret() {
    secret = true;
    return this;
  }

  public final boolean isSecret() {
    return secret;
  }

  /**
   * Adds a listener that runs after each change. The listener can reject the value, and restore the
   * old one, by throwing {@link IllegalArgumentException} with a message for the user.
   */
  public final Setting onChange(Runnable listener) {
    listeners.add(listener);
    return this;
  }

  /** Whether a configuration line may have this many arguments. */
  public boolean takes(int words) {
    return words == 1;
  }

  /** Records the current value as the default. */
  void recordDefault() {
    defaultLines = lines();
  }

  public final boolean isDefault() {
    return lines().equals(defaultLines);
  }

  /** Whether CONFIG GET returns it. */
  public boolean isShown() {
    return true;
  }

  /** Makes CONFIG GET return it only by exact name, not by pattern. For test-only settings. */
  public final Setting hidden() {
    hidden = true;
    return this;
  }

  public final boolean isHidden() {
    return hidden;
  }

  /** The current value as configuration file lines. */
  public List<String> lines() {
    return List.of(name + " " + QuotedTokens.quoted(get()));
  }

  /** The current value in the syntax of CONFIG GET and CONFIG SET. */
  public abstract String get();

  /**
   * Parses and stores a value without notifying listeners.
   *
   * @throws IllegalArgumentException with a message for the user; the value is then unchanged
   */
  protected abstract void parse(String text);

  /** Changes the value and notifies the listeners. */
  final void set(String text) {
    parse(text);
    notifyListeners();
  }

  final void notifyListeners() {
    listeners.forEach(Runnable::run);
  }

  /** Like {@link #set}, for the arguments of a configuration line. */
  protected void setWords(List<String> words) {
    set(String.join(" ", words));
  }
}
