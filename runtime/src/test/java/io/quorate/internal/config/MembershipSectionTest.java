package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.quorate.api.Problem;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.internal.setup.ReplicaSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MembershipSectionTest extends ConfCase {
    private static final String THREE = "members { n2 = \"b:2\", n3 = \"c:3\" }";
    private static final String JOINS = """
            quorate { cluster = orders, node = n4, storage = memory, transport = none }
            quorate { address = "10.0.0.4:7400", join = ["orders:7400"] }
            """;

    private ReplicaSettings settings(Config config) {
        ClassLoader loader = getClass().getClassLoader();
        return new PartsFactory(
                        config, Plugins.find(plugins, loader), ReferenceSettings.load(List.of(loader)), Overrides.NONE)
                .check()
                .settings();
    }

    private MemberSettings membership(String... lines) {
        return settings(ConfigFactory.parseString(withLines(lines))).membership();
    }

    private List<String> warnings(String text) {
        return builder().risks(ConfigFactory.parseString(text)).stream()
                .map(MembershipSectionTest::line)
                .toList();
    }

    private List<String> mistakes(String text) {
        return builder().check(ConfigFactory.parseString(text)).stream()
                .map(MembershipSectionTest::line)
                .toList();
    }

    private static String line(Problem problem) {
        return problem.key().replace("quorate.", "") + ": " + problem.text();
    }

    @Test
    void oneLineTurnsTheAutopilotOn() {
        assertThat(membership()).isEqualTo(MemberSettings.BY_HAND);
        assertThat(membership("address = \"10.0.0.1:7400\"", "autopilot.voters = 3")
                        .autopilot())
                .contains(new AutopilotSettings(3, 30_000, "", 1));
        assertThat(membership("autopilot { voters = \"5\", replace-after = 5 sec, zone = \" east \", priority = 0 }")
                        .autopilot())
                .contains(new AutopilotSettings(5, 500, "east", 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[fd00::1]:1,a:2",
                " [fd00::1]:1 , a:2, ",
                "[fd00::1]:1 a:2",
                "[fd00::1]:1;a:2;a:2",
                "\"[fd00::1]:1\", 'a:2'",
                "[\"[fd00::1]:1\", \"a:2\"]",
                "[[fd00::1]:1, a:2]"
            })
    void joinMayBeAText(String text) {
        Config config = ConfigFactory.parseString(JOINS).withValue("quorate.join", ConfigValueFactory.fromAnyRef(text));
        assertThat(settings(config).membership().join()).containsExactly("[fd00::1]:1", "a:2");
    }

    @Test
    void aNodeThatOnlyJoinsNeedsNoMembersAndNoProtocol() {
        ReplicaSettings settings = settings(ConfigFactory.parseString(JOINS));
        assertThat(settings.address()).isEqualTo("10.0.0.4:7400");
        assertThat(settings.membership().join()).containsExactly("orders:7400");
        assertThat(settings.initialCluster().members()).isEmpty();
        assertThat(warnings(JOINS)).isEmpty();
        assertThat(warnings(JOINS + "quorate.protocol = solo")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            autopilot.voters = 1                       | autopilot.voters: this is 1, but must be 3 to 99
            autopilot.voters = 4                       | autopilot.voters: 4 voters tolerate no more failures than 3; write 3 or 5
            autopilot.voters = 3.5                     | autopilot.voters: this is not a whole number
            autopilot.voters = many                    | autopilot.voters: 'many' is not
            autopilot.replace-after = 300              | autopilot.replace-after: this is 300ms, but must be 5s to
            autopilot.priority = -1                    | autopilot.priority: this is -1, but must be 0 to
            autopilot.zone = [a]                       | autopilot.zone: a list is not a text
            autopilot.zone = "a\\nb"                   | autopilot.zone: the name of a zone is one line
            autopilot = on                             | autopilot: 'on' is a value, but this is a section; write autopilot.voters = 3
            join = orders                              | join: 'orders' is not host:port
            join { n1 = "a:1" }                        | join: this is no list of addresses
            address = null                             | address: a node without members needs the address
            protocol = sollo                           | protocol:
            autopilot.voters = 3, protocol = solo, reconfiguration = joint | reconfiguration: joint refuses every change
            """)
    void aMistakeIsReportedOnce(String lines, String problem) {
        assertThat(mistakes(JOINS + "quorate {" + lines + "}"))
                .singleElement()
                .asString()
                .startsWith(problem);
    }

    /** A node with its directory serves without any address of join, so the file must start. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "n1=a:7400",
                "n1@a:7400",
                "n1/a:7400",
                "//a:7400",
                "${HOST}:7400",
                "$(HOST):7400",
                "*.kv:7400",
                "kv..svc:7400",
                "<host>:7400"
            })
    void anAddressOfJoinThatCannotBeLookedUpGetsAWarning(String address) {
        for (String others : List.of("", ", \"b:7400\"")) {
            String file = JOINS + "quorate.join = [\"" + address + "\"" + others + "]";
            assertThat(mistakes(file)).isEmpty();
            assertThat(warnings(file))
                    .singleElement()
                    .asString()
                    .startsWith("join: '" + address + "' leads to no node")
                    .contains("write only host:port");
        }
    }

    @Test
    void unusualHostsOfJoinGetNoWarning() {
        assertThat(warnings(JOINS + "quorate.join = \"kv_1:1, kv-0.kv.svc.:1, [fe80::1%eth0]:1, 10.0.0.1:1\""))
                .isEmpty();
    }

    @Test
    void anEmptyJoinIsNone() {
        assertThat(membership("join = \"\"")).isEqualTo(MemberSettings.BY_HAND);
        assertThat(mistakes(JOINS + "quorate { join = [], protocol = solo }"))
                .singleElement()
                .asString()
                .startsWith("members: there are no members");
    }

    @Test
    void firstMembersNeedAProtocolEvenWithJoin() {
        assertThat(mistakes(withLines("join = \"a:1\"", "protocol = null")))
                .singleElement()
                .asString()
                .startsWith("protocol: no protocol is chosen");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            autopilot.zone = east        | autopilot.zone: this has no effect, because the autopilot is off
            autopilot.priority = 2       | autopilot.priority: this has no effect
            autopilot.replace-after = 1m | autopilot.replace-after: this has no effect
            quorums.accept = 2           | quorums: this has no effect without members
            address = "localhost:1"      | address: only nodes on the same machine
            """)
    void aSettingWithoutItsEffectGetsAWarning(String line, String warning) {
        assertThat(warnings(JOINS + "quorate." + line))
                .singleElement()
                .asString()
                .startsWith(warning);
    }

    @Test
    void aZoneFromAnEmptyOrMissingVariableIsHarmless() {
        assertThat(warnings(JOINS + "quorate.autopilot.zone = ${?QUORATE_NO_SUCH_ZONE}"))
                .isEmpty();
        assertThat(warnings(JOINS + "quorate.autopilot.zone = \"\"")).isEmpty();
    }

    @Test
    void firstMembersAreJudgedByTheVotersToWhichTheyGrow() {
        assertThat(warnings(withLines(THREE, "members.n4 = \"d:4\"", "autopilot.voters = 5")))
                .isEmpty();
        assertThat(warnings(withLines(THREE, "members.n4 = \"d:4\"", "autopilot.voters = 3")))
                .singleElement()
                .asString()
                .contains("use an odd number");
        assertThat(warnings(withLines("autopilot.voters = 3"))).isEmpty();
    }
}
