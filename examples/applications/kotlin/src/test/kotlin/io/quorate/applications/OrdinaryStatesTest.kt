package io.quorate.applications

import io.quorate.api.AfterLoad
import io.quorate.api.Command
import io.quorate.api.Context
import io.quorate.api.StateMachine
import io.quorate.testkit.StateMachineCheck
import io.quorate.testkit.TestCluster
import java.util.Collections
import java.util.TreeMap
import java.util.TreeSet
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.DynamicTest.dynamicTest
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

/** States that are natural in Kotlin, but that a snapshot does not restore, each with its corrected twin. */
class OrdinaryStatesTest {
    /** All states remember names, so that they can share their command. */
    interface Names {
        fun remember(name: String)

        fun recall(): List<String>
    }

    @JvmRecord
    data class Remember(val name: String) : Command<Names, Unit> {
        override fun apply(state: Names, context: Context) = state.remember(name)
    }

    interface Balances : Names, MutableMap<String, Long> {
        override fun remember(name: String) = set(name, 1)

        override fun recall() = keys.toList()
    }

    class AnonymousDelegate : Balances, MutableMap<String, Long> by sortedMapOf()

    class WrappedDelegate : Balances, MutableMap<String, Long> by sortedMapOf<String, Long>().withDefault({ 0 })

    class DelegateBesideHook : Balances, MutableMap<String, Long> by sortedMapOf() {
        @AfterLoad fun unrelated() = Unit
    }

    class PropertyDelegate(private val items: MutableMap<String, Long> = sortedMapOf()) :
        Balances, MutableMap<String, Long> by items

    class ViewDelegate(private val items: MutableMap<String, Long> = sortedMapOf()) :
        Balances, MutableMap<String, Long> by Collections.synchronizedMap(items), Comparator<String> by naturalOrder()

    class RebuiltDelegate : Balances, MutableMap<String, Long> by sortedMapOf() {
        private val history = mutableListOf<String>()

        override fun remember(name: String) {
            history += name
            set(name, 1)
        }

        @AfterLoad fun rebuild() = history.forEach { set(it, 1) }
    }

    class HalfRebuiltDelegate : Balances, MutableMap<String, Long> by sortedMapOf() {
        private val history = mutableListOf<String>()

        override fun remember(name: String) {
            history += name
            set(name, 1)
        }

        @AfterLoad fun rebuildOnlyKeys() = history.forEach { set(it, 0) }
    }

    class SetViewDelegate(private val all: TreeSet<String> = TreeSet()) : Names, Set<String> by all.tailSet("a") {
        override fun remember(name: String) = all.plusAssign(name)

        override fun recall() = toList()
    }

    class Repository(private val names: MutableList<String> = mutableListOf()) : Names {
        override fun remember(name: String) = names.plusAssign(name)

        override fun recall() = names.toList()
    }

    class RepositoryWithOwnData : Names by Repository()

    class RepositoryOfProperty(private val names: MutableList<String> = mutableListOf()) : Names by Repository(names)

    @JvmRecord data class Team(val members: MutableList<String>)

    /** Keeps each revision of a team. */
    abstract class Revisions : Names {
        private val teams = TreeMap(mapOf(0 to Team(mutableListOf())))

        abstract fun revise(team: Team): Team

        override fun remember(name: String) {
            teams[teams.size] = revise(teams.lastEntry().value).apply { members += name }
        }

        override fun recall() = teams.lastEntry().value.members.toList()
    }

    class ShallowCopies : Revisions() {
        override fun revise(team: Team) = team.copy()
    }

    class DeepCopies : Revisions() {
        override fun revise(team: Team) = team.copy(members = team.members.toMutableList())
    }

    private class Row(val wrong: () -> Names, val corrected: () -> Names, vararg val message: String)

    private val rows =
        listOf(
            Row(::AnonymousDelegate, ::PropertyDelegate, "AnonymousDelegate", "Keep it in a property"),
            Row(::WrappedDelegate, ::ViewDelegate, "WrappedDelegate", "Keep it in a property", "Remember("),
            Row(::DelegateBesideHook, ::RebuiltDelegate, "DelegateBesideHook", "Keep it in a property", "Remember("),
            Row(::HalfRebuiltDelegate, ::SetViewDelegate, "HalfRebuiltDelegate", "Keep it in a property"),
            Row(::RepositoryWithOwnData, ::RepositoryOfProperty, "RepositoryWithOwnData", "Keep it in a property"),
            Row(::ShallowCopies, ::DeepCopies, "twice in field teams", "its own copy", "a restart from a snapshot, Remember("),
        )

    private fun machine(empty: () -> Names) =
        StateMachine.of(empty).command(1, Remember::class.java).value(2, Team::class.java)

    private fun TestCluster<Names>.remember(name: String) = replica("n1").propose(Remember(name)).join().orThrow()

    private fun TestCluster<Names>.recall() = replica("n1").read { it.recall() }.join().orThrow()

    @TestFactory
    fun theCheckFailsOnlyForTheWrongTwin() =
        rows.map { row ->
            dynamicTest(row.wrong().javaClass.simpleName) {
                val commands = listOf(Remember("ann"))
                assertThatThrownBy { StateMachineCheck.run(machine(row.wrong), commands) }.hasMessageContainingAll(*row.message)
                StateMachineCheck.run(machine(row.corrected), commands)

                val cluster = TestCluster.of(1, machine(row.corrected))
                for (name in listOf("ann", "bob")) {
                    cluster.remember(name)
                    cluster.restartFromSnapshot("n1")
                }
                assertThat(cluster.recall()).containsExactly("ann", "bob")
            }
        }

    @Test
    fun theLogKeepsTheDataOfADelegateUntilItIsAProperty() {
        val cluster = TestCluster.of(1, machine(::AnonymousDelegate))
        cluster.remember("ann")
        assertThatThrownBy { cluster.replica("n1").snapshot().join() }.hasMessageContaining("AnonymousDelegate")

        cluster.restart("n1", machine(::PropertyDelegate))
        cluster.restartFromSnapshot("n1")
        assertThat(cluster.recall()).containsExactly("ann")
    }

    @Test
    fun theCheckFindsADelegateInAPartWithoutAnyCommand() {
        val whole = StateMachine.of(::Repository).with(100, machine(::AnonymousDelegate))
        assertThatThrownBy { StateMachineCheck.run(whole, listOf()) }.hasMessageContaining("AnonymousDelegate")
    }
}
