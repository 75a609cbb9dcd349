package io.sentinelha.core.lifecycle.volume;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.lifecycle.volume.RollCall.Wait;
import io.sentinelha.core.lifecycle.volume.VolumeReport.Server;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a pod logs while a {@link RollCall} makes it wait: the reason, and how to end the wait. */
record WaitAdvice(String masterName, VolumeReport asker, VolumeRanking ranking) {

  Wait missing(List<String> pods) {
    return new Wait(
        "the group waits for %s, whose volume may have the latest data"
            .formatted(String.join(" and ", pods)),
        "If it cannot be started, give up the writes that only it has: " + goOn());
  }

  Wait scaledAway(String lastMaster) {
    return new Wait(
        "the last master, %s, is not among the pods".formatted(lastMaster),
        "Raise replica.replicaCount, or " + goOn());
  }

  Wait emptyChoice() {
    return new Wait(
        "this pod's volume is empty, so it would erase %s"
            .formatted(
                ranking.volumes().stream().map(r -> r.pod().toString()).collect(joining(" and "))),
        "Instead, " + takeOver(suggested()));
  }

  Wait unranked() {
    long newest = writtenLast().map(VolumeReport::writtenAt).orElse(0L);
    Function<VolumeReport, String> age =
        r -> r.writtenAt() == newest ? "last" : (newest - r.writtenAt()) + " ms earlier";
    return new Wait(
        "the volumes do not show which has the latest data (%s)"
            .formatted(volumes(r -> "epoch " + r.lastEpoch() + ", written " + age.apply(r))),
        "None is erased until you choose one. If the nodes' clocks agree, "
            + takeOver(suggested()));
  }

  Wait disputed() {
    return new Wait(
        "the volumes are of different installations (%s)"
            .formatted(volumes(r -> "group " + r.groupId() + ", epoch " + r.lastEpoch())),
        "With the POD whose data the group should keep, " + takeOver("POD"));
  }

  Wait foreign() {
    return new Wait(
        "this volume is of another installation, and a start would erase it",
        ("To discard it, run 'kubectl -n %1$s delete pvc/data-%2$s pod/%2$s'."
                + " To discard the running group's data instead, set replica.replicaCount to 0, delete the claims of the pods that ran a server, and set the count back")
            .formatted(asker.pod().namespace(), asker.pod()));
  }

  private String goOn() {
    if (asker.server() == Server.BUNDLED) {
      return takeOver(asker.pod().toString()) + ", and the same for each other waiting pod";
    }
    String failover =
        ". When the pods have started their servers, run 'sentinel failover %s' in a supervisor's pod. If it asks which copy to keep, name the pod that you chose"
            .formatted(masterName);
    return takeOver(suggested()) + (asker.server() == Server.LOSSLESS ? failover : "");
  }

  private String takeOver(String pod) {
    return "run 'kubectl -n %s exec %s -- bash /config/take-over.sh'"
        .formatted(asker.pod().namespace(), pod);
  }

  private String suggested() {
    return ranking
        .best()
        .filter(ranking::isCertain)
        .or(this::writtenLast)
        .orElse(asker)
        .pod()
        .toString();
  }

  private Optional<VolumeReport> writtenLast() {
    return ranking.volumes().stream().max(Comparator.comparingLong(VolumeReport::writtenAt));
  }

  private String volumes(Function<VolumeReport, String> details) {
    return ranking.volumes().stream()
        .map(r -> r.pod() + ": " + details.apply(r))
        .collect(joining("; "));
  }
}
