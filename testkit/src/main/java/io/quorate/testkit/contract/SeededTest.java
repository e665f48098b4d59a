package io.quorate.testkit.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** A test with a random cluster. It runs with several seeds: 1, 2, ... */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@ArgumentsSource(SeededTest.Seeds.class)
@interface SeededTest {
    /** The number of seeds. */
    int value();

    /** Provides the seeds. */
    final class Seeds extends AnnotationBasedArgumentsProvider<SeededTest> {
        @Override
        protected Stream<? extends Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, SeededTest test) {
            long first = Long.getLong("quorate.seed", 1);
            long usual = Math.min(test.value(), Long.getLong("scenario.max-seeds", Long.MAX_VALUE));
            return LongStream.range(first, first + Long.getLong("simulator.seeds", usual))
                    .mapToObj(Arguments::of);
        }
    }
}
