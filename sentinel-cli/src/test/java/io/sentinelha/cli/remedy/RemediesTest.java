package io.sentinelha.cli.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.status.FindingCode;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every finding's remedy ends that finding. {@code -Dremedies=REGEX} selects cases by their names,
 * also slow ones.
 */
final class RemediesTest {

  private static final List<Class<?>> CASES =
      List.of(
          StandbyCases.class,
          LosslessCases.class,
          SupervisorCases.class,
          TlsCases.class,
          MasterCases.class,
          ReplicaCases.class,
          SetupCases.class);

  private static final Path PAGE = Path.of("..", "docs", "findings.md");
  private static final String UNTESTED = "## Remedies without a test";

  /** The cases mostly wait. */
  private static final int AT_ONCE = 6;

  private static Stream<Method> cases() {
    return CASES.stream()
        .flatMap(type ->
            Stream.of(type.getDeclaredMethods()).sorted(Comparator.comparing(Method::getName)))
        .filter(method -> method.isAnnotationPresent(Ends.class));
  }

  @Test
  void everyFindingHasACaseOrAReasonInTheManual() throws IOException {
    Set<FindingCode> untested = EnumSet.allOf(FindingCode.class);
    cases()
        .flatMap(method -> Stream.of(method.getAnnotation(Ends.class).value()))
        .forEach(untested::remove);
    String page = Files.readString(PAGE);
    Stream<String> listed =
        Pattern.compile("(?m)^\\| `([\\w-]+)` \\| \\w.+ \\|$")
            .matcher(page.substring(page.indexOf(UNTESTED)))
            .results()
            .map(row -> row.group(1));

    assertThat(untested)
        .extracting(FindingCode::wireName)
        .as("the findings without a case, against '%s' in %s", UNTESTED, PAGE)
        .containsExactlyInAnyOrderElementsOf(listed.toList());
  }

  @TestFactory
  @NeedsRedis
  @NeedsLinux
  List<DynamicTest> theRemedyEndsTheFinding(@TempDir Path directory) {

    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    List<DynamicTest> tests = new ArrayList<>();
    for (Method method : cases().filter(RemediesTest::isSelected).toList()) {
      Future<?> result = threads.submit(() -> run(method, directory.resolve(method.getName())));
      tests.add(DynamicTest.dynamicTest(method.getName(), result::get));
    }
    threads.shutdown();
    return tests;
  }

  private static boolean isSelected(Method method) {
    String names = System.getProperty("remedies");
    return names == null
        ? Soak.isOn() || !method.getAnnotation(Ends.class).slow()
        : method.getName().matches(names);
  }

  private static void run(Method method, Path directory) {
    try (RemedyGroup group = new RemedyGroup(directory)) {
      method.invoke(null, group);
      assertThat(group.ended).contains(method.getAnnotation(Ends.class).value());
    } catch (InvocationTargetException e) {
      throw new AssertionError(method.getName(), e.getCause());
    } catch (IOException | IllegalAccessException e) {
      throw new AssertionError(method.getName(), e);
    }
  }
}
