package io.sentinelha.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.session.LinkLoss;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CloseInquiriesTest {
  private static final Backend SERVER =
      new Backend(InetSocketAddress.createUnresolved("a", 1), "1");

  private final CloseInquiries inquiries = new CloseInquiries();
  private final List<LinkLoss> answers = new ArrayList<>();

  private void inquire(Backend answering, String role, long now) {
    inquiries.add(new CloseInquiries.Inquiry(SERVER, 10, answers::add));
    inquiries.onReportRequested();
    inquiries.onReport(answering, role, now);
  }

  @Test
  void onlyARecentRoleChangeOrARestartHidesAClose() {
    inquire(SERVER, "master", 100);
    inquire(SERVER, "replica of b", 200);
    inquire(SERVER, "replica of b", 300);
    inquire(SERVER, "replica of b", 300 + CloseInquiries.SWITCH_MILLIS);
    inquire(new Backend(SERVER.socket(), "2"), "replica of b", 9_000);

    assertThat(answers)
        .containsExactly(
            LinkLoss.DISMISSED,
            LinkLoss.SWITCH,
            LinkLoss.SWITCH,
            LinkLoss.DISMISSED,
            LinkLoss.CRASH);
  }

  @Test
  void reportThatWasRequestedBeforeTheCloseProvesNothing() {
    inquiries.onReportRequested();
    inquiries.add(new CloseInquiries.Inquiry(SERVER, 10, answers::add));
    inquiries.onReport(SERVER, "master", 100);

    assertThat(answers).isEmpty();
    assertThat(inquiries.needsReport()).isTrue();
  }

  @Test
  void withoutInfoOnlyASurvivingConnectionShowsAHealthyServer() {
    inquire(SERVER, "", 100);
    inquiries.onConnected(150);
    inquire(SERVER, "", 200);

    assertThat(answers).containsExactly(LinkLoss.DISMISSED, LinkLoss.CRASH);
  }
}
