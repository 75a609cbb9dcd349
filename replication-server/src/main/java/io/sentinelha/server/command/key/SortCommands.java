package io.sentinelha.server.command.key;

import static io.sentinelha.server.keyspace.NotificationClass.LIST;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CollectionCommandSupport;
import io.sentinelha.server.command.base.FloatParser;
import io.sentinelha.server.command.base.ResultSizeGuard;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements SORT and SORT_RO. */
public final class SortCommands implements CommandFamily {
  private static final CommandError NOT_A_NUMBER =
      CommandError.of("ERR One or more scores can't be converted into double");
  private static final byte[] NOTHING = new byte[0];

  /** An element with its sort key. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared with equals.
  private record Sorted(byte[] element, double weight, byte @Nullable [] text) {}

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(SortCommands.class, "sort.txt")
        .on("sort", call -> sort(call, true))
        .on("sort_ro", call -> sort(call, false));
  }

  private static void sort(DataCall call, boolean mayStore) {
    SortOptions options = SortOptions.parse(call.args(), mayStore);
    Object item = call.read(1);
    Value value = item instanceof HeapEntry entry ? entry.value() : null;
    ResultSizeGuard growth = new ResultSizeGuard(call);
    List<byte[]> elements = elements(call, item, value, growth);
    boolean sorts = options.sorts();
    if (!sorts
        && value instanceof SetValue
        && (options.store() > 0 || call.engine().executor().isInScript())) {
      // A set's iteration order differs between servers, but the stored result must not.
      options = options.alphabetical();
      sorts = true;
    }
    if (!sorts && options.descending() && !(value instanceof SetValue)) {
      Collections.reverse(elements);
    }
    if (sorts) {
      elements = sorted(call, elements, options, growth);
    }
    answer(call, options.slice(elements), options, growth);
  }

  private static List<byte[]> elements(
      DataCall call, @Nullable Object item, @Nullable Value value, ResultSizeGuard growth) {
    List<byte[]> elements = new ArrayList<>();
    if (item == null) {
      return elements;
    }
    if (value instanceof ListValue list) {
      for (ListValue.Cursor cursor = list.cursor(0, false); cursor.next(); ) {
        elements.add(kept(cursor.element().toArray(), growth));
      }
    } else if (value instanceof SetValue set) {
      for (SetValue.Cursor cursor = set.cursor(); cursor.next(); ) {
        elements.add(kept(cursor.member().toArray(), growth));
      }
    } else if (value instanceof ZsetValue) {
      ZsetValue zset = call.write(1, ZsetValue.class);
      if (zset != null) {
        zset.convertToLarge(); // Redis converts it too, as OBJECT ENCODING shows.
        for (ZsetValue.Cursor cursor = zset.cursor(0, false); cursor.next(); ) {
          elements.add(kept(cursor.member().toArray(), growth));
        }
      }
    } else {
      throw CommandError.WRONG_TYPE;
    }
    return elements;
  }

  private static byte[] kept(byte[] element, ResultSizeGuard growth) {
    growth.retain(element.length);
    return element;
  }

  private static List<byte[]> sorted(
      DataCall call, List<byte[]> elements, SortOptions options, ResultSizeGuard growth) {
    List<Sorted> all = new ArrayList<>();
    for (byte[] element : elements) {
      Slice by = options.by();
      byte[] text = by == null ? element : SortPattern.lookUp(call, by, element);
      double weight = 0;
      if (!options.alpha() && text != null) {
        weight = FloatParser.weight(text);
        if (Double.isNaN(weight)) {
          throw NOT_A_NUMBER;
        }
      }
      growth.retain(by == null || text == null ? 0 : text.length);
      all.add(new Sorted(element, weight, text));
    }
    Comparator<Sorted> order = options.alpha() ? texts(options) : SortCommands::compareWeights;
    all.sort(options.descending() ? order.reversed() : order);
    return all.stream().map(Sorted::element).toList();
  }

  private static int compareWeights(Sorted one, Sorted other) {
    if (one.weight() != other.weight()) {
      return one.weight() < other.weight() ? -1 : 1;
    }
    return Arrays.compareUnsigned(one.element(), other.element());
  }

  private static Comparator<Sorted> texts(SortOptions options) {
    Comparator<byte[]> order =
        options.store() > 0 ? Arrays::compareUnsigned : SortCommands::collate;
    return Comparator.comparing(Sorted::text, Comparator.nullsFirst(order));
  }

  /** Compares like C strings, which end at the first NUL. */
  private static int collate(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(one, 0, stringEnd(one), other, 0, stringEnd(other));
  }

  private static int stringEnd(byte[] text) {
    for (int i = 0; i < text.length; i++) {
      if (text[i] == 0) {
        return i;
      }
    }
    return text.length;
  }

  private static void answer(
      DataCall call, List<byte[]> elements, SortOptions options, ResultSizeGuard growth) {
    List<byte @Nullable []> result = new ArrayList<>();
    for (byte[] element : elements) {
      if (options.gets().isEmpty()) {
        result.add(element);
      }
      for (Slice pattern : options.gets()) {
        byte[] found = SortPattern.lookUp(call, pattern, element);
        growth.retain(found == null ? 0 : found.length);
        result.add(found);
      }
    }
    if (options.store() > 0) {
      store(call, options.store(), result);
      return;
    }
    ReplyBuffer reply = call.reply();
    reply.array(result.size());
    for (byte @Nullable [] each : result) {
      if (each == null) {
        reply.nil();
      } else {
        reply.bulk(each);
      }
    }
  }

  private static void store(DataCall call, int key, List<byte @Nullable []> result) {
    ListValue list = new ListValue(call.engine().encodingLimits());
    for (byte @Nullable [] each : result) {
      list.push(true, Slice.of(each == null ? NOTHING : each));
    }
    CollectionCommandSupport.store(call, key, list, LIST, "sortstore", result.size());
  }
}
