package io.sentinelha.cli.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.JsonReplies;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ModeLinesTest {

  private static GroupStatus group(String json) {
    return JsonReplies.read(json.replace('\'', '"'), GroupStatus.class, "a supervisor");
  }

  @Test
  void onlyGroupsThatAreNotPrimariesGetALineAndTheLargestLagComesFirst() {
    List<GroupStatus> groups =
        List.of(
            group("{'name':'older'}"),
            group("{'name':'a','role':'primary'}"),
            group(
                "{'name':'b','role':'standby','standby':{'source':'h:1','linked':true,'lagMillis':340}}"),
            group("{'name':'c','role':'standby','standby':{'lagMillis':240000}}"),
            group("{'name':'d','role':'stopped'}"));

    assertThat(ModeLines.of(groups))
        .containsExactly(
            "d is a stopped source: it serves reads, and refuses writes",
            "c is a standby, 4 min behind; its link is down",
            "b is a standby of h:1, 0.3 s behind");
  }

  @Test
  void aFleetOfStandbysIsCounted() {
    assertThat(ModeLines.of(Collections.nCopies(50, group("{'name':'a','role':'seeding'}"))))
        .hasSize(11)
        .endsWith("... and 40 more that are not primaries");
  }

  @Test
  void aSourceShowsItsLink() {
    assertThat(ModeLines.of(List.of(group("{'name':'a','links':[{'host':'p','node':'n:1'}]}"))))
        .containsExactly("a has a standby: its link at p replicates from n:1");
  }
}
