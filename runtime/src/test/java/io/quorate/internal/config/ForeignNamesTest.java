package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A framework's binder copies environment variables into the settings. The Spring Boot starter tests the names. */
class ForeignNamesTest {
    private static final Map<String, String> VARIABLES = Map.of(
            "QUORATE_SECRET", "abc", "QUORATE_TLS_PASSWORD", "def", "QUORATE_VERSION", "1", "QUORATE_SECRTE", "abc");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            secret  | abc                                  | true
            secret  | other                                | false
            secrte  | abc                                  | false
            version | 1                                    | true
            home    | 1                                    | false
            tls     | { password = def }                   | true
            tls     | { password = def, directory = here } | false
            """)
    void onlyTheCopyOfAForeignVariableIsDropped(String key, String value, boolean dropped) {
        ForeignNames names = new ForeignNames(
                ReferenceSettings.load(List.of(getClass().getClassLoader())).root());
        var given = ConfigFactory.parseString("it = " + value).getValue("it");

        assertThat(names.includeCopy(List.of("quorate", key), given, VARIABLES::get))
                .isEqualTo(dropped);
    }
}
