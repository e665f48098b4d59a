package io.quorate.applications

import io.quorate.api.Command
import io.quorate.api.Context
import io.quorate.api.Since
import io.quorate.api.StateMachine
import io.quorate.testkit.StateMachineCheck
import io.quorate.testkit.TestCluster
import java.util.TreeMap
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test

/** Each test shows a form that is natural in Kotlin. If it is refused, the test also follows the advice. */
class AdviceTest {
    /** A state with one value of the type [T]. */
    abstract class Holder<T> {
        var value: T? = null
    }

    /** Changes any state. The change is looked up by its key, because a command cannot contain a function. */
    @JvmRecord
    data class Change<S>(val key: Int) : Command<S, Unit> {
        override fun apply(state: S, context: Context) = changes[key](state)
    }

    companion object {
        val changes = mutableListOf<(Any?) -> Unit>()
    }

    private fun <T> holding(empty: () -> Holder<T>) = StateMachine.of(empty)

    private fun refuses(machine: StateMachine<*>, vararg advice: String) {
        assertThatThrownBy { TestCluster.of(1, machine) }.hasMessageContainingAll(*advice)
    }

    /** Asserts that [read] returns [expected] after the change and a restart from a snapshot. */
    private inline fun <reified S> keeps(
        machine: StateMachine<S>,
        expected: Any?,
        crossinline change: S.() -> Unit,
        crossinline read: S.() -> Any?,
    ) {
        changes.add { (it as S).change() }
        val command = Change<S>(changes.lastIndex)
        val cluster = TestCluster.of(1, machine.command(1, command.javaClass))
        cluster.replica("n1").propose(command).join().orThrow()
        cluster.restartFromSnapshot("n1")
        assertThat(cluster.replica(cluster.leader()).read { it.read() }.join().orThrow()).isEqualTo(expected)
    }

    private fun <T> keeps(machine: StateMachine<Holder<T>>, expected: T) =
        keeps(machine, expected, { value = expected }, { value })

    data class Plain(val name: String)

    @JvmRecord
    data class Name(val name: String)

    @Test
    fun `a data class needs a number, and may be a record`() {
        refuses(
            holding { object : Holder<Plain>() {} },
            "add .value(NUMBER, Plain::class.java) to store it field by field",
            "write it as @JvmRecord data class Plain with only val properties and add .value(NUMBER, Plain::class.java)",
        )
        keeps(holding { object : Holder<Plain>() {} }.value(20, Plain::class.java), Plain("Ada"))
        keeps(holding { object : Holder<Name>() {} }.value(20, Name::class.java), Name("Ada"))
    }

    class Ping : Command<Holder<Int>, Unit> {
        override fun apply(state: Holder<Int>, context: Context) {}
    }

    @Test
    fun `a class without properties must be an object`() {
        refuses(holding { object : Holder<Int>() {} }.command(1, Ping::class.java), "write it as data object Ping")
    }

    sealed class Shape {
        data object Dot : Shape()

        data class Circle(val radius: Int) : Shape()
    }

    @Test
    fun `a sealed class may have objects and data classes`() {
        val machine = holding { object : Holder<Shape>() {} }.value(20, Shape.Dot::class.java).value(21, Shape.Circle::class.java)
        keeps(machine, Shape.Dot)
        keeps(machine, Shape.Circle(3))
    }

    sealed class Level(val rank: Int) {
        data object Low : Level(1) {
            val names = setOf("low", "lowest")
        }
    }

    @Test
    fun `an object needs a number, and may extend a sealed class`() {
        val machine = holding { object : Holder<Level>() {} }
        refuses(machine, "which has no number: add .value(NUMBER, Low::class.java)")
        keeps(machine.value(20, Level.Low::class.java), Level.Low)
    }

    object Tally {
        var count = 0
    }

    object Names {
        val all = mutableListOf<String>()
    }

