package io.sentinelha.bench.support;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** The results of one contender's rounds. */
public record Series<R>(List<R> rounds) {

  public int size() {
    return rounds.size();
  }

  public Series<R> where(Predicate<R> condition) {
    return new Series<>(rounds.stream().filter(condition).toList());
  }

  public boolean all(Predicate<R> condition) {
    return rounds.stream().allMatch(condition);
  }

  public long sum(ToLongFunction<R> figure) {
    return rounds.stream().mapToLong(figure).sum();
  }

  public SummaryStatistics summary(ToDoubleFunction<R> figure) {
    return SummaryStatistics.of(rounds.stream().map(figure::applyAsDouble).toList());
  }

  /** Compares round with round, so that a drift of the machine cancels out. */
  public double medianRatioTo(Series<R> other, ToDoubleFunction<R> figure) {
    return SummaryStatistics.of(
            IntStream.range(0, size())
                .mapToObj(i ->
                    figure.applyAsDouble(rounds.get(i)) / figure.applyAsDouble(other.rounds.get(i)))
                .toList())
        .median();
  }

  public double median(ToDoubleFunction<R> figure) {
    return summary(figure).median();
  }
}
