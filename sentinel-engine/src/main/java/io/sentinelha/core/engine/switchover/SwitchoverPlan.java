package io.sentinelha.core.engine.switchover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.switchover.Objection.Kind;
import java.util.List;
import java.util.Optional;

/**
 * The target of a switchover, or why it is refused, as a pure function of a request and the group's
 * facts. Every entrance calls it, and differs only in what it waives.
 *
 * <p>The engine sees only which replicas are connected. The plan also knows which of them confirm
 * writes and pass the checks, and names a target whenever that makes a difference.
 */
public final class SwitchoverPlan {

  private final TargetRequest request;
  private final SwitchoverFacts facts;
  private final Optional<Endpoint> choice;

  private SwitchoverPlan(TargetRequest request, SwitchoverFacts facts) {
    this.request = request;
    this.facts = facts;
    this.choice = request.to().isPresent() ? request.to() : choose();
  }

  public static SwitchoverPlan of(TargetRequest request, SwitchoverFacts facts) {
    return new SwitchoverPlan(request, facts);
  }

  private Optional<Endpoint> choose() {
    List<Candidate> allowed = facts.ranked().stream().filter(this::isAllowed).toList();
    if (allowed.isEmpty() || mayLeaveToEngine(allowed)) {
      return Optional.empty();
    }
    // A failed check does not overrule the operator's priorities, so it only breaks a tie.
    Candidate best = allowed.get(0);
    for (Candidate replica : allowed) {
      if (facts.preference().compare(replica, best) == 0
          && against(replica).stream().noneMatch(this::refuses)) {
        return Optional.of(replica.address());
      }
    }
    return Optional.of(best.address());
  }

  /** The engine holds a named replica to fewer rules: zone-policy does not apply to it. */
  private boolean isAllowed(Candidate replica) {
    return request.limitsChoice()
        ? replica.isAvailable() && request.allows(replica)
        : replica.isEligible();
  }

  /** If any replica will do, the engine chooses better, because it does so after the pause. */
  private boolean mayLeaveToEngine(List<Candidate> allowed) {
    boolean confirmAlike = allowed.stream().map(Candidate::confirmsWrites).distinct().count() == 1;
    boolean allPass =
        facts.replicas().stream().flatMap(r -> against(r).stream()).noneMatch(this::refuses);
    return !request.limitsChoice() && confirmAlike && allPass;
  }

  private List<Objection> against(Candidate replica) {
    return facts.objections().stream()
        .filter(objection -> objection.master().equals(Optional.of(replica.address())))
        .toList();
  }

  private boolean refuses(Objection objection) {
    return objection.blocks() && request.waivers().stream().noneMatch(w -> covers(w, objection));
  }

  private boolean covers(Waiver waiver, Objection objection) {
    return switch (waiver) {
      case OLD_MASTER_FORMAT -> objection.is(Kind.DUMP_FORMAT, facts.master());
      case UNCONFIRMED_WRITES -> objection.kind() == Kind.UNCONFIRMED_WRITES;
      case ALL_CHECKS -> true;
    };
  }

  private boolean applies(Objection objection) {
    if (objection.master().isEmpty()) {
      return true;
    }
    if (objection.master().get().equals(facts.master())) {
      return preventsAnySwitchover(objection);
    }
    // An address that the supervisor spells differently could mean any replica.
    return choice.isEmpty() || !facts.hasNode(choice.get()) || objection.master().equals(choice);
  }

  /** The engine aborts if it cannot pause the old master, whichever replica it chose. */
  private boolean preventsAnySwitchover(Objection objection) {
    return objection.blocks() && objection.is(Kind.PERMISSION, facts.master());
  }

  /**
   * The replica to request from the engine; empty if any choice of the engine will do.
   *
   * @throws IllegalStateException if the switchover is refused
   */
  public Optional<Endpoint> target() {
    if (isRefused()) {
      throw new IllegalStateException("a refused switchover has no target: " + request);
    }
    return choice;
  }

  public boolean isRefused() {
    return isZoneEmpty() || !refusals().isEmpty();
  }

  /** Whether the requested zone has no replica that could be promoted. No waiver changes that. */
  public boolean isZoneEmpty() {
    return request.zone().isPresent() && choice.isEmpty();
  }

  /** The objections that refuse the switchover. */
  public List<Objection> refusals() {
    return facts.objections().stream().filter(o -> applies(o) && refuses(o)).toList();
  }

  /** The objections that are minor, or waived. */
  public List<Objection> warnings() {
    return facts.objections().stream().filter(o -> applies(o) && !refuses(o)).toList();
  }

  /** Whether the switchover could succeed with this further waiver. */
  public boolean wouldPassWith(Waiver waiver) {
    return !isZoneEmpty()
        && refusals().stream().allMatch(o -> covers(waiver, o) && !preventsAnySwitchover(o));
  }

  /** The best replica that would pass without any waiver, to suggest after a refusal. */
  public Optional<Endpoint> alternative() {
    return facts.ranked().stream()
        .filter(Candidate::isAvailable)
        .map(Candidate::address)
        .filter(replica -> !of(TargetRequest.of(Optional.of(replica)), facts).isRefused())
        .findFirst();
  }

  /** The refusals with their remedies, on several lines. */
  public String refusalText() {
    StringBuilder text = new StringBuilder(facts.master() + " stays the master:");
    for (Objection objection : refusals()) {
      text.append("\n  ").append(TextValidator.visible(objection.text()));
      text.append("\n    to do: ").append(TextValidator.visible(objection.remedy()));
    }
    return text.toString();
  }
}
