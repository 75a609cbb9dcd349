package io.sentinelha.server.store.collection;

import static io.sentinelha.server.store.packed.LittleEndian.DOUBLES;

import java.util.Arrays;

/** A small sorted set: a listpack of members and a parallel array of scores. */
final class PackedZset {

  private static final int INITIAL_CAPACITY = 4;

  final MutableListpack members;
  private double[] scores;

  PackedZset() {
    this(new MutableListpack(), new double[INITIAL_CAPACITY]);
  }

  private PackedZset(MutableListpack members, double[] scores) {
    this.members = members;
    this.scores = scores;
  }

  PackedZset copy() {
    return new PackedZset(members.copy(), scores.clone());
  }

  int size() {
    return members.count();
  }

  long memory() {
    return MutableListpack.OVERHEAD + 40L + members.capacity() + 8L * scores.length;
  }

  double score(int index) {
    return scores[index];
  }

  /** Adds a new member. */
  void add(double score, byte[] member, int from, int length, ElementView scratch) {
    int size = size();
    int at = (int) below(score, false);
    int offset = members.at(at);
    while (at < size && scores[at] == score) {
      members.read(offset, scratch);
      if (compare(scratch, member, from, length) > 0) {
        break;
      }
      offset = members.next(offset);
      at++;
    }
    members.insert(offset, member, from, length);
    if (size == scores.length) {
      scores = Arrays.copyOf(scores, size + Math.max(INITIAL_CAPACITY, size / 2));
    }
    System.arraycopy(scores, at, scores, at + 1, size - at);
    scores[at] = score + 0.0; // Turns -0 into 0, as Redis's listpacks do.
  }

  void remove(int index) {
    members.remove(members.at(index), 1);
    System.arraycopy(scores, index + 1, scores, index, size() - index);
  }

  /** Counts members with a lower score, or with {@code orEqual} a lower or equal one. */
  long below(double score, boolean orEqual) {
    int size = size();
    int at = 0;
    while (at < size && (orEqual ? scores[at] <= score : scores[at] < score)) {
      at++;
    }
    return at;
  }

  /** Counts members from rank {@code first} on that sort before, or equal, the given bytes. */
  long belowText(
      int first, byte[] text, int from, int length, boolean orEqual, ElementView scratch) {
    int index = first;
    for (int at = members.at(first); at < members.end(); at = members.next(at)) {
      members.read(at, scratch);
      int order = compare(scratch, text, from, length);
      if (orEqual ? order > 0 : order >= 0) {
        break;
      }
      index++;
    }
    return (long) index - first;
  }

  private static int compare(ElementView one, byte[] text, int from, int length) {
    return Arrays.compareUnsigned(
        one.array(), one.start(), one.start() + one.length(), text, from, from + length);
  }

  int packedLength() {
    return PackedEncoding.length(members) + Double.BYTES * size();
  }

  void pack(byte[] into, int at) {
    int start = PackedEncoding.ZSET.begin(into, at, size());
    for (int i = 0; i < size(); i++) {
      DOUBLES.set(into, start + Double.BYTES * i, scores[i]);
    }
    members.copyTo(into, start + Double.BYTES * size());
  }

  static PackedZset unpack(byte[] bytes, int from, int count) {
    double[] scores = new double[count + 1];
    for (int i = 0; i < count; i++) {
      scores[i] = (double) DOUBLES.get(bytes, from + Double.BYTES * i);
    }
    return new PackedZset(MutableListpack.over(bytes, from + Double.BYTES * count, count), scores);
  }
}
