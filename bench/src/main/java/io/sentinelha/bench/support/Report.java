package io.sentinelha.bench.support;

import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Prints results, in the same format in every locale. */
public final class Report {

  private Report() {}

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  public static void printf(String format, Object... arguments) {
    System.out.printf(Locale.ROOT, format, arguments);
  }

  /** One line of a summary. */
  public static void row(String label, Object value) {
    printf("  %-29s %s%n", label, value);
  }

  /** Begins a table that compares Sentinel HA with one peer. */
  public static void heading(String title, String peer) {
    heading(title, "ours", peer);
  }

  public static void heading(String title, String first, String peer) {
    printf("%n%-28s %12s %15s %7s%n", title, first, peer, "ratio");
  }

  public static void compare(String what, double ours, double peer) {
    printf("%-28s %12.2f %15.2f %7.2f%n", what, ours, peer, ours / peer);
  }

  /** Compares the medians of one figure. */
  public static <R> void compare(
      String what, Series<R> ours, Series<R> peer, ToDoubleFunction<R> figure) {
    compare(what, ours.median(figure), peer.median(figure));
  }
}
