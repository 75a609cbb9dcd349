package io.sentinelha.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.extension.AfterClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.BeforeClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs a test class twice: the daemons in its JVM use BoringSSL, and then the JDK's provider. */
@ClassTemplate
@ExtendWith(EachTlsProvider.Providers.class)
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface EachTlsProvider {

  /** Supplies the two runs. */
  final class Providers implements ClassTemplateInvocationContextProvider {

    private static final String PROPERTY = "sentinel.tls-provider";

    @Override
    public boolean supportsClassTemplate(ExtensionContext context) {
      return true;
    }

    @Override
    public Stream<ClassTemplateInvocationContext> provideClassTemplateInvocationContexts(
        ExtensionContext context) {
      return Stream.of(new Run("native"), new Run("jdk"));
    }

    private record Run(String provider) implements ClassTemplateInvocationContext {

      @Override
      public String getDisplayName(int index) {
        return provider;
      }

      @Override
      public List<Extension> getAdditionalExtensions() {
        BeforeClassTemplateInvocationCallback set = run -> System.setProperty(PROPERTY, provider);
        AfterClassTemplateInvocationCallback clear = run -> System.clearProperty(PROPERTY);
        return List.of(set, clear);
      }
    }
  }
}
