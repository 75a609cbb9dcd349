package io.sentinelha.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.roster.Letter;
import io.sentinelha.quorum.roster.Member;
import io.sentinelha.quorum.roster.Message;
import io.sentinelha.quorum.roster.NodeName;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PostTest {

  private static final NodeName SELF = NodeName.parse("a@10.0.0.1");
  private static final NodeName MEMBER = NodeName.parse("b@10.0.0.1");
  private static final NodeName REMOVED = NodeName.parse("c@10.0.0.1");
  private static final Letter LETTER = new Letter("c", new Member(SELF, "1"), new Message.Hail());

  private final List<byte[]> sent = new ArrayList<>();
  private final List<NodeName> hungUp = new ArrayList<>();
  private final Post post = new Post((to, message) -> sent.add(message), hungUp::add);

  @Test
  void anIdleNodeIsDisconnected() {
    post.send(REMOVED, LETTER, 0);
    for (long now = 0; now < 3 * Post.IDLE_MILLIS; now += 1_000) {
      post.send(MEMBER, LETTER, now);
      post.dropIdle(now);
    }

    assertThat(hungUp).containsExactly(REMOVED);
  }

  @Test
  void anEnvelopeThatNamesAnotherSenderIsIgnored() {
    post.send(MEMBER, LETTER, 0);

    assertThat(Post.read(SELF, sent.get(0))).contains(LETTER);
    assertThat(Post.read(MEMBER, sent.get(0))).isEmpty();
  }
}
