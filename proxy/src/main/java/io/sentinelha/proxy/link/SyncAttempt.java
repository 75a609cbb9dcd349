package io.sentinelha.proxy.link;

/** Watches one admitted session on the control thread, and reports its outcome to the admission. */
final class SyncAttempt {

  /** A buffer can still overflow while the head catches up after its snapshot. */
  private static final long SETTLED_MILLIS = 10_000;

  private final LinkSession session;
  private final SyncPlan plan;
  private final SyncAdmission admission;
  private final YieldRule yieldRule;
  private final long beganAt;
  private long settlesAt = Long.MAX_VALUE;
  private boolean hasSucceeded;

  SyncAttempt(LinkSession session, SyncPlan plan, SyncAdmission admission, long now) {
    this.session = session;
    this.plan = plan;
    this.admission = admission;
    this.yieldRule = new YieldRule(now);
    this.beganAt = now;
  }

  void onSynced(long now) {
    settlesAt = now + SETTLED_MILLIS;
    session.snapshot.ifPresent(snapshot -> admission.onLoaded(plan, snapshot));
  }

  /**
   * @param completeAt when the source last had no more than the head has
   */
  void review(SourceSurvey survey, long completeAt, long now) {
    if (!hasSucceeded && completeAt >= settlesAt) {
      hasSucceeded = true;
      admission.backoff.reset();
    }
    if (admission.supersedes(plan)) {
      session.fail(LinkSession.FULL_SYNC_ORDERED);
      return;
    }
    survey
        .info(plan.server())
        .flatMap(
            info -> yieldRule.whyLeave(info, session.progress(), admission.choice(survey), now))
        .ifPresent(session::fail);
  }

  void onEnded(SourceSurvey survey, long now) {
    if (session.wasRefused) {
      admission.onRefused(plan.server(), survey, now);
    }
    if (session.snapshot.isPresent() && !hasSucceeded && !admission.supersedes(plan)) {
      admission.backoff.onFailure(beganAt, now, cause(survey));
    }
  }

  private String cause(SourceSurvey survey) {
    if (session.wasDropped) {
      String limit =
          survey.info(plan.server()).map(SourceInfo::replicaBufferLimit).orElse("unknown");
      return "%s closed the connection. Usually the writes during the sync have exceeded its client-output-buffer-limit for replicas (%s): see its log, and raise that"
          .formatted(plan.server(), limit);
    }
    return session.failure.isEmpty()
        ? "the head closed the connection: see its log"
        : session.failure;
  }
}
