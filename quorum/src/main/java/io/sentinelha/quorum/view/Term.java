package io.sentinelha.quorum.view;

/**
 * Identifies one view change, and the time in office of the master that it chooses.
 *
 * @param epoch of the supervisors' election
 * @param nonce drawn by the leader, because supervisors that lost their state reuse epochs. A
 *     master without supervisors counts its restarts here
 */
public record Term(long epoch, long nonce) implements Comparable<Term> {

  public static final Term NONE = new Term(0, 0);

  public boolean isAfter(Term other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Term other) {
    return epoch != other.epoch
        ? Long.compare(epoch, other.epoch)
        : Long.compare(nonce, other.nonce);
  }

  @Override
  public String toString() {
    return epoch + "." + nonce;
  }
}
