package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.collection.ElementView;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Selects random elements of a collection that is not empty, for SRANDMEMBER and similar commands.
 *
 * @param inOrder returns the next element; called at most {@code size} times
 * @param atRandom returns a uniformly random element
 */
public record RandomSample(
    long size, Supplier<Element> inOrder, Function<RandomGenerator, Element> atRandom) {

  private static final CommandError OUT_OF_RANGE = CommandError.of("ERR value is out of range");

  /** Limits a negative count, so that one request cannot stall the server or fill its memory. */
  private static final long MAX_REPEATS = 1_000_000;

  /** An element, and how to write its value or score. Valid until the next one is selected. */
  public record Element(ElementView name, Consumer<ReplyBuffer> value) {

    void write(ReplyBuffer reply, boolean withValue) {
      if (withValue && reply.isResp3()) {
        reply.array(2);
      }
      CollectionCommandSupport.writeElement(reply, name);
      if (withValue) {
        value.accept(reply);
      }
    }
  }

  /**
   * Implements {@code key [count [option]]}, where a negative count allows repetition.
   *
   * @param lookUp returns null if the key has no elements
   */
  public static void reply(
      DataCall call, String option, Function<DataCall, @Nullable RandomSample> lookUp) {
    boolean several = call.args().count() > 2;
    long count = several ? CommandArguments.count(call.args(), 2) : 1;
    boolean withValues = several && withOption(call.args(), option, count);
    RandomSample sample = lookUp.apply(call);
    ReplyBuffer reply = call.reply();
    RandomGenerator random = call.engine().random();
    if (!several && sample == null) {
      reply.nil();
    } else if (sample == null || count == 0) {
      reply.array(0);
    } else if (!several) {
      sample.atRandom.apply(random).write(reply, false);
    } else if (count < -MAX_REPEATS) {
      throw OUT_OF_RANGE;
    } else {
      long size = count < 0 ? -count : Math.min(count, sample.size);
      reply.array(withValues && !reply.isResp3() ? 2 * size : size);
      if (count > 0) {
        sample.distinct(random, size, element -> element.write(reply, withValues));
      }
      for (long i = count; i < 0 && !call.client().isClosing(); i++) {
        sample.atRandom.apply(random).write(reply, withValues);
      }
    }
  }

  /** Selects this many different elements, which the collection must have. */
  public void distinct(RandomGenerator random, long count, Consumer<Element> into) {
    if (size > 64 && count < size / 4) { // Probing is faster than a full pass.
      for (Set<Bytes> taken = new HashSet<>(); taken.size() < count; ) {
        Element element = atRandom.apply(random);
        if (taken.add(Bytes.of(element.name.toArray()))) {
          into.accept(element);
        }
      }
      return;
    }
    for (long left = size, wanted = count; wanted > 0; left--) {
      Element element = inOrder.get();
      if (random.nextLong(left) < wanted) {
        into.accept(element);
        wanted--;
      }
    }
  }

  /** Whether this keyword follows the count; a syntax error if anything else does. */
  private static boolean withOption(Args args, String word, long count) {
    if (args.count() == 3) {
      return false;
    }
    if (args.count() > 4 || !args.is(3, word)) {
      throw CommandError.SYNTAX;
    }
    if (count < -Long.MAX_VALUE / 2 || count > Long.MAX_VALUE / 2) {
      throw OUT_OF_RANGE;
    }
    return true;
  }
}
