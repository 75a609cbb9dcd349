package io.sentinelha.group;

import java.util.concurrent.Callable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that starts a fresh group for each test with a {@link LocalGroup} parameter,
 * and closes it afterwards. A group requested by {@code @BeforeAll} serves the whole class.
 */
public final class LocalGroupExtension
    implements ParameterResolver, AfterEachCallback, AfterAllCallback {

  private final Callable<? extends LocalGroup<?>> starter;

  /** Uses a {@link JvmGroup}; for {@code @ExtendWith}. */
  public LocalGroupExtension() {
    this(JvmGroup::start);
  }

  /** Uses any kind of group; for {@code @RegisterExtension}. */
  public LocalGroupExtension(Callable<? extends LocalGroup<?>> starter) {
    this.starter = starter;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return LocalGroup.class.isAssignableFrom(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Object group = store(context).get(this);
    if (group == null) {
      try {
        group = starter.call();
      } catch (Exception e) {
        throw new ParameterResolutionException("the group did not start: " + e.getMessage(), e);
      }
      store(context).put(this, group);
    }
    return group;
  }

  /** JUnit closes stored values automatically only since 5.13. */
  @Override
  public void afterEach(ExtensionContext context) {
    if (store(context).remove(this) instanceof LocalGroup<?> group) {
      group.close();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    afterEach(context);
  }

  private static ExtensionContext.Store store(ExtensionContext context) {
    return context.getStore(ExtensionContext.Namespace.create(LocalGroupExtension.class));
  }
}