    @Test
    fun `an object cannot have state`() {
        refuses(
            holding { object : Holder<Tally>() {} }.value(20, Tally::class.java),
            "an object whose property count can change",
        )
        refuses(holding { object : Holder<Names>() {} }, "an object whose property all can change")
    }

    @Test
    fun `the state cannot be an object`() {
        refuses(StateMachine.of { Tally }, "declare it as a class, not an object")
    }

    class Limit {
        companion object Unlimited
    }

    @Test
    fun `a companion object is no value`() {
        refuses(holding { object : Holder<Limit.Unlimited>() {} }, "write it as data object Unlimited")
    }

    @JvmRecord
    data class Cents(val amount: Long) {
        companion object {
            const val MOST = 100L
            val ZERO = Cents(0)
        }
    }

    @Test
    fun `a record may have a companion object`() {
        keeps(holding { object : Holder<Cents>() {} }.value(20, Cents::class.java), Cents.ZERO)
    }

    class Replacing {
        var names = listOf<String>()
    }

    class Hashing {
        val counts = hashMapOf<String, Int>()
    }

    class Nesting {
        val tags = mutableMapOf<String, MutableSet<String>>()
    }

    class Queueing {
        val waiting = ArrayDeque<String>()
    }

    class Ordered {
        val names = ArrayList<String>()
        val more = mutableListOf<String>()
        val seen = mutableSetOf<String>()
        val counts = LinkedHashMap<String, Int>()
        val sorted = sortedMapOf<String, MutableList<Int>>()
        val tags = TreeMap<String, LinkedHashSet<String>>()
        val waiting = java.util.ArrayDeque<String>()
    }

    @Test
    fun `a collection in the state is a val with a defined order`() {
        refuses(StateMachine.of(::Replacing), "must be final (val in Kotlin)", "must begin with an empty", "ArrayList")
        refuses(StateMachine.of(::Hashing), "must begin with an empty TreeMap, LinkedHashMap")
        refuses(StateMachine.of(::Nesting), "declare a TreeSet, LinkedHashSet")
        refuses(StateMachine.of(::Queueing), "java.util.ArrayDeque")
        refuses(holding { object : Holder<ArrayDeque<String>>() {} }, "java.util.ArrayDeque")
        keeps(
            StateMachine.of(::Ordered),
            "[a] [b] [d, c] {e=1} {f=[2]} {g=[i, h]} [j]",
            {
                names += "a"
                more += "b"
                seen += listOf("d", "c")
                counts["e"] = 1
                sorted["f"] = mutableListOf(2)
                tags["g"] = linkedSetOf("i", "h")
                waiting += "j"
            },
            { "$names $more $seen $counts $sorted $tags $waiting" },
        )
    }

    class Caching {
        val total by lazy { 42 }
    }

    class Computing {
        var count = 0
        val twice get() = 2 * count

        @delegate:Transient
        val pattern by lazy { Regex("[a-z]+") }
    }

    @Test
    fun `a lazy property is computed or transient`() {
        refuses(StateMachine.of(::Caching), "get() =", "@delegate:Transient")
        keeps(StateMachine.of(::Computing), 4 to true, { count = 2 }, { twice to pattern.matches("a") })
    }

    class LazyTotal(val parts: List<Int>) {
        val total by lazy { parts.sum() }
    }

    class TransientTotal(val parts: List<Int>) {
        @delegate:Transient
        val total by lazy { parts.sum() }
    }

    class ComputedTotal(val parts: List<Int>) {
        val total get() = parts.sum()
    }

    @Test
    fun `a lazy property of a plain class is computed`() {
        refuses(holding { object : Holder<LazyTotal>() {} }.value(20, LazyTotal::class.java), "total", "get() =")
        refuses(holding { object : Holder<TransientTotal>() {} }.value(20, TransientTotal::class.java), "total", "is transient")
        val machine = holding { object : Holder<ComputedTotal>() {} }.value(20, ComputedTotal::class.java)
        keeps(machine, 3, { value = ComputedTotal(listOf(1, 2)) }, { value?.total })
    }

