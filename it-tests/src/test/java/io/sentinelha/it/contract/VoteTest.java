package io.sentinelha.it.contract;

import io.sentinelha.it.contract.LoneSupervisor.Outcome;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Votes are granted, refused, reported and persisted as by redis-sentinel. */
@SharesCores
final class VoteTest {

  private static final String ASK = "sentinel is-master-down-by-addr 127.0.0.1 {P} ";

  @AutoClose private SeparateGroups pair;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    pair = SeparateGroups.start(directory);
  }

  @Test
  void oneVoteInAnEpochFirstComeFirstServed() throws IOException {
    for (String rest :
        List.of(
            "0 *",
            "0 {A}",
            "5 {A}",
            "5 {B}",
            "3 {B}",
            "6 {B}",
            "6 *",
            "7 {ME}",
            "8 short",
            "9 ''",
            "9 {A}",
            "10 *",
            "10 \"a b\"",
            "11 **",
            "11 {A}")) {
      pair.assertSame(ASK + rest);
    }
    pair.assertSame("sentinel is-master-down-by-addr 127.0.0.1 1 12 {A}");
    pair.assertSame("sentinel is-master-down-by-addr localhost {P} 12 {A}");
    pair.assertSame(ASK + "12 \"two\\r\\nlines\"");
    pair.assertSame(ASK + "9223372036854775808 {A}");
    pair.assertSame(ASK + "18446744073709551615 {A}");
    pair.assertSame(ASK + "x {A}");
  }

  @Test
  void aRestartForgetsTheNameButNotTheVote() throws IOException, InterruptedException {
    pair.assertSame(ASK + "6 {B}");
    pair.real.restartSupervisor();
    pair.ours.restartSupervisor();

    for (String rest : List.of("6 {B}", "6 {A}", "5 {A}", "7 {A}", "7 {B}")) {
      pair.assertSame(ASK + rest);
    }
  }

  @Test
  void aDownMasterIsReportedAsDownExceptInTilt() throws IOException, InterruptedException {
    for (LoneSupervisor solo : List.of(pair.real, pair.ours)) {
      solo.take("sentinel set mymaster down-after-milliseconds 500");
      solo.group.primary().kill();
      solo.events().await("+sdown master mymaster");
    }
    pair.real.awaitStablyDown();
    pair.real.events().take();
    pair.ours.events().take();
    for (String rest : List.of("0 *", "1 {A}", "1 {B}")) {
      pair.assertSame(ASK + rest);
    }
    pair.assertSoonSame("sentinel master mymaster");
    pair.assertSoonSame("sentinel ckquorum mymaster");
    pair.assertSoonSame("info sentinel");
    for (LoneSupervisor solo : List.of(pair.real, pair.ours)) {
      // With this trigger, every timer tick enters TILT mode.
      solo.take("sentinel debug tilt-trigger 1 tilt-period 3600000");
      solo.events().await("+tilt");
    }
    for (String rest : List.of("1 *", "2 {A}", "2 {B}")) {
      pair.assertSame(ASK + rest);
    }
  }

  /** Such an epoch could not be incremented, so no further election would be possible. */
  @Test
  void outOfRangeEpochsAreIgnored() throws IOException {
    pair.assertSame(ASK + "6 {B}");
    Outcome unmoved = new Outcome("*3|:0|$40|" + LoneSupervisor.ID_B + "|:6|", List.of());

    pair.assertDiffers(ASK + "-1 {A}", unmoved);
    pair.assertDiffers(ASK + "9223372036854775807 {A}", unmoved);
  }

  /** redis-sentinel truncates the ID at a zero byte. No real ID contains one. */
  @Test
  void aZeroByteInACandidatesIdIsKept() throws IOException {
    pair.assertDiffers(
        ASK + "1 \"a\\x00b\"",
        new Outcome("*3|:0|$3|a\0b|:1|", List.of("+new-epoch 1", "+vote-for-leader a\0b 1")));
  }
}
