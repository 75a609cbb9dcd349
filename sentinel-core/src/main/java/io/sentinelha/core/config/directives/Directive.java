package io.sentinelha.core.config.directives;

import io.sentinelha.resp.lines.EditDistance;
import java.util.List;

/**
 * The definition of a supervisor directive: one row of {@code directives.txt}.
 *
 * @param name in lower case, without the {@code sentinel} prefix
 * @param arguments their syntax, such as {@code <ms>}, without the master's name
 * @param defaultValue the default value; empty if there is none
 * @param aliases other accepted names, which are never written
 * @param secret whether values must not appear in messages
 * @param list whether all arguments may be given in one pair of quotes, as Redis allows
 * @param required whether a cluster, or the discovery method in the name, needs it
 */
public record Directive(
    String name,
    Scope scope,
    Effect effect,
    Shape shape,
    String arguments,
    int minArguments,
    int maxArguments,
    String defaultValue,
    String description,
    List<String> aliases,
    boolean secret,
    boolean list,
    boolean required) {

  public static final String MONITOR = "monitor";
  public static final String USER = "user";

  /** What a directive configures. */
  public enum Scope {
    /** The process: {@code <directive> ...}. */
    SERVER,
    /** The supervisor as a whole: {@code sentinel <directive> ...}. */
    SENTINEL,
    /** One monitored master: {@code sentinel <directive> <master> ...}. */
    PRIMARY
  }

  /** How a directive relates to Redis Sentinel. */
  public enum Effect {
    LIKE_REDIS,
    /** An extension, which Redis Sentinel rejects. */
    OWN,
    /** A data server directive, which is accepted and preserved but ignored. */
    NONE,
    /** Rejected, because ignoring it would be unsafe. */
    REFUSED
  }

  /** How a {@code sentinel} directive is saved. */
  public enum Shape {
    /** Always as one line. */
    ALWAYS,
    /** As one line, which is not added for the default value. */
    UNLESS_DEFAULT,
    /** As one line per value. */
    MANY,
    /** Never: the operator's line stays as it is. */
    NEVER
  }

  /** The syntax of a whole line: {@code sentinel known-replica <name> <ip> <port>}. */
  public String form() {
    return ((scope == Scope.SERVER ? "" : "sentinel ") + name + " " + argumentForm()).strip();
  }

  /** The syntax of everything after the directive's name. */
  public String argumentForm() {
    return scope == Scope.PRIMARY ? ("<name> " + arguments).strip() : arguments;
  }

  /** Whether the lines, given by their arguments, only state the default. */
  public boolean isDefault(List<List<String>> lines) {
    return shape == Shape.UNLESS_DEFAULT
        && lines.size() == 1
        && String.join(" ", lines.get(0)).equals(defaultValue);
  }

  /** Whether a later line of this server directive completely overrides an earlier one. */
  public boolean isSingleValued() {
    return maxArguments == 1 || isAboutCluster();
  }

  public boolean isAboutCluster() {
    return scope == Scope.SERVER && isClusterName(name);
  }

  /**
   * Whether a name, possibly misspelled, is a cluster directive. Other dotted names belong to Redis
   * modules.
   */
  public static boolean isClusterName(String name) {
    int dot = name.indexOf('.');
    return dot > 0
        && (EditDistance.isNear(name.substring(0, dot), "cluster") || name.startsWith("node.name"));
  }
}
