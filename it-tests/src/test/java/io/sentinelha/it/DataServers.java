package io.sentinelha.it;

import io.sentinelha.group.ProcessGroup;
import java.util.List;
import java.util.stream.Stream;

/** Which programs run as the data servers of a group. The first server is the initial master. */
public enum DataServers {
  BUNDLED,
  REDIS,
  MIXED;

  /**
   * The command line of each server, as in {@link ProcessGroup.Setup}.
   *
   * @param directives for all of them, in the form {@code --name value}
   */
  public List<List<String>> commands(String... directives) {
    List<String> outer = this == REDIS ? Product.REDIS_SERVER : Product.SERVER;
    List<String> middle = this == BUNDLED ? Product.SERVER : Product.REDIS_SERVER;
    return Stream.of(outer, middle, outer)
        .map(program -> Stream.concat(program.stream(), Stream.of(directives)).toList())
        .toList();
  }
}
