package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SkipCounterTest {

  private static final Endpoint ADDRESS = new Endpoint("10.0.0.2", 6379);
  private static final long FULL_BACKLOG = 0;

  private final SkipCounter skips = new SkipCounter();
  private LastInfo last = LastInfo.NONE;
  private long offset = 500;
  private long backlogStart = 1;
  private boolean leads;
  private boolean isLossless = true;

  private static String module(int version) {
    return "module:name=bf,ver=" + version + ",api=1,filters=0\r\n";
  }

  private static String failed(String command, long calls) {
    return "# Commandstats\r\ncmdstat_%s:calls=99,usec=1,rejected_calls=0,failed_calls=%d\r\n"
        .formatted(command, calls);
  }

  private NodeInfo info(long errors, String more) {
    return NodeInfo.parse(
        """
        run_id:a
        role:slave
        master_link_status:up
        master_replid:b
        second_repl_offset:-1
        master_repl_offset:%1$d
        slave_repl_offset:%1$d
        repl_backlog_active:1
        repl_backlog_size:1000
        repl_backlog_histlen:%2$d
        repl_backlog_first_byte_offset:%3$d
        unexpected_error_replies:%4$d
        total_error_replies:%4$d
        """
                .formatted(offset, backlogStart == FULL_BACKLOG ? 1_000 : 10, backlogStart, errors)
            + more);
  }

  private void see(long errors, String more) {
    NodeInfo reply = info(errors, more);
    skips.reported(reply, last, leads, isLossless);
    last = last.updatedBy(reply, ADDRESS, at -> at, ADDRESS, LastInfo.NONE, true, false, 1);
  }

  private void see(long errors) {
    see(errors, "");
  }

  private void masterFails(String command, int version) {
    NodeInfo ofMaster = info(0, module(version) + failed(command, 1));
    skips.excuse(List.copyOf(ofMaster.keyStats().modules().failedCalls().orElseThrow().keySet()));
  }

  @Test
  void onlyAFullSyncEndsTheLackAndOnlyGrowthBringsItBack() {
    see(0);
    backlogStart = FULL_BACKLOG;
    see(1);
    assertThat(skips.lacksWrites()).isTrue();

    backlogStart = 400;
    see(1);
    assertThat(skips.lacksWrites()).as("after the backlog was enlarged").isTrue();

    offset = 2_000;
    backlogStart = 2_001;
    see(1);
    assertThat(skips.mayLackWrites()).isFalse();

    see(2);
    assertThat(skips.lacksWrites()).isTrue();
  }

  @Test
  void errorsFromBeforeTheFirstInfoAreOnlyADoubtEvenAfterAReset() {
    for (long errors : List.of(3L, 0L)) {
      see(errors);

      assertThat(skips.mayLackWrites()).isTrue();
      assertThat(skips.lacksWrites()).isFalse();
    }
  }

  @Test
  void aSupervisorThatHasSeenTheFullSyncEndsTheDoubt() {
    see(3);
    skips.wasCompleteAt(2);
    assertThat(skips.mayLackWrites()).isTrue();

    skips.wasCompleteAt(3);
    assertThat(skips.mayLackWrites()).isFalse();
  }

  @Test
  void theMastersDataIsTheGroupsData() {
    see(3);
    leads = true;
    see(3);
    leads = false;
    see(3);

    assertThat(skips.mayLackWrites()).isFalse();
  }

  @Test
  void aResetNeitherEndsAGapNorHidesTheNext() {
    see(0);
    see(2);
    see(0);
    assertThat(skips.lacksWrites()).isTrue();

    see(2);
    backlogStart = 501;
    see(2);
    see(0);
    assertThat(skips.mayLackWrites()).as("after a full sync and a reset").isFalse();

    see(1);
    assertThat(skips.lacksWrites()).isTrue();
  }

  @Test
  void atOtherLevelsAResetEndsAGap() {
    isLossless = false;
    see(0);
    see(2);
    see(0);

    assertThat(skips.mayLackWrites()).isFalse();
  }

  @Test
  void anErrorIsHarmlessOnceTheMasterHasFailedInTheSameCommand() {
    see(0, module(1));
    see(2, module(1));
    assertThat(skips.mayLackWrites()).isTrue();
    assertThat(skips.lacksWrites()).as("without the command statistics").isFalse();

    see(2, module(1) + failed("bf.add", 2));
    masterFails("bf.madd", 1);
    assertThat(skips.lacksWrites()).as("another command").isTrue();
    masterFails("bf.add", 2);
    assertThat(skips.lacksWrites()).as("another version").isTrue();
    masterFails("bf.add", 1);
    assertThat(skips.mayLackWrites()).isFalse();

    see(4, module(1) + failed("bf.add", 3));
    assertThat(skips.lacksWrites()).as("one error more than failed calls").isTrue();
  }

  @Test
  void aCommandOfTheServerItselfIsNeverHarmless() {
    see(0, module(1));
    see(1, module(1) + failed("select", 1));
    masterFails("select", 1);

    assertThat(skips.lacksWrites()).isTrue();
  }

  @Test
  void aSkipThatRestoresTheCountAfterAResetIsNoticed() {
    masterFails("bf.add", 1);
    see(0, module(1));
    see(1, module(1) + failed("bf.add", 1));
    see(1, module(1) + failed("bf.add", 0));

    assertThat(skips.lacksWrites()).isTrue();
  }
}
