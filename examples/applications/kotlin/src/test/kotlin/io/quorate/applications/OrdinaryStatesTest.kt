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

    /** Starts, because a delegate that begins with items may be a constant. */
    class FilledDelegate : Balances, MutableMap<String, Long> by sortedMapOf("ann" to 1L)

    class FilledPropertyDelegate(private val items: MutableMap<String, Long> = sortedMapOf("ann" to 1L)) :
        Balances, MutableMap<String, Long> by items

    class PropertyDelegate(private val items: MutableMap<String, Long> = sortedMapOf()) :
        Balances, MutableMap<String, Long> by items

    class AnonymousViewDelegate(private val items: MutableMap<String, Long> = sortedMapOf()) :
        Balances, MutableMap<String, Long> by Collections.synchronizedMap(items)

    class ViewDelegate(
        private val items: MutableMap<String, Long> = sortedMapOf(),
        @Transient private val view: MutableMap<String, Long> = Collections.synchronizedMap(items),
    ) : Balances, MutableMap<String, Long> by view, Comparator<String> by naturalOrder()

    class RebuiltDelegate(@Transient private val items: MutableMap<String, Long> = sortedMapOf()) :
        Balances, MutableMap<String, Long> by items {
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

    class InjectedRepository(repository: Names) : Names by repository

    @JvmRecord data class Team(val members: MutableList<String>)

    /** All revisions share one list, because `copy()` is shallow. */
    class ShallowCopies : Names {
        private val revisions = TreeMap(mapOf(0 to Team(mutableListOf())))

        override fun remember(name: String) {
            revisions[revisions.size] = revisions.lastEntry().value.copy().apply { members += name }
        }

        override fun recall() = revisions.firstEntry().value.members.toList()
    }

    private class Row(val wrong: () -> Names, val corrected: () -> Names, vararg val message: String)

    private val injected = Repository()

    private val rows =
        listOf(
            Row(::AnonymousDelegate, ::PropertyDelegate, "AnonymousDelegate", "Keep it in a property"),
            Row(::WrappedDelegate, ::PropertyDelegate, "WrappedDelegate", "Keep it in a property"),
            Row(::DelegateBesideHook, ::RebuiltDelegate, "DelegateBesideHook", "Keep it in a property"),
            Row(::HalfRebuiltDelegate, ::SetViewDelegate, "HalfRebuiltDelegate", "Keep it in a property"),
            Row(::RepositoryWithOwnData, ::RepositoryOfProperty, "RepositoryWithOwnData", "Keep it in a property"),
            Row({ InjectedRepository(injected) }, ::RepositoryOfProperty, "delegate_0", "after Kotlin's 'by'", "in a property"),
            Row(::AnonymousViewDelegate, ::ViewDelegate, "AnonymousViewDelegate", "Keep it in a property"),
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
    fun shallowCopiesStillShareTheirListAfterARestart() {
        val cluster = TestCluster.of(1, machine(::ShallowCopies))
        for (name in listOf("ann", "bob")) {
            cluster.remember(name)
            cluster.restartFromSnapshot("n1")
        }
        assertThat(cluster.recall()).containsExactly("ann", "bob")
    }

    @Test
    fun theLogKeepsTheDataOfADelegateUntilItIsAProperty() {
        val cluster = TestCluster.of(1, machine(::FilledDelegate))
        cluster.remember("bob")
        assertThatThrownBy { cluster.replica("n1").snapshot().join() }.hasMessageContaining("FilledDelegate")

        cluster.restart("n1", machine(::FilledPropertyDelegate))
        cluster.restartFromSnapshot("n1")
        assertThat(cluster.recall()).containsExactly("ann", "bob")
    }

    @Test
    fun theCheckFindsADelegateInAPartWithoutAnyCommand() {
        val whole = StateMachine.of(::Repository).with(100, machine(::AnonymousDelegate))
        assertThatThrownBy { StateMachineCheck.run(whole, listOf()) }.hasMessageContaining("AnonymousDelegate")
    }
}
