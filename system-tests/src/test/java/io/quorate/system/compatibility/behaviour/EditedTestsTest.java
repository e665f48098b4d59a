package io.quorate.system.compatibility.behaviour;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class EditedTestsTest {
    private static final String RELEASED = """
            class SumTest {
                static final int MOST = 9;
                @Test void adds() {
                    var expected = List.of(1, 2);
                    assertThat(sum(2, 2)).as("sum").isEqualTo(4);
                    assertThat(parts()).isEqualTo(expected).hasSizeLessThan(MOST);
                    assertTrue(open()); close(); assertTrue(open());
                    await().untilAsserted(() -> assertThat(text()).isEqualTo("a b"));
                    refuses("x");
                }
                @ParameterizedTest @CsvSource({"1, one", "2, two"}) void names(int n, String name) {}
                @ParameterizedTest @MethodSource("pairs") void halves(int n, int half) {}
                static Stream<Arguments> pairs() { return Stream.of(arguments(8, 4)); }
                void refuses(String text) { assertThat(parse(text)).isEmpty(); }
            }
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            isEqualTo(4)                  | isEqualTo(5)                   | adds
            sum(2, 2)                     | sum(1, 3)                      | adds
            .hasSizeLessThan(MOST)        | ''                             | adds
            MOST = 9                      | MOST = 90                      | adds
            List.of(1, 2)                 | List.of(1)                     | adds
            close(); assertTrue           | close(); assertFalse           | adds
            "a b"                         | "a  b"                         | adds
            refuses("x")                  | refuses("y")                   | adds
            refuses("x");                 | // refuses("x");               | adds
            void adds                     | void sums                      | adds
            @Test void                    | void                           | adds
            @Test void                    | @Test @Disabled("slow") void   | adds
            2, two                        | 2, deux                        | names
            arguments(8, 4)               | arguments(8, 3)                | pairs
            isEmpty()                     | isNotNull()                    | refuses
            """)
    void anEditIsReported(String old, String edit, String method) throws IOException {
        assertThat(after("SumTest", old, edit).lost()).containsOnlyKeys("SumTest#" + method);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sum(2, 2))              | sum( 2, /* twice */ 2 ) )
            as("sum")               | as("the sum")
            isEqualTo(4)            | isEqualTo(4).isPositive()
            close();                | stop(); assertFalse(busy());
            "2, two"                | "2, two", "3, three"
            arguments(8, 4)         | arguments(8, 4), arguments(6, 3)
            refuses("x");           | more(); } void more() { refuses("x");
            assertThat(parse(text)) | check(text); } void check(String text) { assertThat(parse(text))
            """)
    void anAdditionOrARefactoringIsNotReported(String old, String edit) throws IOException {
        assertThat(after("SumTest", old, edit).lost()).isEmpty();
    }

    @Test
    void aTestMayMoveToAnotherClass() throws IOException {
        assertThat(after("TotalTest", "SumTest", "TotalTest").lost()).isEmpty();
    }

    @Test
    void aNamesakeInAnotherClassDoesNotReplaceATest() {
        SourceMethod raft = new SourceMethod("RaftTest", "elects", true, List.of("assertTrue(leads())"));
        SourceMethod paxos = new SourceMethod("PaxosTest", "elects", true, raft.expectations());

        assertThat(new EditedTests(List.of(raft, paxos), List.of(paxos)).lost()).containsOnlyKeys("RaftTest#elects");
    }

    @Test
    void aDisabledClassLosesAllItsTests() throws IOException {
        assertThat(after("SumTest", "class", "@Disabled class").lost().values())
                .filteredOn(lost -> lost.contains("the whole test"))
                .hasSize(3);
    }

    private EditedTests after(String file, String old, String edit) throws IOException {
        assertThat(RELEASED).contains(old);
        return new EditedTests(parse("SumTest", RELEASED), parse(file, RELEASED.replace(old, edit)));
    }

    private List<SourceMethod> parse(String file, String source) throws IOException {
        return SourceMethod.in(List.of(Files.writeString(directory.resolve(file + ".java"), source)));
    }
}