    class Lists {
        val all = mutableListOf<List<String>>()
    }

    @Test
    fun `a nested list accepts the same changes after a restart`() {
        fun samples() = listOf(emptyList(), listOf("a"), listOf("a", "b"), buildList { add("a") }, mutableListOf("a"), listOf("a").map { it })

        fun change(list: List<String>) =
            listOf(runCatching { (list as MutableList)[0] = "x" }.isSuccess, runCatching { (list as MutableList).add("y") }.isSuccess)
        keeps(StateMachine.of(::Lists), samples().map(::change), { all.addAll(samples()) }, { all.map(::change) })
    }

    @Test
    fun `a nested list may be an object expression that only fills it`() {
        keeps(StateMachine.of(::Lists), "[[a]]", { all.add(object : ArrayList<String>() { init { add("a") } }) }, { "$all" })
    }

    @JvmInline
    value class Id(val number: Long)

    class Identified {
        var id = Id(0)
    }

    @JvmRecord
    data class Owner(val id: Id)

    @JvmRecord
    data class Guest(val id: Id?)

    @Test
    fun `a value class works as a property of the state`() {
        keeps(StateMachine.of(::Identified), Id(7), { id = Id(7) }, { id })
    }

    @Test
    fun `a value class works as a component`() {
        keeps(holding { object : Holder<Owner>() {} }.value(20, Owner::class.java), Owner(Id(7)))
    }

    @JvmInline
    value class Email(val text: String)

    @JvmRecord
    data class Invite(val email: Email, val copy: Email?) : Command<Identified, Email> {
        override fun apply(state: Identified, context: Context) = email
    }

    @Test
    fun `a value class needs a mapping as a result`() {
        val machine = StateMachine.of(::Identified).command(1, Invite::class.java)
        refuses(machine, "the result of", "STORED_CLASS")
        val cluster = TestCluster.of(1, machine.value(20, Email::class.java, String::class.java, Email::text, ::Email))
        assertThat(cluster.replica("n1").propose(Invite(Email("a@b"), null)).join().orThrow()).isEqualTo(Email("a@b"))
    }

    @Test
    fun `a value class needs a mapping as a type argument or a nullable number`() {
        val machine = holding { object : Holder<Id>() {} }
        refuses(holding { object : Holder<Guest>() {} }.value(21, Guest::class.java), "component id", "STORED_CLASS")
        refuses(machine, "write it as @JvmRecord data class Id", "STORED_CLASS, TO_STORED, FROM_STORED")
        keeps(machine.value(20, Id::class.java, Long::class.java, Id::number, ::Id), Id(7))
    }

    @Test
    fun `a Pair must be a record, and other classes of the library need a mapping`() {
        refuses(holding { object : Holder<Pair<String, Int>>() {} }, "declare a @JvmRecord data class of your own")
        val machine = holding { object : Holder<UInt>() {} }
        refuses(machine, ".value(NUMBER, UInt::class.java, STORED_CLASS")
        keeps(machine.value(20, UInt::class.java, Int::class.java, UInt::toInt, Int::toUInt), 7u)
    }

    @JvmRecord
    data class Nullable(val id: Int, @Since(2) val note: String?, @Since(2) val tags: List<String>, @Since(2) val size: Int)

    @Test
    fun `new components keep their defaults`() {
        keeps(
            holding { object : Holder<Nullable>() {} }.value(20, Nullable::class.java).version(2),
            Nullable(1, null, listOf(), 0),
        )
    }

    class Counting {
        var last = 0

        companion object {
            var next = 0
        }
    }

    data object Count : Command<Counting, Unit> {
        override fun apply(state: Counting, context: Context) {
            state.last = ++Counting.next
        }
    }

    @Test
    fun `the check finds state in a companion object`() {
        assertThatThrownBy { StateMachineCheck.run(StateMachine.of(::Counting).command(1, Count::class.java), listOf(Count)) }
            .hasMessageContaining("it may use only the state, the context and the components of the command")
    }
}
