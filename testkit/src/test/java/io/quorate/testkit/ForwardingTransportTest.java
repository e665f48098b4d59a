package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

final class ForwardingTransportTest {
    @Test
    void noMethodOfATransportKeepsItsDefault() {
        assertThat(ForwardingTransport.class.getMethods()).noneMatch(Method::isDefault);
    }
}
