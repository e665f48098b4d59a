package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.api.Codec;
import io.quorate.testkit.TestCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Text that was cut within an emoji is either kept exactly or refused. */
class ExactTextTest {
    private static final String WHOLE = "sale \ud83d\ude00";
    private static final String CUT = WHOLE.substring(0, WHOLE.length() - 1);

    private final TestCluster<?> cluster = TestCluster.of(1, Coordination.MACHINE);
    private final Coordination coordination = Coordination.of(cluster.client());

    private static final class Utf16 implements Codec<String> {
        @Override
        public byte[] encode(String value) {
            ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * value.length());
            bytes.asCharBuffer().put(value);
            return bytes.array();
        }

        @Override
        public String decode(ByteBuffer bytes) {
            return bytes.asCharBuffer().toString();
        }
    }

    @AfterEach
    void close() {
        coordination.close();
    }

    private static String value(VersionedMap<String> map, String key) {
        return map.get(key).join().orThrow().orElseThrow().value();
    }

    @Test
    void aMapRefusesAValueThatItsCodecWouldChange() {
        VersionedMap<String> map = coordination.map("titles", Codec.text());
        map.put("shop", WHOLE).join().orThrow();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> map.put("shop", CUT))
                .withMessageContaining("half of a surrogate pair")
                .withMessageNotContaining("sale");
        assertThatIllegalArgumentException().isThrownBy(() -> map.replace("new", 0, "\ude00 off"));
        assertThat(value(map, "shop")).isEqualTo(WHOLE);
    }

    @Test
    void aMapAcceptsHalfAPairIfItsCodecKeepsIt() {
        VersionedMap<String> map = coordination.map("titles", new Utf16());
        map.put("shop", CUT).join().orThrow();
        assertThat(value(map, "shop")).isEqualTo(CUT);
    }

    @Test
    void keysAndNamesDifferFromThoseWithAQuestionMark() throws InterruptedException {
        coordination.map(CUT, Codec.text()).put(CUT, "kept").join().orThrow();
        coordination.counter(CUT).add(2).join().orThrow();
        cluster.restartFromSnapshot("n1");

        assertThat(value(coordination.map(CUT, Codec.text()), CUT)).isEqualTo("kept");
        assertThat(coordination.map(CUT, Codec.text()).get("sale ?").join().orThrow())
                .isEmpty();
        assertThat(coordination.map("sale ?", Codec.text()).get(CUT).join().orThrow())
                .isEmpty();
        assertThat(coordination.counter("sale ?").add(1).join().orThrow()).isEqualTo(1);
        assertThat(coordination.lock(CUT).tryAcquire(Duration.ofMinutes(1))).isPresent();
        assertThat(coordination.lock("sale ?").tryAcquire(Duration.ofMinutes(1)))
                .isPresent();
    }
}
